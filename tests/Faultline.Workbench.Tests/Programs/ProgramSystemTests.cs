using System.Text;
using Faultline.Checking.Verdicts;
using Faultline.Workbench.Files;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Searches;
using Faultline.Workbench.Shrinking;
using Faultline.Workbench.Traces;

namespace Faultline.Workbench.Tests.Programs;

/// <summary>Files that name programs instead of a system, and their runs.</summary>
public sealed class ProgramSystemTests : IDisposable
{
    private readonly ProgramStore _store = new();

    [Fact, Slow]
    public void A_history_that_clients_print_is_checked()
    {
        var held = _store.Run("");
        var broken = _store.Run(" old");

        Assert.Equal(Verdict.Held, held.Report.Verdict);
        Assert.Equal(20, held.Report.History.Entries.Count);
        Assert.Equal(held.Report.TraceHash, _store.Run("").Report.TraceHash);
        var linearizable = broken.Report.Promises.Single(static promise => promise.Name == "linearizable");
        Assert.Equal(Verdict.Broken, linearizable.Result.Verdict);
        Assert.NotEmpty(linearizable.Result.Evidence);

        // The report shows what the programs sent each other.
        var trace = TraceRecorder.Explain(broken, new RunOptions { Cancellation = TestContext.Current.CancellationToken }).Report.Trace!;
        Assert.Contains(trace.Items, static item => item is { IsMessage: true, Name: "c1-0" });
    }

    [Fact, Slow]
    public void A_search_runs_programs()
    {
        ProgramStore.SkipWhereImpossible();
        var scenario = _store.Write(" old", "python3 client.py {name}-");
        var report = BugSearch.Run(SystemRegistry.Find(scenario.Settings.System), scenario.Settings, new SearchOptions
        {
            Runs = 2,
            Threads = 1,
            Cancellation = TestContext.Current.CancellationToken,
        });

        Assert.Equal("linearizable", Assert.Single(report.Findings).Guarantee);
    }

    [Fact, Slow]
    public void Clients_that_choose_their_operations_become_fewer_and_the_result_says_what_is_left()
    {
        var shrunk = Shrinker.Shrink(_store.Run(" old"), new ShrinkOptions { Tries = 4, Cancellation = TestContext.Current.CancellationToken });

        Assert.True(shrunk.After.VirtualTime < shrunk.Before.VirtualTime);
        Assert.Equal((20, 2, 1), (shrunk.Before.Operations, shrunk.Before.Clients, shrunk.After.Clients));
        Assert.EndsWith("operations that the clients choose: shrink can remove them if the clients take a script", shrunk.Kept, StringComparison.Ordinal);
        Assert.Equal(Verdict.Broken, shrunk.Run.Report.Verdict);
    }

    [Fact, Slow]
    public void Clients_that_take_a_script_keep_only_the_operations_that_the_failure_needs()
    {
        var run = _store.Run(" old", "python3 client.py {name}- {script}");

        var shrunk = Shrinker.Shrink(run, new ShrinkOptions { Tries = 12, TimeLimit = TimeSpan.MaxValue, Cancellation = TestContext.Current.CancellationToken });

        Assert.Equal(20, shrunk.Before.Operations);
        Assert.InRange(shrunk.After.Operations, 2, 3);
        Assert.Null(shrunk.Kept);
        Assert.Equal(Verdict.Broken, shrunk.Run.Report.Verdict);
        var repeated = Runner.Run(RunFile.Parse(RunFile.From(shrunk.Run).ToJson(), "run.json").Setup(), new RunOptions { Cancellation = TestContext.Current.CancellationToken });
        Assert.Equal(shrunk.Run.Report.TraceHash, repeated.Report.TraceHash);
    }

    [Fact]
    public void A_run_that_is_too_short_for_its_nodes_to_start_is_another_failure()
    {
        var path = Path.Combine(_store.Folder, "late.yaml");
        File.WriteAllText(path, "nodes:\n  command: sleep 5\nclients:\n  command: 'false'\ncheck: none\nfaults: none\nfor: 9s\n");
        ProgramStore.SkipWhereImpossible();
        var run = Runner.Run(RunSetup.Create(Scenario.Read(path).Settings), new RunOptions { Cancellation = TestContext.Current.CancellationToken });

        var shrunk = Shrinker.Shrink(run, new ShrinkOptions { Tries = 4, Cancellation = TestContext.Current.CancellationToken });

        Assert.Contains("with exit code 1", shrunk.Run.Report.Promises.Single(static promise => promise.Name == "invariants").Result.Detail, StringComparison.Ordinal);
    }

