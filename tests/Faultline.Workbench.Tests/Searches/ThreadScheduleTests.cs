using Faultline.Checking.Verdicts;
using Faultline.Programs;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Tests.Programs;
using static Faultline.Workbench.Tests.Programs.ClusterFile;

namespace Faultline.Workbench.Tests.Searches;

/// <summary>Threads that switch between two system calls.</summary>
[Slow]
public sealed class ThreadScheduleTests : IDisposable
{
    private readonly ClusterFile _file = new();

    [Theory]
    [InlineData("lock-order")]
    [InlineData("check-then-act")]
    [InlineData("missed-wake-up")]
    public void A_search_finds_a_race_that_switches_at_calls_miss_and_its_run_repeats(string bug)
    {
        var settings = Settings(bug);

        var found = Assert.Single(Search(settings, 20).Findings);
        var again = Run(RunSetup.Create(found.Trial.Settings, found.Trial.Plan));

        Assert.Equal(found.Detail, Invariants(again).Detail);
        Assert.Equal(again.Report.TraceHash, Run(again.Setup).Report.TraceHash);
        Assert.Equal(Verdict.Held, Run(RunSetup.Create(again.Setup.Settings with { Schedule = ThreadSchedule.Calls }))
            .Report.Verdict);
    }

    [Fact]
    public void Correct_threads_hold() => Assert.Empty(Search(Settings("correct"), 20).Findings);

    [Fact]
    public void Some_seeds_of_a_node_with_several_processors_switch_at_more_places()
    {
        int[] Broken(RunSettings settings) => [.. Enumerable.Range(1, 5).Where(seed =>
            Run(RunSetup.Create(settings with { Seed = (ulong)seed })).Report.Verdict == Verdict.Broken)];

        Assert.Equal([3, 4], Broken(Settings("check-then-act")));
        Assert.Empty(Broken(Settings("check-then-act", processors: 1)));
    }

    public void Dispose() => _file.Dispose();

    private RunSettings Settings(string bug, int processors = 4) => _file.Settings($$"""
        nodes:
          command: echo up; {{_file.Compile("bench/blind/threads/races.c")}} {{bug}} && exec sleep 99
          ready: output up
          processors: {{processors}}
        clients: { command: sleep 14 }
        check: none
        faults: none
        for: 15s
        """);
}
