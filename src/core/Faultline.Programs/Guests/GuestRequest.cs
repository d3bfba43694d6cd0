using System.Net.Sockets;
using Faultline.Programs.Machines;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Guests;

/// <summary>A program's request for a connection to another host. It waits for one answer.</summary>
[Obsolete(GuestPrograms.Advice)]
public sealed class GuestRequest
{
    private readonly GuestPrograms _programs;
    private readonly ProgramHost _host;
    private readonly Segment _request;

    internal GuestRequest(GuestPrograms programs, ProgramHost host, Segment request) =>
        (_programs, _host, _request) = (programs, host, request);

    /// <summary>Connects the program.</summary>
    /// <returns>The other end of its connection; null if the program has given up.</returns>
    public GuestStream? Accept()
    {
        var listener = new TcpSocket(_host.Stack, new TcpOptions { NoDelay = true });
        listener.Bind(_request.To() with { Port = 0 });
        listener.Listen(backlog: 1);
        if (Opener is not null) _host.Stack.Offer(_host.Host.Id, _request, listener);
        _host.Stack.Flush();
        var accepted = listener.Accept();
        listener.Close();
        return accepted is null ? null : new GuestStream(_programs, _host, accepted);
    }

    /// <summary>Tells the program that there is no connection.</summary>
    /// <param name="error">Why.</param>
    public void Refuse(SocketError error)
    {
        if (Opener is not { } opener) return;
        opener.Finish(error switch
        {
            SocketError.ConnectionRefused => TcpError.ECONNREFUSED,
            SocketError.TimedOut => TcpError.ETIMEDOUT,
            _ => TcpError.ENETUNREACH,
        });
        opener.Owner?.Changed?.Invoke();
    }

    private TcpConnection? Opener =>
        _host.Stack.Ports.Find(new ConnectionKey(_request.From(), _request.To())) is { State: TcpState.SynSent } opener
            ? opener
            : null;
}
