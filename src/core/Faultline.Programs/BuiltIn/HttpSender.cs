using System.Net;
using Faultline.Programs.Http;
using Faultline.Programs.Sockets;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.BuiltIn;

/// <summary>Sends the requests of a built-in program one at a time, with cookies, and follows redirects.</summary>
internal sealed class HttpSender
{
    private const int MaxSends = 5, MaxBody = 64 << 20;

    /// <summary>
    /// In an experiment, so many requests stay open after their timeout, to show whether a response comes.
    /// </summary>
    private const int MaxLeftOpen = 2;

    private readonly BuiltInProcess _process;
    private readonly TimeSpan _timeout;
    private readonly List<HttpConnection> _open = [];
    private readonly CookieJar _cookies = new();

    /// <param name="process">The program.</param>
    /// <param name="timeout">The longest wait for a connection, and then for each part of the response.</param>
    public HttpSender(BuiltInProcess process, TimeSpan timeout)
    {
        (_process, _timeout) = (process, timeout);
        process.Ending += () => _open.ForEach(static exchange => exchange.Close());
    }

    /// <summary>Sends a request. A response with any status is no error.</summary>
    public void Send(HttpRequest request, Action<Reply> done) => Send(request, MaxSends, done);

    private void Send(HttpRequest request, int sends, Action<Reply> done)
    {
        if (AddressesOf(request.Url) is [_, ..] servers)
            Exchange(request.WithDefault("Cookie", _cookies.HeaderFor(request.Url)), servers, Follow);
        else
            _process.Soon(() => done(Reply.Failure($"{request.Url.Host} has no address", isUnsent: true)));

        void Follow(Reply reply)
        {
            if (reply.Response is not null) _cookies.Take(request.Url, reply.Response);
            if (sends == 1 || reply.Response is null || Next(request, reply.Response) is not { } next)
            {
                done(reply);
                return;
            }

            var mayHaveEffect = next.Method != request.Method;
            Send(next, sends - 1, last => done(last with { IsUnsent = last.IsUnsent && !mayHaveEffect }));
        }
    }

    /// <summary>
    /// A server that points to its leader or to HTTPS has not done the work. A GET there would look like a success.
    /// </summary>
    private static HttpRequest? Next(HttpRequest request, HttpMessage response)
    {
        if (Redirects.Repeat(request, response) is not { } same) return null;
        var isOtherServer = same.Url.Host != request.Url.Host || same.Url.Port != request.Url.Port;
        var isPassedOn = response.Status == Redirects.Found && isOtherServer && same.Target == request.Target;
        return isPassedOn || response.Status == Redirects.MovedPermanently ? same : Redirects.Next(request, response);
    }

    private Endpoint[] AddressesOf(Uri url)
    {
        var (host, network) = (_process.Host, _process.Host.Machine.Network);
        var addresses = IPAddress.TryParse(url.DnsSafeHost, out var written)
            ? [Endpoint.Of(written, 0)]
            : NameServer.Resolve(host, url.Host);
        return [.. addresses.Select(address => address with { Port = url.Port })
            .Select(server => network.Containers?.Forward(host, server) ?? server)];
    }

    /// <summary>Tries one address after another, until the request has left.</summary>
    private void Exchange(HttpRequest request, Endpoint[] servers, Action<Reply> done)
    {
        var exchange = new HttpConnection(_process.Host.Machine.Network.HostOf(_process.Process), request, MaxBody);
        var (isOver, steps) = (false, 0);
        _open.Add(exchange);
        exchange.Open(servers[0], () => _process.Soon(Step));
        _process.Soon(Step);

        void Step()
        {
            exchange.Proceed();
            if (isOver) return;
            var (response, step) = (exchange.Response, ++steps);
            if (response.IsTooLong) End(Failure($"sends more than {MaxBody >> 20} MiB"));
            else if (response.IsComplete)
                End(new Reply(response.Body) { Status = response.Status!.Value, Response = response });
            else if (exchange.Error is { } error) End(Failure(error));
            else _process.After(_timeout, TimeOut, () => step == steps && !isOver);
        }

        void TimeOut()
        {
            // After a pause of its host, the response may have come.
            exchange.Proceed();
            if (exchange.Response.IsComplete) Step();
            else End(
                Failure("has timed out"), _process.Program.IsPaced && exchange.WasSent && _open.Count <= MaxLeftOpen);
        }

        Reply Failure(string words) => Reply.Failure($"{request.Url.Authority} {words}", !exchange.WasSent);

        void End(Reply reply, bool staysOpen = false)
        {
            isOver = true;
            if (!staysOpen && _open.Remove(exchange)) exchange.Close();
            if (reply.IsUnsent && servers is [_, _, ..]) Exchange(request, servers[1..], done);
            else done(reply);
        }
    }
}
