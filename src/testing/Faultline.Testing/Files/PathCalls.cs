using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;
using Faultline.Testing.Driving;
using Faultline.Testing.Interposition;

namespace Faultline.Testing.Files;

/// <summary>
/// The system calls with paths in which <see cref="File"/>, <see cref="Directory"/> and <see cref="FileSystemWatcher"/> end: the code of a
/// host finds and changes the files of its host. Other code, and that of the test itself, uses those of the machine.
/// </summary>
/// <remarks>On Linux only.</remarks>
internal static unsafe class PathCalls
{
    private const int Writes = 0x3;
    private const int Creates = 0x20;
    private const int IsNew = 0x40;
    private const int Truncates = 0x80;
    private const int SyncsEachWrite = 0x100;
    private const int Changes = Writes | Creates | Truncates;


    /// <summary>The place that a temporary name has for random letters.</summary>
    private const string Placeholder = "XXXXXX";

    /// <summary>Whether they are taken over.</summary>
    public static bool AreTaken { get; private set; }

    /// <summary>Whether the current code is a host's, and uses its files.</summary>
    public static bool AreHostsNow => AreTaken && ProcessFiles.Current() is { Process: not null };

    /// <summary>Takes them over, in this process.</summary>
    public static void Take()
    {
        if (AreTaken || !NativeFunction.IsPossible) return;
        AreTaken = Interception.Put("Open", (delegate* unmanaged<byte*, int, long>)&Open)
            & Interception.Put("Stat", (delegate* unmanaged<byte*, FileStatus*, long>)&Look)
            & Interception.Put("LStat", (delegate* unmanaged<byte*, FileStatus*, long>)&Look)
            & Interception.Put("Access", (delegate* unmanaged<byte*, long>)&CheckAccess)
            & Interception.Put("Unlink", (delegate* unmanaged<byte*, long>)&Delete)
            & Interception.Put("Rename", (delegate* unmanaged<byte*, byte*, long>)&Rename)
            & Interception.Put("Link", (delegate* unmanaged<byte*, byte*, long>)&Link)
            & Interception.Put("SymLink", (delegate* unmanaged<byte*, byte*, long>)&RefuseLink)
            & Interception.Put("MkDir", (delegate* unmanaged<byte*, long>)&AddFolder)
            & Interception.Put("RmDir", (delegate* unmanaged<byte*, long>)&RemoveFolder)
            & Interception.Put("OpenDir", (delegate* unmanaged<byte*, long>)&OpenFolder)
            & Interception.Put("ReadDir", (delegate* unmanaged<nint, FolderEntry*, long>)&ReadFolder)
            & Interception.Put("CloseDir", (delegate* unmanaged<nint, long>)&CloseFolder)
            & Interception.Put("ChMod", (delegate* unmanaged<byte*, int, long>)&Permit)
            & Interception.Put("UTimensat", (delegate* unmanaged<byte*, FileStatus.Moment*, long>)&SetTimes)
            & Interception.Put("MkdTemp", (delegate* unmanaged<byte*, long>)&AddTemporaryFolder)
            & Interception.Put("MksTemps", (delegate* unmanaged<byte*, int, long>)&AddTemporaryFile)
            & Interception.Put("INotifyInit", (delegate* unmanaged<long>)&AddWatch)
            & Interception.Put("INotifyAddWatch", (delegate* unmanaged<nint, byte*, uint, long>)&WatchFolder)
            & Interception.Put("INotifyRemoveWatch", (delegate* unmanaged<nint, int, long>)&LeaveFolder)
            & DescriptorCalls.TryTake()
            & FolderCalls.TryTake();
    }

    /// <summary>Answers a call. Negative results are errors, which the runtime finds where it expects them.</summary>
    public static long Answer<T>(T call, Func<T, long> answer)
    {
        long result;
#pragma warning disable CA1031 // An exception cannot pass the native code beneath; the run fails with it.
        try
        {
            result = answer(call);
        }
        catch (Exception error)
        {
            SimulatedThread.Current?.Relay.Fail(error);
            result = FileError.Failed;
        }
#pragma warning restore CA1031
        if (result is >= 0 or Interception.GoOn) return result;
        Marshal.SetLastSystemError((int)-result);
        return -1;
    }

