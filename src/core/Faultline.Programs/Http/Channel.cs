using System.Runtime.InteropServices;
using Faultline.Programs.Machines;
using Faultline.Programs.Tls;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Http;

/// <summary>A connection of Faultline's own code, perhaps with TLS. It keeps what it cannot send yet.</summary>
internal sealed class Channel(Machine machine, IOwnSocket socket)
{
    private const int SeedSize = 32;

    private readonly List<byte> _unsent = [], _hello = [];
    private TlsSession? _tls;
    private TlsWitness? _witness;

    /// <summary>Gets the name of a server that speaks TLS if its client begins with that; null for others.</summary>
    public string? OffersTlsAs { get; init; }

    public bool HasTls => _tls is not null;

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

    /// <summary>Begins a handshake with a server.</summary>
    public void ConnectTls(string server)
    {
        var seed = machine.RandomBytes(SeedSize);
        _tls = TlsSession.Connect(server, seed);
        _witness = new TlsWitness(TlsSession.Connect(server, seed), isCaller: true);
        var hello = _tls.TakeOutput();
        OfferWitness(hello);
        _unsent.AddRange(hello);
    }

    /// <summary>Expects a handshake from the client.</summary>
    public void AcceptTls(string ownName)
    {
        var seed = machine.RandomBytes(SeedSize);
        _tls = TlsSession.Accept(ownName, seed);
        _witness = new TlsWitness(TlsSession.Accept(ownName, seed), isCaller: false);
    }

    public void Write(byte[] data)
    {
        if (!CanWrite) return;
        _witness?.Expect(Written, data);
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
            if (FirstByte is null && bytes[0] == TlsSession.Handshake && OffersTlsAs is { } name) AcceptTls(name);
            FirstByte ??= bytes[0];
            OfferWitness(bytes[..count]);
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
            machine.Conversations.Witnesses.Remove(TlsWitness.KeyOf(_hello));
        }

        socket.Close();
    }

    /// <summary>Lets the calls in the connection be followed, as soon as its ClientHello identifies it.</summary>
    private void OfferWitness(ReadOnlySpan<byte> hello)
    {
        if (_witness is null || _hello.Count >= TlsWitness.HelloStart) return;
        _hello.AddRange(hello);
        if (_hello.Count >= TlsWitness.HelloStart) machine.Conversations.Witnesses[TlsWitness.KeyOf(_hello)] = _witness;
    }
}