    /// <summary>The page on programs promises both. Which seed finds the mistake depends on the Python that is installed.</summary>
    [Theory, Slow]
    [InlineData("return own_copy()[2]", Verdict.Broken)]
    [InlineData("return share(share(own_copy()))[2]", Verdict.Held)]
    public void Ordinary_seeds_find_the_mistake_in_the_sample_and_its_repair_holds(string read, Verdict expected)
    {
        ProgramStore.SkipWhereImpossible();
        foreach (var file in Checkout.Files("samples/AnyProgram", ".py", ".yaml"))
        {
            File.WriteAllText(
                Path.Combine(_store.Folder, Path.GetFileName(file)), File.ReadAllText(file).Replace("return own_copy()[2]", read, StringComparison.Ordinal));
        }

        var scenario = Scenario.Read(Path.Combine(_store.Folder, "store.yaml"));
        var verdicts = Enumerable.Range(1, expected == Verdict.Broken ? 20 : 3).Select(seed => Runner.Run(
            RunSetup.Create(scenario.Settings with { Seed = (ulong)seed }),
            new RunOptions { Cancellation = TestContext.Current.CancellationToken }).Report.Verdict);

        Assert.Equal(expected, verdicts.FirstOrDefault(static verdict => verdict != Verdict.Held));
    }

    [Theory, Slow]
    [InlineData("yes", "has printed more than 5,000,000 lines or 500 MB")]
    [InlineData("""{"type": "invoke", "f": "read", "f": "write"}""", "prints an operation that cannot be read")]
    [InlineData("""{"type": "invoke", "f": "write", "value": "\ud800"}""", "prints an operation that cannot be read")]
    [InlineData("""{"type": null, "f": "write"}""", "prints an operation that cannot be read")]
    public void Output_that_is_too_much_or_unreadable_is_refused(string line, string sentence)
    {
        var command = line == "yes" ? line : $"python3 -c 'print(bytes.fromhex(\"{Convert.ToHexString(Encoding.UTF8.GetBytes(line))}\").decode())'";

        Assert.Contains(sentence, Assert.Throws<BadInputException>(() => _store.Run("", command)).Message, StringComparison.Ordinal);
    }

    [Fact, Slow]
    public void An_operation_past_the_limit_is_refused_and_not_taken_for_a_log()
    {
        const string Command =
            """python3 -c 'import json; print(json.dumps(dict(type="invoke", f="write", value="x" * 10**7)))'""";

        var error = Assert.Throws<BadInputException>(() => _store.Run("", Command));

        Assert.Contains("it is longer than 4.2 MB", error.Message, StringComparison.Ordinal);
    }

    [Fact, Slow]
    public void A_line_of_a_log_may_have_a_field_twice() => Assert.Equal(
        Verdict.Held,
        _store.Run("", """python3 -c 'print("{\"level\":1,\"level\":2}")'""").Report.Promises.Single(static promise => promise.Name == "invariants").Result.Verdict);

