using System.Text;
using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Sandboxes.Emulation;

/// <summary>Gives the kernel the real path for each one that a program names, and the program its own back.</summary>
/// <param name="files">The files of the sandbox.</param>
internal sealed class PathCalls(CopiedFiles files)
{
    private const int LinkTarget = 0x400;

    private const int Writes = 3 | 0x200;
    private const int Creates = 0x40;
    private const int OnlyNew = 0x80;

    /// <summary>The paths of each call that needs nothing else.</summary>
    private static readonly Dictionary<int, PathArgument[]> Paths = new()
    {
        [SystemCall.GetFileState] = [new(Use.Read, 0)],
        [SystemCall.GetLinkState] = [new(Use.Read, 0, Follows: false)],
        [SystemCall.GetFileStateAt] = [new(Use.Read, 1, Folder: 0, Flags: 3)],
        [SystemCall.GetFullFileState] = [new(Use.Read, 1, Folder: 0, Flags: 2)],
        [SystemCall.GetDiskStateAtPath] = [new(Use.Read, 0)],
        [SystemCall.Access] = [new(Use.Read, 0)],
        [SystemCall.AccessAt] = [new(Use.Read, 1, Folder: 0)],
        [SystemCall.AccessAtWithFlags] = [new(Use.Read, 1, Folder: 0, Flags: 3)],
        [SystemCall.ChangeFolder] = [new(Use.Read, 0)],
        [SystemCall.Execute] = [new(Use.Read, 0)],
        [SystemCall.GetAttributeAtPath] = [new(Use.Read, 0)],
        [SystemCall.GetAttributeOfLink] = [new(Use.Read, 0, Follows: false)],
        [SystemCall.ListAttributesAtPath] = [new(Use.Read, 0)],
        [SystemCall.ListAttributesOfLink] = [new(Use.Read, 0, Follows: false)],
        [SystemCall.GetOpenFileState] = [],
        [SystemCall.GetDiskState] = [],

        [SystemCall.Watch] = [new(Use.Change, 1)],
        [SystemCall.TruncateAtPath] = [new(Use.Change, 0)],
        [SystemCall.ChangeModeAtPath] = [new(Use.Change, 0)],
        [SystemCall.ChangeModeAt] = [new(Use.Change, 1, Folder: 0)],
        [SystemCall.SetFileTime] = [new(Use.Change, 0)],
        [SystemCall.SetFileTimes] = [new(Use.Change, 0)],
        [SystemCall.SetFileTimesAt] = [new(Use.Change, 1, Folder: 0)],
        [SystemCall.SetFileTimesExactly] = [new(Use.Change, 1, Folder: 0, Flags: 3)],
        [SystemCall.SetAttributeAtPath] = [new(Use.Change, 0)],
        [SystemCall.SetAttributeOfLink] = [new(Use.Change, 0, Follows: false)],
        [SystemCall.RemoveAttributeAtPath] = [new(Use.Change, 0)],
        [SystemCall.RemoveAttributeOfLink] = [new(Use.Change, 0, Follows: false)],

        [SystemCall.MakeFolder] = [new(Use.Create, 0)],
        [SystemCall.MakeFolderAt] = [new(Use.Create, 1, Folder: 0)],
        [SystemCall.MakeNode] = [new(Use.Create, 0)],
        [SystemCall.MakeNodeAt] = [new(Use.Create, 1, Folder: 0)],
        [SystemCall.Link] = [new(Use.Create, 1)],
        [SystemCall.LinkAt] = [new(Use.Create, 2, Folder: 1)],
        [SystemCall.AddName] = [new(Use.Change, 0, Follows: false), new(Use.Create, 1)],

        [SystemCall.Remove] = [new(Use.Remove, 0)],
        [SystemCall.RemoveAt] = [new(Use.Remove, 1, Folder: 0)],
        [SystemCall.RemoveFolder] = [new(Use.Remove, 0)],
        [SystemCall.Rename] = [new(Use.Move, 0), new(Use.Remove, 1)],
        [SystemCall.RenameAt] = [new(Use.Move, 1, Folder: 0), new(Use.Remove, 3, Folder: 2)],
        [SystemCall.RenameAtWithFlags] = [new(Use.Move, 1, Folder: 0), new(Use.Remove, 3, Folder: 2)],
    };

    /// <summary>Calls that change an open file, even if it is open only for reading.</summary>
    private static readonly int[] Changes = [SystemCall.ChangeMode, SystemCall.SetAttribute, SystemCall.RemoveAttribute];

