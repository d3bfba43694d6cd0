using Faultline.Programs.Machines;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Sockets;

/// <summary>The <see cref="NameServer"/>'s end of one connection, in which each message follows its length.</summary>
/// <remarks>It listens at a port of its own, so that a program can still have port 53.</remarks>
internal sealed class NameConnection
{
    private readonly ProgramHost _host;
    private readonly List<byte> _received = [];
    private readonly List<byte> _unsent = [];
    private TcpSocket _socket;

    public NameConnection(ProgramHost host)
    {
        (_host, _socket) = (host, new TcpSocket(host.Stack, new TcpOptions { NoDelay = true }));
        _socket.Bind(NameServer.Address with { Port = 0 });
        _socket.Listen(backlog: 1);
    }

    /// <summary>Gets where the program connects instead.</summary>
    public Endpoint Address => _socket.Local;

    /// <summary>Takes the connection, if the program has opened it, and answers from now on.</summary>
    public void Serve()
    {
        var accepted = _socket.Accept();
        _socket.Close();
        if (accepted is null) return;
        (_socket, accepted.Changed) = (accepted, Answer);
    }

    private void Answer()
    {
        var bytes = new byte[_socket.Available];
        _socket.Receive(bytes, peeks: false, out _);
        _received.AddRange(bytes);
        while (_received is [var high, var low, ..] && 2 + ((high << 8) | low) is var end && end <= _received.Count)
        {
            if (NameServer.Answer(_host, [.. _received[2..end]]) is { } response)
                _unsent.AddRange([(byte)(response.Length >> 8), (byte)response.Length, .. response]);
            _received.RemoveRange(0, end);
        }

        _socket.Send([.. _unsent], out var sent);
        _unsent.RemoveRange(0, sent);
        if (_socket.IsReadShut && _unsent.Count == 0) _socket.Close();
    }
}
