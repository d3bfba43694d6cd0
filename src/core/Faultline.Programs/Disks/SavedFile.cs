using System.Runtime.InteropServices;
using Faultline.Programs.Sandboxes;

namespace Faultline.Programs.Disks;

/// <summary>
/// A copy in memory of a file, an empty folder, a link or a named pipe, with its mode, owner and time.
/// </summary>
internal sealed partial class SavedFile
{
    private const int MaxPart = 1 << 20;

    private readonly FileState _state;
    private readonly long _date;
    private readonly string? _target;

    public SavedFile(RealFile file)
    {
        (_state, _date) = (file.State, file.Date);
        if (_state.IsLink) _target = SandboxFiles.LinkTarget("", file.Place);
        if (!_state.IsFile) return;
        foreach (var (start, end) in file.DataIn(0, _state.Size))
        {
            for (var offset = start; offset < end; offset += MaxPart)
                Parts.Add((offset, file.Before(offset, Math.Min(MaxPart, end - offset)).Bytes));
        }
    }

    /// <summary>Gets the content of a file, without its holes.</summary>
    public List<(long Offset, ReadOnlyMemory<byte> Bytes)> Parts { get; } = [];

    [LibraryImport("libc", EntryPoint = "chmod", StringMarshalling = StringMarshalling.Utf8)]
    public static partial int SetMode(string path, int mode);

    /// <summary>Creates it under a name that a folder does not have.</summary>
    public void Create(RealFile folder, string name)
    {
        var path = $"{folder.Link}/{name}";
        if (_state.IsFolder) Directory.CreateDirectory(path);
        else if (_target is not null) File.CreateSymbolicLink(path, _target);
        else if (_state.IsFile) File.Create(path).Dispose();
        else _ = MakeNode(path, _state.Mode, 0);
        using var file = folder.Entry(name) ?? throw new IOException($"{name} cannot be created");
        if (_state.IsFile) file.Resize(_state.Size);
        foreach (var (offset, bytes) in Parts) file.Write(offset, bytes.Span);
        file.EndChanges();
        _ = SetOwner(path, _state.Owner.User, _state.Owner.Group);
        if (_target is null) _ = SetMode(path, _state.Mode & ~S_IFMT);
        file.SetDate(_date);
    }

    [LibraryImport("libc", EntryPoint = "lchown", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int SetOwner(string path, int user, int group);

    [LibraryImport("libc", EntryPoint = "mknod", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int MakeNode(string path, int mode, long device);
}