    [UnmanagedCallersOnly]
    private static long Open(byte* path, int flags) => On(path, flags, writes: (flags & Changes) != 0, static (files, path, flags) =>
    {
        var tree = files.Tree;
        var kind = tree.Find(path);
        if (kind == FileKind.Folder) return FileError.IsFolder;
        if (kind != FileKind.None && (flags & IsNew) != 0) return FileError.Exists;
        if (kind is FileKind.FileOfMachine or FileKind.FolderOfMachine && (flags & (Writes | Truncates)) == 0) return Interception.GoOn;
        if (kind == FileKind.FolderOfMachine) return FileError.IsFolder;
        if (kind == FileKind.None && ((flags & Creates) == 0 || !tree.IsFolder(Path.GetDirectoryName(path)))) return FileError.Missing;
        tree.Adopt(path);
        var file = new OpenPath(
            tree, files.Open(ProcessFiles.NameOf(path), creates: true, isNew: false)!, (flags & SyncsEachWrite) != 0);
        if (kind == FileKind.None) tree.Tell(path, FileChange.Created);
        if ((flags & Truncates) != 0) file.Resize(0);
        return FileTable.Add(file);
    });

    [UnmanagedCallersOnly]
    private static long Look(byte* path, FileStatus* status)
    {
        // The test's own code finds the databases that it has written.
        if (ProcessFiles.Current() is { Process: null } files)
        {
            if (files.Disk.Find(ProcessFiles.NameOf(Text(path))) is not { } file) return Interception.GoOn;
            *status = new FileStatus(isFolder: false, file.Length, default, 0);
            return 0;
        }

        return On(path, (nint)status, writes: false, static (files, path, status) =>
        {
            if (files.Tree.Describe(path) is not { } found)
                return files.Tree.Find(path) == FileKind.None ? FileError.Missing : Interception.GoOn;
            *(FileStatus*)status = found;
            return 0;
        });
    }

    [UnmanagedCallersOnly]
    private static long CheckAccess(byte* path) => On(path, 0, writes: false, static (files, path, _) =>
        files.Tree.Find(path) switch
        {
            FileKind.None => FileError.Missing,
            FileKind.File or FileKind.Folder => 0,
            _ => Interception.GoOn,
        });

    [UnmanagedCallersOnly]
    private static long Delete(byte* path)
    {
        if (ProcessFiles.Current() is { Process: null } files && files.Disk.Delete(ProcessFiles.NameOf(Text(path)))) return 0;
        return On(path, 0, writes: true, static (files, path, _) => files.Tree.RemoveFile(path));
    }

    [UnmanagedCallersOnly]
    private static long Rename(byte* from, byte* to)
    {
        var answer = On(from, Text(to), writes: true, static (files, from, to) => files.Tree.Rename(from, FullPath(to)));

        // The simulator renames files too, when a Linux program loses power.
        return answer == Interception.GoOn && SimulatedThread.Current is not null ? Border.Write(Text(to)) : answer;
    }

    [UnmanagedCallersOnly]
    private static long Link(byte* target, byte* link) =>
        On(link, Text(target), writes: true, static (files, link, target) =>
        files.Tree.Link(FullPath(target), link));

    /// <summary>There are no symbolic links.</summary>
    [UnmanagedCallersOnly]
    private static long RefuseLink(byte* target, byte* link) => On(link, 0, writes: true, static (files, link, _) =>
        files.Tree.Find(link) == FileKind.None ? FileError.NotAllowed : FileError.Exists);

    [UnmanagedCallersOnly]
    private static long AddFolder(byte* path) => On(path, 0, writes: true, static (files, path, _) => files.Tree.AddFolder(path));

    [UnmanagedCallersOnly]
    private static long RemoveFolder(byte* path) => On(path, 0, writes: true, static (files, path, _) => files.Tree.RemoveFolder(path));

    [UnmanagedCallersOnly]
    private static long OpenFolder(byte* path)
    {
        var answer = On(path, 0, writes: false, static (files, path, _) =>
            files.Tree.IsFolder(path) ? FileTable.Add(new OpenFolder(files.Tree.List(path)))
            : files.Tree.Find(path) == FileKind.None ? FileError.Missing : FileError.NoFolder);
        return answer == -1 ? 0 : answer;
    }

