using Faultline.Programs.Machines;
using Faultline.Programs.Tls;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Http;

/// <summary>Sends one request on a connection of its own, which the kernel of a host opens.</summary>
/// <remarks>It reads to the end of the body. A server whose client leaves early would log an error, or die.</remarks>
internal sealed class HttpConnection
{
    private readonly ProgramHost _host;
    private readonly OutgoingConnection _connection;
    private readonly byte[] _request;
    private readonly Channel _channel;

    /// <summary>The place of the request in the stream; null until a handshake has ended.</summary>
    private long? _start;

    /// <summary>Prepares a request.</summary>
    /// <param name="host">The host that sends it, which must have power.</param>
    /// <param name="request">The request.</param>
    /// <param name="maxBody">The most bytes of the response's body that are kept.</param>
    public HttpConnection(ProgramHost host, HttpRequest request, int maxBody)
    {
        (_host, _request, Url) = (host, request.ToBytes(), request.Url);
        _connection = new OutgoingConnection(host);
        _channel = _connection.Channel;
        if (Url.Scheme == Uri.UriSchemeHttps) _channel.ConnectTls(Url.IdnHost);
        Exchange = new(HttpMessage.Request(HttpExchange.UsualBody), HttpMessage.ResponseTo(request.Method, maxBody));
        Exchange.Request.Add(_request);
    }

    public Uri Url { get; }

    public HttpExchange Exchange { get; }

    public HttpMessage Response => Exchange.Response;

    /// <summary>Gets whether a part of the request has left, so that it may take effect.</summary>
    public bool WasSent => _channel.Sent > _start;

    /// <summary>Gets whether the server has sent a record of TLS, whatever the URL has asked for.</summary>
    public bool HasMetTls => _channel.FirstByte is TlsSession.Alert or TlsSession.Handshake;

    /// <summary>Gets why no more of the response comes, as in <c>refuses the connection</c>; null until then.</summary>
    public string? Error { get; private set; }

    /// <summary>Begins to connect.</summary>
    /// <param name="server">The address.</param>
    /// <param name="changed">Is called when <see cref="Proceed"/> has something to do.</param>
    public void Open(Endpoint server, Action changed)
    {
        if (!_connection.Connect(server, changed)) Error = WordsOf(TcpError.EHOSTUNREACH);
    }

    /// <summary>Sends and receives what can be.</summary>
    public void Proceed()
    {
        if (_connection.IsClosed || Error is not null) return;
        _host.CatchUp();
        Send();
        while (!_connection.IsClosed && _channel.Read(out var data) is var error and not TcpError.EAGAIN)
        {
            Response.Add(data);
            if (data.Length > 0 && !Response.IsForeign) continue;
            if (error == TcpError.None) Response.End();
            Error = WordsOf(error);
            Close();
        }

        if (!_connection.IsClosed) Send();
        _host.Stack.Flush();
    }

    public void Close() => _connection.Close();

    private void Send()
    {
        if (_start is null && _channel.CanWrite)
        {
            _start = _channel.Written;
            _channel.Write(_request);
        }

        _channel.Flush();
    }

    private string WordsOf(TcpError error) => error switch
    {
        _ when Response.IsForeign => "sends what is no HTTP",
        _ when _channel.TlsError is { } alert => HasMetTls ? $"fails in TLS ({alert})" : "does not speak TLS",
        TcpError.ECONNREFUSED => "refuses the connection",
        TcpError.EHOSTUNREACH => "cannot be reached",
        _ => "closes the connection",
    };
}
