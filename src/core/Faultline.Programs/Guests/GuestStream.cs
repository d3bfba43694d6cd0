using Faultline.Programs.Sockets;

namespace Faultline.Programs.Guests;

/// <summary>The other end of a program's connection: what the program writes is read here, and what is written here it reads.</summary>
/// <remarks>Only for code that runs in steps of the same simulation. Disposing it closes the connection.</remarks>
public sealed class GuestStream : Stream
{
    private readonly GuestPrograms _programs;
    private readonly StreamSocket _socket;
    private TaskCompletionSource? _change;

    internal GuestStream(GuestPrograms programs, StreamSocket socket)
    {
        (_programs, _socket) = (programs, socket);
        socket.AddReference();
        socket.Changed = Tell;
    }

    public override bool CanRead => true;

    public override bool CanWrite => true;

    public override bool CanSeek => false;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        while (true)
        {
            if (_socket.Error != 0) throw Reset();
            if (_socket.Available > 0) return _programs.Change(() => _socket.Take(buffer.Span));
            if (_socket.HasEnded) return 0;
            await NextChange().WaitAsync(cancellationToken).ConfigureAwait(false);
        }
    }

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override async ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        while (!_socket.HasSpace && !_socket.IsBroken) await NextChange().WaitAsync(cancellationToken).ConfigureAwait(false);
        if (_socket.IsBroken) throw Reset();
        var content = buffer.ToArray();
        _programs.Change(() => _socket.Put(content));
    }

    public override Task WriteAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        WriteAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    /// <summary>Tells the program that nothing more comes. What it writes can still be read.</summary>
    public void CompleteWriting() => _programs.Change(() => _socket.Shutdown(reading: false, writing: true));

    /// <summary>Resets the connection.</summary>
    public void Abort() => _programs.Change(_socket.Abort);

    public override void Flush()
    {
    }

    public override Task FlushAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException("use ReadAsync");

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException("use WriteAsync");

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        if (disposing && _socket.Changed is not null)
        {
            _socket.Changed = null;
            _programs.Change(_socket.RemoveReference);
        }

        base.Dispose(disposing);
    }

    private static IOException Reset() => new("the program has closed the connection");

    private Task NextChange() => (_change ??= new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)).Task;

    /// <summary>The program has read, written or closed.</summary>
    private void Tell()
    {
        if (_change is not { } change) return;
        _change = null;
        _programs.RunLater(_socket.Host, change.SetResult);
    }
}
