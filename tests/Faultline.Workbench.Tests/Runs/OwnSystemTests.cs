using Faultline.Checking.Linearizability.Models;
using Faultline.Checking.Verdicts;
using Faultline.Model.Histories;
using Faultline.Model.Systems;
using Faultline.Workbench.Checks;
using Faultline.Workbench.Files;
using Faultline.Workbench.Replays;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Shrinking;

namespace Faultline.Workbench.Tests.Runs;

/// <summary>A system of another assembly with its own operations and guarantees: the one that the template creates.</summary>
public sealed class OwnSystemTests : IDisposable
{
    private static readonly Company_System1 Office = new();

    private static readonly RunSettings Broken = RunSetup.DefaultsOf(Office) with
    {
        Duration = TimeSpan.FromMinutes(1),
        Options = new SortedDictionary<string, string> { ["mistake"] = "answer-early" },
    };

    private readonly RunFolder _folder = new(Directory.CreateTempSubdirectory("faultline-").FullName);

    public void Dispose() => Directory.Delete(_folder.Path, recursive: true);

    [Fact]
    public void Its_run_file_replays()
    {
        SystemRegistry.Add(Office);
        var run = Runner.Run(RunSetup.Create(Office, Broken), new RunOptions { KeepFingerprints = true });
        _folder.Write(run);

        var replay = Replay.Run(Path.Combine(_folder.Path, RunFolder.RunName), new RunOptions());

        Assert.True(replay.IsSame);
        using var history = File.OpenText(Path.Combine(_folder.Path, "history.jsonl"));
        Assert.Equal(run.Report.History.Entries.Select(static entry => entry.Result), HistoryJson.Read(history).Entries.Select(static e => e.Result));
    }

    [Fact, Slow]
    public void Its_failure_is_made_small_and_still_replays()
    {
        SystemRegistry.Add(Office);
        var run = Enumerable.Range(1, 50).Select(seed => Runner.Run(RunSetup.Create(Office, Broken with { Seed = (ulong)seed }), new RunOptions()))
            .First(static run => run.Report.Verdict == Verdict.Broken);

        var shrunk = Shrinker.Shrink(run, new ShrinkOptions { Tries = 500 });
        _folder.Write(shrunk.Run);

        Assert.True(shrunk.After.Operations < 10);
        Assert.True(Replay.Run(Path.Combine(_folder.Path, RunFolder.RunName), new RunOptions()).IsSame);
    }

    [Fact]
    public void Its_guarantees_are_known_where_a_recorded_history_is_checked()
    {
        SystemRegistry.Add(Office);
        SystemRegistry.Add(new Named("without guarantees"));
        var runs = Enumerable.Range(1, 50).Select(seed => Runner.Run(RunSetup.Create(Office, Broken with { Seed = (ulong)seed }), new RunOptions()));
        foreach (var verdict in (Verdict[])[Verdict.Held, Verdict.Broken])
        {
            _folder.Write(runs.First(run => run.Report.Verdict == verdict));

            var check = FileCheck.Run(
                new CheckRequest(Path.Combine(_folder.Path, "history.jsonl")), TestContext.Current.CancellationToken);

            Assert.Equal((Office.Name, "unique", verdict), (check.Model, check.Consistency, check.Result.Verdict));
        }
    }

    [Fact]
    public void What_a_check_has_found_is_told_though_somebody_stops_it()
    {
        using var stop = new CancellationTokenSource();
        SystemRegistry.Add(Office);
        SystemRegistry.Add(new Named("stopped", CheckedPromise.Create("never", "nothing ever happens", history =>
        {
            stop.Cancel();
            return new CheckResult(Verdict.Broken, "something happened", history.Entries[0]);
        })));
        _folder.Write(Runner.Run(RunSetup.Create(Office, Broken), new RunOptions()));

        var check = FileCheck.Run(new CheckRequest(Path.Combine(_folder.Path, "history.jsonl")) { Model = "stopped" }, stop.Token);

        // Other tests detect the model of a history automatically.
        SystemRegistry.Add(new Named("stopped"));
        Assert.Equal(Verdict.Broken, check.Result.Verdict);
        Assert.StartsWith("something happened; the check was stopped before it was finished", check.Result.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public void Only_a_build_with_the_same_system_replays_a_run() =>
        Assert.NotEqual(BuildIdentity.Current, BuildIdentity.Of(Office));

    [Fact]
    public void No_two_systems_have_the_same_name()
    {
        SystemRegistry.Add(new Named("own"));
        SystemRegistry.Add(new Named("own"));

        Assert.Single(SystemRegistry.Own, static system => system.Name == "own");
        Assert.Contains("both called \"kv-paxos\"", Assert.Throws<ArgumentException>(static () => SystemRegistry.Add(new Named("kv-paxos"))).Message);
    }

    [Fact]
    public void A_guarantee_that_nothing_checks_is_refused()
    {
        var system = new Named("hopeful", new Promise("quick", "it is quick"));

        var error = Assert.Throws<BadInputException>(() => RunSetup.Create(system, RunSetup.DefaultsOf(system)));

        Assert.Equal("nothing checks the guarantee quick: make it a CheckedPromise, which brings its check along", error.Message);
    }

    [Fact]
    public void Own_operations_need_a_model_of_their_own()
    {
        Assert.Equal(Verdict.Undecided, VerdictOf(Promise.Linearizable));
        Assert.Throws<ArgumentException>(static () => VerdictOf(CheckedPromise.LinearizableAs(new CounterModel())));

        static Verdict VerdictOf(Promise promise)
        {
            var system = new Named("modelled", promise);
            var settings = RunSetup.DefaultsOf(system) with { Duration = TimeSpan.FromSeconds(5), Faults = "none" };
            return Runner.Run(RunSetup.Create(system, settings), new RunOptions()).Report.Promises[0].Result.Verdict;
        }
    }

    /// <summary>The same system under another name and with other guarantees.</summary>
    private sealed class Named(string name, params IReadOnlyList<Promise> promises) : SystemDefinition
    {
        public override string Name => name;

        public override string Summary => "";

        public override string Source => "";

        public override Model.Messages.MessageCodec Codec => Office.Codec;

        public override IReadOnlyList<SystemOption> Options => Office.Options;

        public override IReadOnlyList<Promise> Promises(Cluster cluster) => promises;

        public override Model.Nodes.Node CreateNode(Cluster cluster, Model.Nodes.NodeId self) => Office.CreateNode(cluster, self);

        public override Model.Nodes.Node CreateClient(Cluster cluster, Model.Nodes.NodeId self) => Office.CreateClient(cluster, self);

        public override Workload CreateWorkload(Cluster cluster) => Office.CreateWorkload(cluster);
    }
}