    [UnmanagedCallersOnly]
    private static long ReadFolder(nint number, FolderEntry* entry)
    {
        if (FileTable.Find<OpenFolder>(number) is not { } folder) return Interception.GoOn;
        if (folder.Read() is not { } next) return -1;
        *entry = next;
        return 0;
    }

    [UnmanagedCallersOnly]
    private static long CloseFolder(nint number)
    {
        if (!FileTable.IsSimulated(number)) return Interception.GoOn;
        FileTable.Close(number);
        return 0;
    }

    [UnmanagedCallersOnly]
    private static long Permit(byte* path, int permissions) => On(path, permissions, writes: true, static (files, path, permissions) =>
        files.Tree.Set(path, facts => facts with { Permissions = permissions }));

    [UnmanagedCallersOnly]
    private static long SetTimes(byte* path, FileStatus.Moment* times) => On(
        path, times[1].Time, writes: true, static (files, path, time) =>
            files.Tree.Set(path, facts => facts with { Written = time }));

    [UnmanagedCallersOnly]
    private static long AddTemporaryFolder(byte* template)
    {
        var answer = On(template, (nint)template, writes: true, static (files, path, template) =>
            files.Tree.AddFolder(Fill(files.Tree, path, template)));
        return answer == 0 ? (nint)template : answer == -1 ? 0 : answer;
    }

    [UnmanagedCallersOnly]
    private static long AddTemporaryFile(byte* template, int suffix) => On(
        template, (nint)template, writes: true, static (files, path, template) =>
        {
            var name = Fill(files.Tree, path, template);
            files.Tree.Tell(name, FileChange.Created);
            return FileTable.Add(new OpenPath(
                files.Tree, files.Open(ProcessFiles.NameOf(name), creates: true, isNew: true)!, syncs: false));
        });

    [UnmanagedCallersOnly]
    private static long AddWatch() => SimulatedThread.Current is null || ProcessFiles.Current() is not { Process: not null } files
        ? Interception.GoOn
        : Answer(files.Tree, static tree =>
        {
            var watch = new FileWatch(tree.Watches);
            return FileTable.Add(watch);
        });

    [UnmanagedCallersOnly]
    private static long WatchFolder(nint number, byte* path, uint wanted) => FileTable.Find<FileWatch>(number) is not { } watch
        ? Interception.GoOn
        : On(path, (watch, wanted), writes: false, static (files, path, call) =>
            files.Tree.IsFolder(path) ? call.watch.Add(path, (FileChange)call.wanted) : FileError.Missing);

    [UnmanagedCallersOnly]
    private static long LeaveFolder(nint number, int folder)
    {
        if (FileTable.Find<FileWatch>(number) is not { } watch) return Interception.GoOn;
        watch.Remove(folder);
        return 0;
    }

    /// <summary>Answers a call of a host's code from the files of its host.</summary>
    public static long On<T>(byte* path, T call, bool writes, Func<ProcessFiles, string, T, long> answer)
    {
        if (SimulatedThread.Current is not { } me) return Interception.GoOn;
        var text = Text(path);
        if (ProcessFiles.Current() is not { Process: not null } files || FileTree.IsOfKernel(text))
            return writes ? Border.Write(text) : Interception.GoOn;
        return Answer((me, files, text, call, answer), static all =>
        {
            var path = FullPath(all.text);

            // What the simulator itself reads are the machine's files, from the real working folder.
            using (all.me.Enter()) return all.answer(all.files, path, all.call);
        });
    }

    /// <summary>Puts letters into the name of a temporary file so that there is none with it.</summary>
    private static string Fill(FileTree tree, string path, nint template)
    {
        var place = path.LastIndexOf(Placeholder, StringComparison.Ordinal);
        string name;
        var number = 0;
        do name = string.Create(CultureInfo.InvariantCulture, $"{path[..place]}{number++:D6}{path[(place + Placeholder.Length)..]}");
        while (tree.Find(name) != FileKind.None);
        var start = Text((byte*)template).LastIndexOf(Placeholder, StringComparison.Ordinal);
        Encoding.ASCII.GetBytes(name.AsSpan(place, Placeholder.Length), new Span<byte>((byte*)template + start, Placeholder.Length));
        return name;
    }

    private static string FullPath(string path) => Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));

    private static string Text(byte* words) => Marshal.PtrToStringUTF8((nint)words) ?? "";
}
