using Faultline.Model.Nodes;
using Faultline.Programs.Protocols;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Experiments;
using Faultline.Workbench.Experiments.Data;
using Faultline.Workbench.Experiments.Locating;

namespace Faultline.Workbench.Tests.Locating;

/// <summary>Which calls and which frames a finding shows, and under which request.</summary>
public sealed class LineChoiceTests
{
    private const string Stopwatch = "SELECT FROM issue,BEGIN,SELECT FROM watch,SELECT FROM repo,INSERT INTO time,"
        + "UPDATE issue,DELETE FROM watch,COMMIT";

    [Theory]
    [InlineData("SELECT FROM items,SELECT FROM users,UPDATE items", "UPDATE items", "SELECT FROM items,UPDATE items")]
    [InlineData(Stopwatch, "COMMIT", "SELECT FROM watch,DELETE FROM watch")]
    [InlineData("SELECT FROM a,UPDATE b,SELECT FROM c,UPDATE c", "UPDATE b", "SELECT FROM a,UPDATE b")]
    [InlineData("SELECT FROM a,UPDATE a", null, "SELECT FROM a,UPDATE a")]
    [InlineData("SELECT FROM a", null, "")]
    public void A_race_shows_the_last_check_and_its_write(string calls, string? held, string expected)
    {
        var chosen = new DecisiveCalls(CallsOf(calls), IsChange).OfRace(held is null ? null : PointOf(held));

        Assert.Equal(expected, string.Join(',', chosen.Select(static one => one.Call.Name)));
    }

    [Theory]
    [InlineData("UPDATE a,UPDATE b", "UPDATE b", "Write UPDATE a,Fault UPDATE b")]
    [InlineData("UPDATE a,UPDATE b", "UPDATE a", "Fault UPDATE a")]
    [InlineData("BEGIN,UPDATE a,COMMIT,UPDATE b", "UPDATE b", "Write UPDATE a,Fault UPDATE b")]
    [InlineData("BEGIN,UPDATE a,COMMIT", "COMMIT", "Write UPDATE a,Fault COMMIT")]
    public void A_fault_shows_the_write_that_stays(string calls, string broken, string expected)
    {
        var chosen = new DecisiveCalls(CallsOf(calls), IsChange).OfFault(PointOf(broken));

        Assert.Equal(expected, string.Join(',', chosen.Select(static one => $"{one.Role} {one.Call.Name}")));
    }

    [Theory]
    [InlineData("get:1 isStarred:2 star:41 route:9", "delete:5 star:54 route:9", "star:41")]
    [InlineData("query:1 load:2 filter:3", "query:1 save:7 action:8", "load:2")]
    [InlineData("query:1 loop:2", "query:1 loop:2", "query:1")]
    [InlineData("query:1 load:2", "", "query:1")]
    [InlineData("get:1 :12 route:9", "save:7 :14 route:9", ":12")]
    [InlineData("get:1 :12 find:10", "save:7 :24 create:20", "get:1")]
    [InlineData("a:1 b:1 c:1 d:1 e:1 f:1 router:3", "save:7 router:4", "a:1")]
    public void The_frame_is_where_two_calls_part(string stack, string other, string expected)
    {
        var chosen = FramesOf(stack)[FrameChoice.Of(FramesOf(stack), FramesOf(other))];

        Assert.Equal(expected, $"{chosen.Function}:{chosen.Line}");
    }

    [Theory]
    [InlineData("SELECT FROM a,SELECT FROM a,UPDATE a,UPDATE a", "1221")]
    [InlineData("SELECT FROM a,UPDATE a,SELECT FROM a,UPDATE a", "1122")]
    public void Requests_that_share_a_connection_each_get_their_own_calls(string calls, string expected)
    {
        string[] usual = ["SELECT FROM a", "UPDATE a"];
        var requests = new Interleaving([usual, usual]);
        var owners = "";

        foreach (var call in CallsOf(calls))
        {
            var owner = requests.RequestOf(call);
            requests.Add(owner, call);
            owners += owner;
        }

        Assert.Equal(expected, owners);
    }

    [Theory]
    [InlineData("UPDATE a", 7, null, true)]
    [InlineData("UPDATE a", 8, null, false)]
    [InlineData("UPDATE b", 7, null, false)]
    [InlineData("UPDATE a", 7, "the read has no line", false)]
    public void Findings_are_one_bug_only_with_the_same_calls_and_lines(string call, int line, string? gap, bool isSame)
    {
        Assert.Equal(isSame, Found("UPDATE a", 7, gap).AreSameAs(Found(call, line, gap)));

        static FoundLines Found(string call, int line, string? gap) =>
            new([new FindingLine(LineRole.Write, "app", new("app.py", line, "f")) { Call = call }], gap);
    }

    private static bool IsChange(MadeCall call) => call.IsWrite();

    private static CallPoint PointOf(string name) => new(NodeId.Node(1), NodeId.Node(2), name);

    private static List<SourceLine> FramesOf(string frames) =>
    [
        .. frames.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(static frame => frame.Split(':'))
            .Select(static parts => new SourceLine("app.go", int.Parse(parts[1], null), parts[0])),
    ];

    private static List<MadeCall> CallsOf(string names)
    {
        var calls = new List<MadeCall>();
        TransactionId? open = null;
        foreach (var name in names.Split(','))
        {
            if (name == "BEGIN") open = new TransactionId(1, calls.Count);
            var changes = name.Split(' ')[0] is "UPDATE" or "INSERT" or "DELETE";
            calls.Add(new MadeCall(PointOf(name), ProtocolNames.Postgres, TimeSpan.FromSeconds(calls.Count))
            {
                Access = changes ? DataAccess.MayWrite : DataAccess.Reads,
                Transaction = open,
                End = name == "COMMIT" ? TransactionEnd.Commit : TransactionEnd.None,
            });
            if (name == "COMMIT") open = null;
        }

        return calls;
    }
}