    /// <summary>Calls that succeed and do nothing: all files are the user's, and none has to reach the real disk.</summary>
    private static readonly int[] Needless =
    [
        SystemCall.ChangeOwner, SystemCall.ChangeOwnerAtPath, SystemCall.ChangeOwnerOfLink, SystemCall.ChangeOwnerAt, SystemCall.Sync,
        SystemCall.SyncContent, SystemCall.SyncAll, SystemCall.SyncDisk,
    ];

    private enum Use
    {
        Read,
        Change,

        /// <summary>Writes to a file or a device.</summary>
        Write,
        Create,
        Remove,
        Move,
    }

    public static int[] All =>
        [.. Paths.Keys.Order(), .. Changes, .. Needless, SystemCall.ReadLink, SystemCall.ReadLinkAt, SystemCall.GetFolder];

    /// <summary>Gets the path with which the kernel has last started a program, and the one that was asked for.</summary>
    public (string Real, string Given) LastProgram { get; private set; } = ("", "");

    public long? Answer(KernelCall call, Identity identity) => call.Number switch
    {
        SystemCall.Open => Open(call, new(Use.Read, 0), call.Int(1)),
        SystemCall.OpenAt => Open(call, new(Use.Read, 1, Folder: 0), call.Int(2)),
        SystemCall.Create => Open(call, new(Use.Read, 0), Creates | Writes),
        SystemCall.AddNameAt =>
            Run(call, new(Use.Change, 1, Folder: 0, Follows: (call.Int(4) & LinkTarget) != 0), new(Use.Create, 3, Folder: 2)),
        SystemCall.ReadLink => ReadLink(call, new(Use.Read, 0, Follows: false)),
        SystemCall.ReadLinkAt => ReadLink(call, new(Use.Read, 1, Folder: 0, Follows: false)),
        SystemCall.GetFolder => GetFolder(call),
        SystemCall.Bind => Bind(call),
        var number when Paths.TryGetValue(number, out var paths) => FileStates.Hide(call, Run(call, paths), files, identity),
        var number when Changes.Contains(number) => IsOwn(call, call.Int(0)) ? call.Run() : -ErrorNumber.ReadOnly,
        var number when Needless.Contains(number) => 0,
        _ => null,
    };

    private long Open(KernelCall call, PathArgument path, int flags)
    {
        path = path with { Follows = (flags & SandboxFiles.FollowsNoLink) == 0 && (flags & (Creates | OnlyNew)) != (Creates | OnlyNew) };
        var text = call.Tracee.ReadText(call.Arguments[path.Path]);
        if (text.Length == 0) return call.Run();
        var found = Find(call, path, text);
        var use = (flags & Creates) != 0 && found.State is null ? Use.Create : (flags & Writes) != 0 ? Use.Write : Use.Read;
        if (use == Use.Read) found = files.ForListing(found);
        if (Prepare(call, path.Path, use, text, ref found) is var error and not 0) return -error;
        var result = call.Run();
        if (result >= 0 && use == Use.Create) files.Count(found.Real);
        return result;
    }

    private long Run(KernelCall call, params ReadOnlySpan<PathArgument> paths)
    {
        var found = default(FoundFile);
        foreach (var path in paths)
        {
            // Without a path, a call means the open file itself.
            var text = call.Arguments[path.Path] == 0 ? "" : call.Tracee.ReadText(call.Arguments[path.Path]);
            if (text.Length == 0 && path is { Use: Use.Change, Folder: { } open } && !IsOwn(call, call.Int(open)))
                return -ErrorNumber.ReadOnly;
            if (text.Length == 0) continue;
            found = Find(call, path, text);

            // The dots tell the path that the kernel gives to a script from the arguments of the program.
            if (call.Number == SystemCall.Execute)
            {
                found = found with { Real = "/./." + found.Real };
                LastProgram = (found.Real, text);
            }

            if (Prepare(call, path.Path, path.Use, text, ref found) is var error and not 0) return -error;
        }

        var result = call.Run();
        if (result == 0 && paths is [{ Use: Use.Create }]) files.Count(found.Real);
        return result;
    }

