using Faultline.Programs.Machines;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Guests;

/// <summary>The other end of a program's connection: what the program writes is read here, and what is written here it reads.</summary>
/// <remarks>Only for code that runs in steps of the same simulation. Disposing it closes the connection.</remarks>
[Obsolete(GuestPrograms.Advice)]
public sealed class GuestStream : Stream
{
    private readonly GuestPrograms _programs;
    private readonly ProgramHost _host;
    private readonly TcpSocket _socket;
    private TaskCompletionSource? _change;

    internal GuestStream(GuestPrograms programs, ProgramHost host, TcpSocket socket) =>
        (_programs, _host, _socket, socket.Changed) = (programs, host, socket, Tell);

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
            if (IsDone(_socket.Receive(buffer.Span, peeks: false, out var count))) return count;
            await NextChange().WaitAsync(cancellationToken).ConfigureAwait(false);
        }
    }

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override async ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        while (!buffer.IsEmpty)
        {
            if (IsDone(_socket.Send(buffer.Span, out var count))) buffer = buffer[count..];
            else await NextChange().WaitAsync(cancellationToken).ConfigureAwait(false);
        }
    }

    public override Task WriteAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        WriteAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    /// <summary>Tells the program that nothing more comes. What it writes can still be read.</summary>
    public void CompleteWriting() => Do(() => _socket.Shutdown(reading: false, writing: true));

    /// <summary>Resets the connection.</summary>
    public void Abort() => Do(() => _socket.Connection!.Abort(TcpError.ECONNABORTED));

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
        if (disposing) Do(_socket.Close);
        base.Dispose(disposing);
    }

    private void Do(Action call)
    {
        call();
        _host.Stack.Flush();
    }

    /// <summary>Ends a read or a write.</summary>
    /// <returns>False if it has to wait.</returns>
    private bool IsDone(TcpError error)
    {
        _host.Stack.Flush();
        return error is TcpError.None or TcpError.EAGAIN
            ? error == TcpError.None
            : throw new IOException("the program has closed the connection");
    }

    private Task NextChange() => (_change ??= new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)).Task;

    /// <summary>The program has read, written or closed.</summary>
    private void Tell()
    {
        if (_change is not { } change) return;
        _change = null;
        _programs.RunLater(_host, change.SetResult);
    }
}
