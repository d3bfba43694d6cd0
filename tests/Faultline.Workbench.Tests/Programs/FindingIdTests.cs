using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Objectives;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Tests.Programs;

/// <summary>Findings are grouped by what happened, and not by the sentences about it.</summary>
public sealed class FindingIdTests : IDisposable
{
    private readonly ClusterFile _file = new();

    [Theory]
    [InlineData(2, "echo page 9 is bad; exit 3", true)]
    [InlineData(1, "sleep 1; echo page 0x7f is bad; exit 3", true)]
    [InlineData(1, "echo page 18F62C39BDC26C81 is bad; exit 3", true)]
    [InlineData(1, "echo page 01KDVDNJEA6V2K1R9HKAK929K4 is bad; exit 3", true)]
    [InlineData(1, "echo page 6fa68799-bf95-4617-9799-29cae45b4cec is bad; exit 3", true)]
    [InlineData(1, "echo page UNRECOVERABLE is bad; exit 3", false)]
    [InlineData(1, "echo page 7 is bad; exit 4", false)]
    [InlineData(1, "echo the log is missing; exit 3", false)]
    [InlineData(1, "echo page 7 is bad; kill -ABRT $$", false)]
    public void Hosts_times_and_numbers_do_not_make_another_bug(int node, string line, bool isSame) =>
        Assert.Equal(isSame, IdOf(Run(1, "echo page 7 is bad; exit 3")) == IdOf(Run(node, line)));

    [Fact]
    public void A_tally_groups_by_the_identity_which_a_farm_sends_too()
    {
        var (run, other) = (Run(1, "exit 3"), Run(1, "exit 4"));
        var (codec, tally) = (new SeedCodec(run.Setup), new CampaignTally("reworded"));
        RunReport Worded(CompletedRun one, string text) => one.Report with
        {
            Promises =
                [one.Report.Promises[^1] with { Result = one.Report.Promises[^1].Result with { Detail = text } }],
        };

        foreach (var report in (RunReport[])[Worded(run, "died"), Worded(run, "has exited"), Worded(other, "died")])
            tally.Add(codec.Decode(codec.Encode(SeedReport.From(report, ObjectiveChoice.None))));

        Assert.Equal([2, 1], tally.Findings.Select(static group => group.Count));
    }

    public void Dispose() => _file.Dispose();

    private static FindingId IdOf(CompletedRun run)
    {
        var id = run.Report.Promises[^1].Id;
        Assert.NotEqual(FindingKind.Violation, id.Kind);
        return id;
    }

    private CompletedRun Run(int node, string line) => _file.Run($$"""
        nodes:
          count: 2
          command: sleep 1; test {number} = {{node}} || sleep 99; {{line}}
          ready: started
        clients: { command: sleep 9 }
        check: none
        faults: none
        """);
}
