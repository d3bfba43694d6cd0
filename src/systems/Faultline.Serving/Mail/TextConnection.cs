using System.Buffers;
using System.Net.Sockets;
using Faultline.Internet.Mail.Wire;

namespace Faultline.Serving.Mail;

/// <summary>The connections of this process hold too much for this one to go on.</summary>
internal sealed class NoMemoryException() : IOException("the connections hold too much data");

/// <summary>A connection over which lines and mails go. It ends if the other end is silent for too long.</summary>
internal sealed class TextConnection(Socket socket, int maxContent) : IDisposable
{
    private const int FirstOutput = 1024;

    private static readonly TimeSpan Farewell = TimeSpan.FromSeconds(5);

    private readonly byte[] _buffer = new byte[16_384];
    private readonly ConnectionMemory _memory = new();
    private ArrayBufferWriter<byte> _output = new(FirstOutput);
    private CancellationTokenSource _patience = new();
    private int _held;

    /// <summary>The received input.</summary>
    public SmtpInput Input { get; } = new(maxContent);

    public void Write(string line) => SmtpOutput.WriteLine(_output, line);

    public void Write(SmtpReply reply)
    {
        foreach (var line in reply.ToLines()) Write(line);
    }

    /// <exception cref="NoMemoryException">Other connections leave no memory for it.</exception>
    public void WriteContent(ReadOnlySpan<byte> content)
    {
        Hold(Input.Held + _output.Capacity + content.Length);
        SmtpOutput.WriteContent(_output, content);
    }

    /// <summary>Sends the buffered text.</summary>
    public async ValueTask SendAsync(TimeSpan patience)
    {
        for (var rest = _output.WrittenMemory; rest.Length > 0;)
            rest = rest[await socket.SendAsync(rest, SocketFlags.None, Begin(patience)).ConfigureAwait(false)..];
        if (_output.Capacity <= ConnectionMemory.Own) _output.ResetWrittenCount();
        else _output = new ArrayBufferWriter<byte>(FirstOutput);
    }

    /// <summary>Sends a last line instead of the buffered text.</summary>
    public async ValueTask EndAsync(string line)
    {
        _output = new ArrayBufferWriter<byte>(FirstOutput);
        Write(line);
        await SendAsync(Farewell).ConfigureAwait(false);
        socket.Shutdown(SocketShutdown.Send);

        // The line would be lost if the connection ended before the client has sent everything.
        var cancellation = Begin(Farewell);
        while (await socket.ReceiveAsync(_buffer, SocketFlags.None, cancellation).ConfigureAwait(false) > 0)
        {
        }
    }

    /// <summary>Waits for more.</summary>
    /// <returns>False if the other end has hung up.</returns>
    /// <exception cref="NoMemoryException">Other connections leave no memory for it.</exception>
    public async ValueTask<bool> ReceiveAsync(TimeSpan patience)
    {
        var length = await socket.ReceiveAsync(_buffer, SocketFlags.None, Begin(patience)).ConfigureAwait(false);
        Input.Add(_buffer.AsSpan(0, length));
        Hold(Input.Held + _output.Capacity);
        return length > 0;
    }

    public void Dispose()
    {
        socket.Dispose();
        _patience.Dispose();
        _memory.Dispose();
    }

    private void Hold(int bytes)
    {
        if (!_memory.TryAdd(bytes - _held)) throw new NoMemoryException();
        _held = bytes;
    }

    private CancellationToken Begin(TimeSpan patience)
    {
        if (!_patience.TryReset())
        {
            _patience.Dispose();
            _patience = new CancellationTokenSource();
        }

        _patience.CancelAfter(patience);
        return _patience.Token;
    }
}
