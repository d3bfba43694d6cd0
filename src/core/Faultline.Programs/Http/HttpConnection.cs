using Faultline.Programs.Machines;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Http;

/// <summary>Sends one request on a connection of its own, which the kernel of a host opens.</summary>
/// <remarks>It reads to the end of the body. A server whose client leaves early would log an error, or die.</remarks>
internal sealed class HttpConnection
{
    private readonly ProgramHost _host;
    private readonly IRequestSocket _socket;
    private readonly byte[] _request;
    private int _sent;
    private bool _isClosed;

    /// <summary>Prepares a request.</summary>
    /// <param name="host">The host that sends it, which must have power.</param>
    /// <param name="request">The request.</param>
    /// <param name="maxBody">The most bytes of the response's body that are kept.</param>
    public HttpConnection(ProgramHost host, HttpRequest request, int maxBody)
    {
        (_host, _request, Url) = (host, request.ToBytes(), request.Url);
        _socket = host.Live?.CreateSocket() ?? new SimulatedRequestSocket(host);
        Exchange = new(HttpMessage.Request(HttpExchange.UsualBody), HttpMessage.ResponseTo(request.Method, maxBody));
        Exchange.Request.Add(_request);
    }

    public Uri Url { get; }

    public HttpExchange Exchange { get; }

    public HttpMessage Response => Exchange.Response;

    /// <summary>Gets whether a part of the request has left, so that it may take effect.</summary>
    public bool WasSent => _sent > 0;

    /// <summary>Gets why no more of the response comes, as in <c>refuses the connection</c>; null until then.</summary>
    public string? Error { get; private set; }

    /// <summary>Begins to connect.</summary>
    /// <param name="server">The address.</param>
    /// <param name="changed">Is called when <see cref="Proceed"/> has something to do.</param>
    public void Open(Endpoint server, Action changed)
    {
        _host.CatchUp();
        if (!_socket.Connect(server, changed)) Error = WordsOf(TcpError.EHOSTUNREACH);
        _host.Stack.Flush();
    }

    /// <summary>Sends and receives what can be.</summary>
    public void Proceed()
    {
        if (_isClosed || Error is not null) return;
        _host.CatchUp();
        if (_sent < _request.Length) _sent += _socket.Send(_request.AsSpan(_sent));
        Span<byte> bytes = stackalloc byte[8192];
        while (!_isClosed && _socket.Receive(bytes, out var count) is var error and not TcpError.EAGAIN)
        {
            Response.Add(bytes[..count]);
            if (count > 0 && !Response.IsForeign) continue;
            if (error == TcpError.None) Response.End();
            Error = Response.IsForeign ? "sends what is no HTTP" : WordsOf(error);
            Close();
        }

        _host.Stack.Flush();
    }

    public void Close()
    {
        if (_isClosed) return;
        _isClosed = true;
        _host.CatchUp();
        _socket.Close();
        _host.Stack.Flush();
    }

    private static string WordsOf(TcpError error) => error switch
    {
        TcpError.ECONNREFUSED => "refuses the connection",
        TcpError.EHOSTUNREACH => "cannot be reached",
        _ => "closes the connection",
    };
}