    private FoundFile Find(KernelCall call, PathArgument path, string text)
    {
        var start = SandboxFiles.LinkOf(path.Folder is { } folder ? call.Int(folder) : SandboxFiles.WorkingFolder);
        var follows = path.Use is Use.Read or Use.Change
            && (text.EndsWith('/') || (path.Follows && (path.Flags is not { } flags || (call.Int(flags) & SandboxFiles.LinkItself) == 0)));
        var full = text.StartsWith('/') ? text : files.FullPath(call.Tracee, "", start) is ['/', ..] and var from ? $"{from}/{text}" : null;
        return full is null ? new FoundFile(ErrorNumber.BadDescriptor) : files.Find(call.Thread, full, follows);
    }

    /// <summary>Copies what a call will change, and gives it the real path.</summary>
    /// <returns>The number of an error; 0 for none.</returns>
    private int Prepare(KernelCall call, int argument, Use use, string text, ref FoundFile found)
    {
        if (found.Error != 0) return found.Error;
        if (use == Use.Move && files.IsCopiedFolder(found)) return ErrorNumber.OtherDisk;
        found = use switch
        {
            Use.Create when found.State is null => files.CopyWithFolder(found),
            Use.Remove or Use.Move => files.CopyWithFolder(found),

            // Neither a device nor what /proc says about the processes of the sandbox is a file of this machine.
            Use.Write when found.State is { IsDevice: true } or { IsNamedPipe: true } => found,
            Use.Write or Use.Change when KernelFiles.IsOfProcess(found.Path) => found,
            Use.Write or Use.Change when found.State is null && !found.IsOwn => new FoundFile(ErrorNumber.NoFile),
            Use.Write or Use.Change => files.Copy(found),
            _ => found,
        };
        return found.Error != 0 ? found.Error
            : call.TrySetPath(argument, text.EndsWith('/') ? found.Real + "/" : found.Real) ? 0
            : ErrorNumber.NameTooLong;
    }

    private bool IsOwn(KernelCall call, int descriptor) =>
        SandboxFiles.PathOf(call.Tracee, descriptor) is var real
        && (real is not ['/', ..] || real.StartsWith("/memfd:", StringComparison.Ordinal) || files.PathOf(real) != real);

    private long ReadLink(KernelCall call, PathArgument path)
    {
        var text = call.Tracee.ReadText(call.Arguments[path.Path]);
        if (text.Length == 0) return call.Run();
        var found = Find(call, path, text);
        if (found.State is null) return found.Error == 0 ? -ErrorNumber.NoFile : -found.Error;
        if (files.Read(call.Thread, found) is not { } target) return -ErrorNumber.Invalid;
        var bytes = Encoding.UTF8.GetBytes(target);
        var length = Math.Clamp(call.Int(path.Path + 2), 0, bytes.Length);
        return call.Tracee.Write(call.Arguments[path.Path + 1], bytes.AsSpan(0, length)) ? length : -ErrorNumber.BadAddress;
    }

    private long GetFolder(KernelCall call)
    {
        var bytes = Encoding.UTF8.GetBytes(files.FullPath(call.Tracee, "") + "\0");
        if ((ulong)bytes.Length > call.Arguments[1]) return -ErrorNumber.OutOfRange;
        return call.Tracee.Write(call.Arguments[0], bytes) ? bytes.Length : -ErrorNumber.BadAddress;
    }

    /// <summary>Unix sockets are simulated, so one needs only its file. The real path would be too long for an address.</summary>
    private long Bind(KernelCall call)
    {
        const int socket = 0xc000 | 0b111_111_111, pathAt = 2, pathSize = 108;
        var text = call.Tracee.ReadText(call.Arguments[1] + pathAt, Math.Clamp(call.Int(2) - pathAt, 0, pathSize));
        if (text.Length == 0) return 0;
        var found = Find(call, new(Use.Create, 0), text);
        if (found.State is not null) return -ErrorNumber.AddressInUse;
        if (Prepare(call, 0, Use.Create, text, ref found) is var error and not 0) return -error;
        var result = call.RunInstead(SystemCall.MakeNodeAt, SandboxFiles.WorkingFolder, (long)call.Arguments[0], socket, 0);
        files.Count(found.Real);
        return result;
    }

    /// <summary>An argument that is a path.</summary>
    /// <param name="Use">What the call does with it.</param>
    /// <param name="Path">Which argument it is.</param>
    /// <param name="Folder">Which one is the folder of a relative path; null for the working folder.</param>
    /// <param name="Flags">Which one can say that a link is not followed.</param>
    /// <param name="Follows">Whether a link at its end is followed, to read or change what is there.</param>
    private readonly record struct PathArgument(Use Use, int Path, int? Folder = null, int? Flags = null, bool Follows = true);
}
