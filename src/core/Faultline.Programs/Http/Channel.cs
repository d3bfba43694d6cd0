using System.Runtime.InteropServices;
using Faultline.Programs.Tls;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Http;

/// <summary>A connection of Faultline's own code, in plain text or with TLS. It keeps what it cannot send yet.</summary>
internal sealed class Channel(IOwnSocket socket)
{
    private readonly List<byte> _unsent = [];
    private TlsSession? _tls;

    /// <summary>Gets the number of bytes that the socket has taken.</summary>
    public long Sent { get; private set; }

    /// <summary>Gets the number of bytes that it has taken or will take.</summary>
    public long Written => Sent + _unsent.Count;

    /// <summary>Gets the first byte that has arrived; null for none.</summary>
    public byte? FirstByte { get; private set; }

    /// <summary>Gets whether it takes data. It does not during a handshake.</summary>
    public bool CanWrite => _tls?.IsOpen ?? true;

    /// <inheritdoc cref="TlsSession.Error"/>
    public string? TlsError => _tls?.Error;

    /// <summary>Encrypts all further data.</summary>
    public void StartTls(TlsSession session)
    {
        _tls = session;
        _unsent.AddRange(session.TakeOutput());
    }

    public void Write(byte[] data)
    {
        if (!CanWrite) return;
        _tls?.Encrypt(data);
        _unsent.AddRange(_tls?.TakeOutput() ?? data);
    }

    /// <summary>Gives the socket as much as it takes.</summary>
    public void Flush()
    {
        if (_unsent.Count == 0) return;
        var count = socket.Send(CollectionsMarshal.AsSpan(_unsent));
        _unsent.RemoveRange(0, count);
        Sent += count;
    }

    /// <summary>Reads the next data. None without an error means the end.</summary>
    public TcpError Read(out byte[] data)
    {
        Span<byte> bytes = stackalloc byte[8192];
        data = [];
        while (data.Length == 0)
        {
            if (_tls is { IsClosed: true }) return TlsError is null ? TcpError.None : TcpError.ECONNABORTED;
            var error = socket.Receive(bytes, out var count);
            if (count == 0) return error;
            FirstByte ??= bytes[0];
            data = _tls?.Decrypt(bytes[..count]) ?? bytes[..count].ToArray();
            _unsent.AddRange(_tls?.TakeOutput() ?? []);
        }

        return TcpError.None;
    }

    public void Close()
    {
        if (_tls is not null)
        {
            if (_tls.IsOpen) _tls.Close();
            _unsent.AddRange(_tls.TakeOutput());
            Flush();
        }

        socket.Close();
    }
}
