using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;
using Microsoft.Win32.SafeHandles;

namespace Faultline.Programs.Live.Disks;

/// <summary>Shows blocks to the kernel as a file (<c>fuse(4)</c>), in a mount namespace of its own.</summary>
/// <remarks>
/// A traced process holds the connection, and not this one: if this one is killed while a thread of it waits for the
/// disk, it could never end. The other process dies with this one, and the kernel then fails all requests.
/// </remarks>
internal sealed class FuseFile : IDisposable
{
    private const string Place = "/proc/disk";
    private const int MaxWrite = 128 << 10, RequestHead = 40, TransferHead = 40, ReplyHead = 16;
    private const int Mode = S_IFREG | 0b110_000_000;

    private readonly RecordedBlocks _blocks;
    private readonly long _length;
    private readonly TracerThread _tracer = new();
    private readonly Thread _server;
    private Launcher _holder = null!;
    private long _connection;

    /// <summary>The kernel kills the holder when this pipe is closed.</summary>
    private SafeFileHandle? _lifeline;

    /// <exception cref="ProgramException">This machine does not allow it.</exception>
    public FuseFile(RecordedBlocks blocks, long length)
    {
        (_blocks, _length) = (blocks, length);
        try
        {
            _tracer.Do(Mount);
        }
        catch
        {
            _tracer.Dispose();
            throw;
        }

        _server = new Thread(() => _tracer.Do(Serve)) { Name = "faultline disk" };
        _server.Start();
    }

    /// <summary>Gets the path by which this process opens it.</summary>
    public string Path => _holder.Process.ProcessFile("root") + Place;

    public void Dispose()
    {
        _lifeline!.Dispose();
        _server.Join();
        _tracer.Dispose();
    }

    private static byte[] Numbers(int size, params (int At, long Value)[] fields)
    {
        var bytes = new byte[size + sizeof(long)];
        foreach (var (at, value) in fields) BitConverter.TryWriteBytes(bytes.AsSpan(at), value);
        return bytes[..size];
    }

    private void Mount()
    {
        var holder = _holder = new Launcher();
        holder.Process.Blocked = ulong.MaxValue;
        var ends = holder.Put(0, 0);
        holder.Must(SystemCall.pipe2, ends, 0);
        var (reader, writer) = holder.Process.Read<(int, int)>((ulong)ends);
        _lifeline = holder.Share(writer);
        holder.Must(SystemCall.close, writer);
        holder.Must(SystemCall.fcntl, reader, F_SETOWN, holder.Process.Id);
        holder.Must(SystemCall.fcntl, reader, F_SETSIG, SIGKILL);
        holder.Must(SystemCall.fcntl, reader, F_SETFL, O_ASYNC);
        _connection = holder.Call(SystemCall.openat, AT_FDCWD, holder.Text("/dev/fuse"), O_RDWR);
        Launcher.Check(_connection, "/dev/fuse cannot be opened");
        holder.Must(SystemCall.unshare, CLONE_NEWNS);
        holder.Mount("/", null, null, MS_PRIVATE | MS_REC, null);
        holder.Mount("/proc", "tmpfs", "tmpfs", 0, null);
        holder.WriteFile(Place, "");
        holder.Mount(Place, "faultline", "fuse", 0, FormattableString.Invariant(
            $"fd={_connection},rootmode={Convert.ToString(Mode, 8)},user_id=0,group_id=0"));
    }

    private void Serve()
    {
        var request = new byte[MaxWrite + RecordedBlocks.BlockBytes];
        try
        {
            var place = _holder.Put<byte>();
            while (_holder.Call(SystemCall.read, _connection, place, request.Length) is var length and not -ENODEV)
            {
                if (length < RequestHead) continue;
                _holder.Process.Read((ulong)place, request.AsSpan(0, (int)length));
                var kind = BitConverter.ToInt32(request, 4);
                if (kind is FUSE_FORGET or FUSE_BATCH_FORGET or FUSE_INTERRUPT) continue;
                var body = Answer(kind, request.AsSpan(RequestHead..(int)length));
                var size = ReplyHead + (body?.Length ?? 0);
                var head = Numbers(
                    ReplyHead, (0, size), (4, body is null ? -ENOSYS : 0), (8, BitConverter.ToInt64(request, 8)));
                _holder.Call(SystemCall.write, _connection, _holder.Put<byte>([.. head, .. body ?? []]), size);
            }
        }
        catch (ProgramException)
        {
            // The holder has been killed.
        }
    }

    /// <returns>The reply; null if the file has no such operation.</returns>
    private byte[]? Answer(int kind, ReadOnlySpan<byte> request)
    {
        switch (kind)
        {
            case FUSE_READ:
                var content = new byte[BitConverter.ToInt32(request[16..])];
                _blocks.Read(BitConverter.ToInt64(request[8..]), content);
                return content;
            case FUSE_WRITE:
                _blocks.Write(BitConverter.ToInt64(request[8..]), request[TransferHead..]);
                return Numbers(8, (0, request.Length - TransferHead));
            case FUSE_FSYNC:
                _blocks.Flush();
                return [];
        }

        return kind switch
        {
            // Version 7.31, then the flags and the longest write.
            FUSE_INIT => Numbers(64, (0, 7), (4, 31), (12, FUSE_BIG_WRITES), (20, MaxWrite)),

            // For how long it is valid, then the inode number, the length, the mode and the number of links.
            FUSE_GETATTR => Numbers(104, (0, int.MaxValue), (16, 1), (24, _length), (76, Mode), (80, 1)),
            FUSE_OPEN => Numbers(16, (8, FOPEN_DIRECT_IO)),
            FUSE_RELEASE => [],
            _ => null,
        };
    }
}
