using Faultline.Programs.BuiltIn;
using Faultline.Programs.Http;
using Faultline.Programs.Machines;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Outside;

/// <summary>One start of a <see cref="Outside.Stub"/>: its ports, its connections and its log.</summary>
internal sealed class StubServer(BuiltInProcess process)
{
    /// <summary>Elsewhere a mail server speaks first, and the client asks for TLS later.</summary>
    private static readonly int[] MailPortsWithTls = [465, 2465];

    private readonly List<ServedConnection> _connections = [];

    private Stub Stub => (Stub)process.Program.BuiltIn!;

    private ProgramHost Host => process.Host;

    private OutsideWorld World => Host.Machine.Outside;

    public void Start()
    {
        if (Stub.IsMailSink) Host.Machine.Conversations.MailSinks.Add(Host.Host.Id);
        var closers = Stub.Ports.Select(port => Listen(port, socket => Serve(socket, port))).ToList();
        process.Ending += () =>
        {
            Host.CatchUp();
            closers.ForEach(static close => close());
            _connections.ForEach(static connection => connection.Close());
            Host.Stack.Flush();
        };
    }

    /// <returns>An action that closes the port.</returns>
    private Action Listen(int port, Action<IOwnSocket> serve)
    {
        if (Host.Live is { } live) return live.Listeners.Listen(port, serve);
        var listener = new TcpSocket(Host.Stack, new TcpOptions { NoDelay = true, ReusesAddress = true });
        listener.Bind(Endpoint.OfV4(0, port));
        listener.Listen(backlog: int.MaxValue);
        listener.Changed = () => process.Soon(() =>
        {
            while (listener.Accept() is { } accepted) serve(new SimulatedRequestSocket(Host, accepted));
        });
        return listener.Close;
    }

    private void Serve(IOwnSocket socket, int port)
    {
        var channel = new Channel(Host.Machine, socket) { OffersTlsAs = Stub.IsMailSink ? null : Stub.Host };
        if (Stub.IsMailSink && MailPortsWithTls.Contains(port)) channel.AcceptTls(Stub.Host);
        ServedConnection connection = Stub.IsMailSink
            ? new ServedMail(channel, Stub.Host, Deliver)
            : new ServedHttp(channel, (request, _) => Respond(request));
        _connections.Add(connection);
        socket.Watch(() => process.Soon(() => Proceed(connection)));
        process.Soon(() => Proceed(connection));
    }

    private void Proceed(ServedConnection connection)
    {
        Host.CatchUp();
        connection.Proceed();
        Host.Stack.Flush();
        if (connection.IsClosed) _connections.Remove(connection);
        if (connection.Channel.TlsError is { } alert)
            World.AddGap($"TLS with the stub {Stub.Host} failed ({alert}): its caller may not trust the certificate");
    }

    private HttpResponse Respond(HttpMessage request)
    {
        var response = World.Respond(Host.Host.Id, Stub, request);
        Log(World.Requests[^1]);
        var date = DateTimeOffset.UnixEpoch.AddTicks(Host.Clock.Date / Machine.Tick);
        return response.WithDefault("Date", $"{date:r}");
    }

    private void Deliver(string recipients, string text)
    {
        var mail = new StubRequest(Host.Host.Id, Stub.Host, StubRequest.Mail, recipients, text) { Status = 250 };
        World.Requests.Add(mail);
        Log(mail);
    }

    /// <summary>Leaves out the query and the body, which often have credentials.</summary>
    private void Log(StubRequest request)
    {
        var remark = request.IsRepeat ? " (repeats an Idempotency-Key)" : "";
        process.Print($"{request.Method} {request.Target.Split('?')[0]} {request.Status}{remark}");
    }
}