    [Fact, Slow]
    public void A_client_that_fails_is_a_finding_with_its_last_words()
    {
        var run = _store.Run("", "python3 -c 'import sys; sys.exit(\"the sum is wrong\")'");

        var finding = run.Report.Promises.Single(static promise => promise.Name == "invariants").Result;
        Assert.Equal(Verdict.Broken, finding.Verdict);
        Assert.Matches("^the program of c[12] ended", finding.Detail);
        Assert.Contains("the sum is wrong", finding.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public void A_read_of_a_set_that_the_run_cuts_short_is_named_with_the_remedy()
    {
        File.WriteAllText(Path.Combine(_store.Folder, "client.sh"), """
            for type in invoke ok; do echo '{"type": "'$type'", "f": "add", "value": 1}'; done
            echo '{"type": "invoke", "f": "read"}'
            sleep 100
            """);
        var path = Path.Combine(_store.Folder, "set.yaml");
        File.WriteAllText(path, "nodes:\n  command: 'true'\nclients:\n  command: sh client.sh\ncheck: set-elements\nfaults: none\nallow: endless-clients");
        ProgramStore.SkipWhereImpossible();

        var result = Runner.Run(RunSetup.Create(Scenario.Read(path).Settings), new RunOptions()).Report.Promises[0].Result;

        Assert.Equal(Verdict.Undecided, result.Verdict);
        Assert.Matches("the last read, which c1 began at .*, has not ended. If the run ends too early", result.Detail);
    }

    [Fact]
    public void A_host_that_crashes_as_it_starts_runs_its_program_once()
    {
        var path = Path.Combine(_store.Folder, "early.yaml");
        File.WriteAllText(path, """
            nodes: { command: echo started }
            clients: { command: sleep 2 }
            check: none
            faults: [{ kind: power-loss, start: 0s, end: 1s, nodes: [n1] }]
            """);
        ProgramStore.SkipWhereImpossible();
        var scenario = Scenario.Read(path);

        var run = Runner.Run(RunSetup.Create(scenario.Settings, scenario.Plan), new RunOptions());

        Assert.Matches(@"^1\.[0-9]+ started\n$", run.Logs["n1"]);
    }

    [Fact]
    public void Clients_that_wait_in_vain_are_a_mistake_in_the_set_up() => Assert.Contains(
        "store did not get ready",
        Assert.Throws<BadInputException>(() => _store.Run("", "true", ready: "port 81")).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("none")]
    [InlineData("linearizable")]
    public void A_cluster_that_faults_keep_from_forming_decides_nothing(string check)
    {
        var path = Path.Combine(_store.Folder, "late.yaml");
        File.WriteAllText(path, $$"""
            nodes:
              command: sh -c 'test -f begun || { touch begun; sleep 5; echo up; }; echo cannot go on; sleep 100'
              ready: output up
            clients:
              command: "true"
            check: {{check}}
            faults: [{ kind: crash, start: 2s, end: 3s, nodes: [n1] }]
            for: 20s
            """);
        ProgramStore.SkipWhereImpossible();
        var scenario = Scenario.Read(path);

        var report = Runner.Run(RunSetup.Create(scenario.Settings, scenario.Plan), new RunOptions()).Report;

        Assert.All(report.Promises, static promise => Assert.Equal(Verdict.Undecided, promise.Result.Verdict));
        Assert.Matches(
            "n1 did not get ready under faults.*The log of n1 has: cannot go on", report.Promises[^1].Result.Detail);
    }

    [Theory]
    [InlineData("nodes:\n  command: a\n", "needs the key `clients`")]
    [InlineData("nodes:\n  comand: a\nclients:\n  command: b\n", "line 2, column 3: \"comand\" has no meaning")]
    [InlineData("nodes:\n  count: 3\nclients:\n  command: b\n", "line 2, column 3: the key `command` is missing")]
    [InlineData("nodes:\n  command: a 'b\nclients:\n  command: b\n", "line 2, column 12: the command has an opening '")]
    [InlineData("nodes:\n  command: a {nmae}\nclients:\n  command: b\n",
        "there is no {nmae}: write {name}, {number}, {address}, ")]
    [InlineData("nodes:\n  command: [a, '{nmae}']\nclients:\n  command: b\n", "there is no {nmae}")]
    [InlineData("nodes:\n  command: a\n  ready: 80\nclients:\n  command: b\n", "line 3, column 10: ready cannot be \"80\"")]
    [InlineData("nodes:\n  command: a\n  count: many\nclients:\n  command: b\n", "count cannot be \"many\"")]
    [InlineData("nodes:\n  command: a\nclients:\n  command: b\ncheck: perfect\n", "line 5, column 8: check cannot be \"perfect\"")]
    [InlineData("nodes:\n  command: a\nclients:\n  command: b\nrate: 7\n", "\"rate\" has no meaning")]
    public void A_wrong_file_is_refused_with_the_line_and_the_remedy(string text, string reason)
    {
        var error = Assert.Throws<BadInputException>(() => Scenario.Parse(text, "counter.yaml"));

        Assert.Contains(reason, error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("flood", "flood cannot be injected into programs")]
    [InlineData("equivocate", "equivocate cannot be injected into programs")]
    public void Faults_that_cannot_strike_programs_are_refused(string faults, string reason)
    {
        ProgramStore.SkipWhereImpossible();
        var scenario = _store.Write("", "true");

        var error = Assert.Throws<BadInputException>(() => RunSetup.Create(scenario.Settings with { Faults = faults }));

        Assert.Contains(reason, error.Message, StringComparison.Ordinal);
    }

    public void Dispose() => _store.Dispose();
}
