using Faultline.Model.Nodes;
using Faultline.Programs.Http;
using Faultline.Programs.Protocols;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Workloads;
using Faultline.Workbench.Workloads.Sending;
using Faultline.Workbench.Workloads.Sources.Browsing;

namespace Faultline.Workbench.Tests.Requests;

/// <summary>No write of a walk may be taken for a read.</summary>
public sealed class RequestEffectsTests
{
    private static readonly MadeCall Select = CallOf("SELECT FROM items", ProtocolNames.Postgres, DataAccess.Reads);

    private readonly RequestEffects _effects = new(new IdleCalls([]));

    [Theory]
    [InlineData("UPDATE sessions", ProtocolNames.Postgres, true, true)]
    [InlineData("COMMIT app.db", ProtocolNames.Sqlite, true, false)]
    [InlineData("exchange 1", ProtocolNames.Unknown, false, false)]
    public void A_change_that_reads_make_too_is_ignored_only_if_its_name_tells_it_from_others(
        string name, string protocol, bool isCertain, bool isQuery)
    {
        var call = CallOf(name, protocol, isCertain ? DataAccess.Writes : DataAccess.MayWrite);
        Send("GET", "/a", call);
        Send("GET", "/b", call);

        Assert.Equal(isQuery, _effects.IsQuery(Send("POST", "/c", Select, call)));
    }

    [Fact]
    public void A_change_that_most_requests_make_stays_a_write()
    {
        var update = CallOf("UPDATE items", ProtocolNames.Postgres, DataAccess.Writes);
        var writes = "abcd".Select(letter => Send("POST", $"/{letter}", Select, update)).ToList();

        Assert.All(_effects.Sort(writes), static request => Assert.True(request.IsWrite));
        Assert.Equal(4, _effects.Sort(writes).Count);
    }

    [Fact]
    public void A_request_without_calls_may_have_changed_memory()
    {
        Assert.False(_effects.IsQuery(Send("POST", "/a")));
        Assert.True(_effects.IsQuery(Send("POST", "/b", Select)));
    }

    [Fact]
    public void Behind_a_proxy_with_an_unknown_protocol_the_calls_of_the_application_decide()
    {
        var relay = CallOf("exchange 1", ProtocolNames.Unknown, DataAccess.MayWrite);
        var select = Select with { Point = new(NodeId.Node(2), NodeId.Node(3), Select.Name) };

        Assert.True(_effects.IsQuery(Send("POST", "/a", relay, select)));
        Assert.False(_effects.IsQuery(Send("POST", "/b", relay, select with { Access = DataAccess.Writes })));
    }

    private static MadeCall CallOf(string name, string protocol, DataAccess access) =>
        new(new CallPoint(NodeId.Node(1), NodeId.Node(2), name), protocol, TimeSpan.Zero) { Access = access };

    private PageRequest Send(string method, string path, params MadeCall[] calls)
    {
        var (step, reply) = (new Step("page", method, $"http://app{path}"), new Reply(200, """{"items": []}"""));
        var request = new NodeRequest(NodeId.Node(1), 80, new HttpRequest(method, new Uri(step.Url)));
        var footprint = _effects.Take(new SentStep(step, request, reply, calls), isOfLoad: false);
        return new PageRequest(step.Url, step, reply) { Footprint = footprint };
    }
}
