using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using System.Web;
using Faultline.Programs.Http;
using Faultline.Programs.Machines;
using Faultline.Programs.Outside;
using Faultline.Programs.Protocols;
using Faultline.Programs.Supervision;

namespace Faultline.Programs.Engine;

/// <summary>Imitates the part of Docker's API that lists containers and their events, and refuses the rest.</summary>
internal sealed partial class EngineApi(Machine machine, Supervisor[] hosts)
{
    private const string Version = "1.45";

    private const long ResponseTime = 100 * Machine.Microsecond, EventDelay = Machine.Second / 10;

    private readonly ListedContainer[] _containers =
    [
        .. hosts.Where(static host => host.Policy.Listing is not null)
            .Select(static host => new ListedContainer(host, host.Policy.Listing!)),
    ];

    private readonly List<(ServedHttp Connection, EngineFilter Filter)> _subscribers = [];
    private bool _isWatching;

    /// <summary>Takes a new connection of a host.</summary>
    public void Serve(ProgramHost caller, IOwnSocket socket)
    {
        var served = new ServedHttp(new Channel(machine, socket), (request, connection) =>
            (Respond(request, connection) ?? Refuse(caller, request)).WithDefault("Api-Version", Version));
        socket.Watch(() => machine.After(ResponseTime, served.Proceed));
        if (!_isWatching) Watch();
    }

    private static string PathOf(HttpMessage request) => VersionAndQuery.Replace(request.Target, "");

    private HttpResponse? Respond(HttpMessage request, ServedHttp connection)
    {
        var query = HttpUtility.ParseQueryString(request.Target.Split('?', 2).ElementAtOrDefault(1) ?? "");
        if (request.Method is not ("GET" or "HEAD") || EngineFilter.Parse(query["filters"]) is not { } filter)
            return null;
        switch (PathOf(request).Split('/'))
        {
            case ["", "_ping"]:
                return new HttpResponse(200, "OK");
            case ["", "version"]:
                return HttpResponse.Json(
                    200, $$"""{"Version":"26.1.0","ApiVersion":"{{Version}}","MinAPIVersion":"1.24","Os":"linux"}""");
            case ["", "containers", "json"]:
                return List(filter, hasStopped: filter.HasStatus || query["all"] is "1" or "true" or "True");
            case ["", "containers", [_, ..] name, "json"]:
                return Inspect(name);
            case ["", "events"] when query["until"] is null:
                _subscribers.Add((connection, filter));
                return HttpResponse.Json(200, "") with { IsStream = true };
            default:
                return null;
        }
    }

    private HttpResponse List(EngineFilter filter, bool hasStopped)
    {
        var listed = _containers
            .Where(container => (hasStopped || container.IsUp) && filter.Matches(container, JsonOf(container).Labels()))
            .Select(container => JsonOf(container).Summary());
        return HttpResponse.Json(200, new JsonArray([.. listed]).ToJsonString());
    }

    private HttpResponse Inspect(string name)
    {
        // On Docker, a container's own host name is the beginning of its ID.
        var found = Array.Find(_containers, container => container.Name == name || container.Node.Host.Name == name)
            ?? Array.Find(_containers, container => container.Id.StartsWith(name, StringComparison.Ordinal));
        return found is null
            ? HttpResponse.Json(404, """{"message":"No such container"}""")
            : HttpResponse.Json(200, JsonOf(found).Details().ToJsonString());
    }

    private HttpResponse Refuse(ProgramHost caller, HttpMessage request)
    {
        var name = Names.OfHttp(request.Method, PathOf(request));
        machine.Outside.AddGap($"Docker's socket refused `{name}` from {caller.Name}: it only lists containers");
        return HttpResponse.Json(403, """{"message":"Faultline only imitates the container list and its events"}""");
    }

    private void Watch()
    {
        _isWatching = true;
        foreach (var container in _containers)
        {
            foreach (var action in container.Update()) Publish(container, action);
        }

        machine.After(EventDelay, Watch);
    }

    private void Publish(ListedContainer container, string action)
    {
        var json = JsonOf(container);
        _subscribers.RemoveAll(static subscriber => subscriber.Connection.IsClosed);
        foreach (var (connection, filter) in _subscribers.ToList())
        {
            if (filter.Matches(action) && filter.Matches(container, json.Labels()))
                connection.SendChunk(json.Event(action).ToJsonString() + '\n');
        }
    }

    private ContainerJson JsonOf(ListedContainer container) =>
        new(container, Array.Find(_containers, other => other.Node.Id == container.Node.Policy.Network?.SharedWith));

    [GeneratedRegex(@"^/v[0-9.]+(?=/)|\?.*")]
    private static partial Regex VersionAndQuery { get; }
}
