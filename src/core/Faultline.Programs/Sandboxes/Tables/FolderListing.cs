using System.Runtime.InteropServices;
using Faultline.Programs.Files;
using Faultline.Programs.Sandboxes.Emulation;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Sandboxes.Tables;

/// <summary>Lists folders in an order that does not depend on the disks of this machine.</summary>
/// <remarks>
/// As in ext4, the order is that of a hash of the names, and the position of an open folder is the last hash that was
/// given out. So programs can remove entries while they read, and nothing has to be remembered.
/// </remarks>
internal static class FolderListing
{
    /// <summary>Where <c>linux_dirent64</c> has the position, its own length and the name.</summary>
    public const int PositionAt = 8, LengthAt = 16, NameAt = 19;

    /// <summary>The position behind all entries. Every file system can seek to it.</summary>
    private const long End = int.MaxValue;

    /// <summary>Answers <c>getdents64</c>; null if the kernel should.</summary>
    public static long? Answer(KernelCall call, FileTable table)
    {
        var (thread, descriptor, room) = (call.Thread, call.Int(0), (uint)call.Int(2));
        var link = call.Tracee.DescriptorLink(descriptor);
        if (SandboxFiles.LinkTarget(link) is not { } real
            || thread.Sandbox.Files.PathOf(real) is var path && !FileTable.Has(path) && path != DeviceFolder.Top
            || FileInformation.Of(thread, descriptor) is not { CanRead: true, Position: var position })
            return null;
        if (position == End) return 0;
        List<byte[]>? all = null;
        thread.Process.Host.RealFiles.Watcher.Hide(() => all = Read(link));
        if (all is null) return null;
        if (path == FileView.TemporaryFolder)
            all.RemoveAll(entry => table.Unlisted.Contains($"{path}/{PathText.Of(NameOf(entry))}"));
        var output = new List<byte>();
        var last = End;
        foreach (var same in all.GroupBy(HashOf).Where(same => same.Key > position).OrderBy(static same => same.Key))
        {
            if (output.Count + same.Sum(static entry => entry.Length) > room)
            {
                if (output.Count == 0) return -EINVAL;
                last = position;
                break;
            }

            position = same.Key;
            foreach (var (name, entry) in same.Select(static entry => (PathText.Of(NameOf(entry)), entry))
                .OrderBy(static one => one.Item1, StringComparer.Ordinal))
            {
                var whole = name == "." ? path
                    : name == ".." ? Path.GetDirectoryName(path) ?? "/"
                    : $"{path.TrimEnd('/')}/{name}";
                BitConverter.TryWriteBytes(entry, table.InodeAt(whole).Number);
                BitConverter.TryWriteBytes(entry.AsSpan(PositionAt), position);
                output.AddRange(entry);
            }
        }

        return !call.Tracee.Write(call.Arguments[1], CollectionsMarshal.AsSpan(output)) ? -EFAULT
            : call.RunInstead(SystemCall.lseek, descriptor, last, 0) is < 0 and var error ? error
            : output.Count;
    }

    private static ReadOnlySpan<byte> NameOf(byte[] entry) =>
        entry.AsSpan(NameAt, entry.AsSpan(NameAt).IndexOf((byte)0));

    /// <summary>The two dots come first.</summary>
    private static long HashOf(byte[] entry)
    {
        var (hash, name) = (StableHash.Start, NameOf(entry).ToArray());
        foreach (var letter in name) hash = StableHash.Mix(hash, letter);
        return name is [(byte)'.'] or [(byte)'.', (byte)'.'] ? name.Length : 3 + (long)(hash % (End - 3));
    }

    /// <summary>Gets the kernel's entries of a folder; null if it gives none.</summary>
    private static unsafe List<byte[]>? Read(string link)
    {
        using var folder = SandboxFiles.OpenLink(link, O_RDONLY | O_DIRECTORY);
        if (folder is null) return null;
        const int size = 32 << 10;
        var entries = new List<byte[]>();
        var buffer = stackalloc byte[size];
        while (Libc.Call(
            SystemCall.getdents64, folder.DangerousGetHandle(), (long)buffer, size) is var length and not 0)
        {
            if (length < 0) return null;
            for (var at = 0; at < length; at += entries[^1].Length)
            {
                entries.Add(new Span<byte>(buffer + at, *(ushort*)(buffer + at + LengthAt)).ToArray());
                entries[^1].AsSpan(NameAt + NameOf(entries[^1]).Length).Clear();
            }
        }

        return entries;
    }
}
