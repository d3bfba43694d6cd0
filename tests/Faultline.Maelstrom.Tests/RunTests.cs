using System.Globalization;
using Faultline.Checking.Verdicts;
using Faultline.Model.Nodes;
using Faultline.Programs;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Runs;

namespace Faultline.Maelstrom.Tests;

/// <summary>Whole runs of programs in Python.</summary>
public sealed class RunTests
{
    [Fact, Slow]
    public void The_same_seed_gives_the_same_run()
    {
        var first = Run("echo", "echo.py", nodes: 2, faults: "crash,partition");
        var second = Run("echo", "echo.py", nodes: 2, faults: "crash,partition");

        Assert.Equal(Verdict.Held, first.Verdict);
        Assert.Equal(first.TraceHash, second.TraceHash);
        Assert.NotEqual(first.TraceHash, Run("echo", "echo.py", nodes: 2, faults: "crash,partition", seed: 2).TraceHash);
    }

    [Theory, Slow]
    [InlineData("naive_broadcast.py", Verdict.Broken)]
    [InlineData("broadcast.py", Verdict.Held)]
    public void A_partition_takes_messages_that_nobody_repeats(string program, Verdict verdict)
    {
        var partition = new PartitionFault
        {
            Start = TimeSpan.FromSeconds(1),
            End = TimeSpan.FromSeconds(4),
            Side = [NodeId.Node(1)],
            Other = [NodeId.Node(2)],
        };

        Assert.Equal(verdict, Run("broadcast", program, nodes: 2, plan: new FaultPlan([partition])).Verdict);
    }

    [Theory, Slow]
    [InlineData("", false)]
    [InlineData("", true)]
    [InlineData("sync", false)]
    public void A_power_loss_takes_what_a_node_has_not_synced(string argument, bool atWrite)
    {
        var (start, end) = (TimeSpan.FromSeconds(3), TimeSpan.FromSeconds(4));
        var crash = new CrashFault { Start = start, End = end, Nodes = [NodeId.Node(1)] };
        var power = new PowerLossFault { Start = start, End = end, Nodes = crash.Nodes, AtWrite = atWrite, Keeps = Simulation.Disks.Survivors.Nothing };

        var (written, left) = (FoundAfter(crash), FoundAfter(power));

        Assert.InRange(written, 50, 500);
        Assert.Equal(argument == "sync", left == written);

        int FoundAfter(Fault fault)
        {
            var log = Complete("echo", "diary.py", 1, argument: argument, rate: 50, plan: new FaultPlan([fault])).Logs["n1"];
            var starts = log.Split('\n').Where(static line => line.Contains(" found ", StringComparison.Ordinal)).ToList();
            Assert.Equal(2, starts.Count);
            return int.Parse(starts[1].Split(' ')[^1], CultureInfo.InvariantCulture);
        }
    }

    [Theory, Slow]
    [InlineData("lin-kv", Verdict.Held)]
    [InlineData("seq-kv", Verdict.Broken)]
    public void Only_one_of_the_stores_is_linearizable(string store, Verdict verdict) =>
        Assert.Equal(verdict, Run("lin-kv", "proxy.py", nodes: 3, argument: store, rate: 50).Verdict);

    /// <summary>A node that never speaks to others is right alone. With a second one, every workload must find out.</summary>
    [Theory, Slow]
    [InlineData("unique-ids")]
    [InlineData("broadcast")]
    [InlineData("g-set")]
    [InlineData("g-counter")]
    [InlineData("pn-counter")]
    [InlineData("lin-kv")]
    [InlineData("kafka")]
    [InlineData("txn-list-append")]
    [InlineData("txn-rw-register")]
    public void Each_workload_finds_out_that_nodes_do_not_speak_to_each_other(string workload)
    {
        Assert.Equal(Verdict.Held, Run(workload, "alone.py", nodes: 1, rate: 20).Verdict);
        Assert.Equal(Verdict.Broken, Run(workload, "alone.py", nodes: 2, rate: 20).Verdict);
    }

    [Theory, Slow]
    [InlineData("txn-list-append", "leaves-out", "it has 1 operations, and the request had ")]
    [InlineData("txn-rw-register", "leaves-out", "it has 1 operations, and the request had ")]
    [InlineData("kafka", "loses-offsets", ", although this client has committed one")]
    public void What_the_original_lets_pass_is_found(string workload, string mistake, string sentence) =>
        Assert.Contains(
            sentence, ProtocolOf(Run(workload, "alone.py", nodes: 1, argument: mistake, rate: 50)).Detail, StringComparison.Ordinal);

    [Fact]
    public void Echo_finds_another_text() =>
        Assert.Contains(
            "came back as \"something else\"", ResultOf(Run("echo", "careless.py", nodes: 1, argument: "other-text"), "same-text").Detail,
            StringComparison.Ordinal);

    [Fact, Slow]
    public void A_record_at_the_end_of_a_log_must_show_up()
    {
        var result = ResultOf(Run("kafka", "alone.py", nodes: 1, argument: "hides-last", rate: 20), "log-offsets");

        Assert.Equal(Verdict.Broken, result.Verdict);
        Assert.EndsWith("and no poll ever returned it", result.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public void A_stack_trace_of_a_program_that_goes_on_is_mentioned()
    {
        var report = Run("echo", "careless.py", nodes: 1, argument: "stack-trace");

        Assert.Equal(Verdict.Held, report.Verdict);
        Assert.EndsWith("n1 wrote a stack trace to its standard error: KeyError: 'key'",
            ProtocolOf(report).Detail, StringComparison.Ordinal);
    }

    [Fact]
    public void Of_two_fields_with_one_name_the_last_counts() =>
        Assert.Equal(Verdict.Held, Run("echo", "careless.py", nodes: 1, argument: "field-twice").Verdict);

    [Fact]
    public void Silence_is_no_answer()
    {
        var report = Run("echo", "careless.py", nodes: 1, argument: "silence");

        Assert.Equal(Verdict.Broken, ResultOf(report, "answers").Verdict);
    }

    [Fact, Slow]
    public void Programs_can_run_in_real_time()
    {
        var report = Run("echo", "echo.py", nodes: 2, rate: 20, time: MaelstromSystem.RealTime);

        Assert.Equal((Verdict.Held, true, ""), (report.Verdict, report.IsReal, report.TraceHash));
        Assert.True(report.WallTime >= report.VirtualTime);
    }

    [Theory, Slow]
    [InlineData("text", "n1 wrote a line that is no JSON: write logs to the standard error: I have got a message")]
    [InlineData("list", "n1 wrote a line that is no JSON object: [1]")]
    [InlineData("no-receiver", "n1 wrote a message without a field \"dest\": {")]
    [InlineData("no-body", "n1 wrote a message whose \"body\" is no object: {")]
    [InlineData("other-sender", "n1 sent a message from \"n7\", and there is no such node or client: {")]
    [InlineData("half-a-character", "n1 wrote a text with half of a character: escapes from \\ud800 to \\udfff come in pairs: {")]
    [InlineData("nobody", "n1 sent a message to \"n99\", and there is no such node or client: {")]
    [InlineData("no-reply", "n1 answered c1, and the answer needs a field \"in_reply_to\" with the \"msg_id\" of the request: {")]
    [InlineData("no-field", "n1 answered c1, and the answer is wrong: it has no field \"echo\": {")]
    [InlineData("other-type", "n1 answered c1, and the answer is wrong: its field \"type\" must be \"echo_ok\": {")]
    [InlineData("other-request", "n1 answered c1, and the answer replies to nobody: no request had the \"msg_id\" 77: {")]
    [InlineData("never-a-newline", "n1 has not answered \"init\": write a newline after each message: {")]
    [InlineData("no-init", "n1 has not answered \"init\": answer it, and flush the standard output after each message")]
    [InlineData("exit", "n1 ended with exit code 1: ValueError: I give up")]
    [InlineData("no-newline", "n1 wrote a last line without its end: write a newline after each message: {")]
    public void A_mistake_is_reported_in_a_sentence(string mistake, string sentence)
    {
        var report = Run("echo", "careless.py", nodes: 1, argument: mistake, seconds: 11);

        var protocol = ProtocolOf(report);
        Assert.Equal(Verdict.Broken, protocol.Verdict);
        Assert.Contains(sentence, protocol.Detail, StringComparison.Ordinal);
    }

    private static CheckResult ProtocolOf(RunReport report) => ResultOf(report, "protocol");

    private static CheckResult ResultOf(RunReport report, string name) => report.Promises.First(promise => promise.Name == name).Result;

    private static RunReport Run(
        string workload, string program, int nodes, string faults = "none", ulong seed = 1, string argument = "", decimal rate = 5,
        FaultPlan? plan = null, string time = MaelstromSystem.VirtualTime, int seconds = 7) =>
        Complete(workload, program, nodes, faults, seed, argument, rate, plan, time, seconds).Report;

    private static CompletedRun Complete(
        string workload, string program, int nodes, string faults = "none", ulong seed = 1, string argument = "",
        decimal rate = 5, FaultPlan? plan = null, string time = MaelstromSystem.VirtualTime, int seconds = 7)
    {
        var isInRealTime = time == MaelstromSystem.RealTime;
        Assert.SkipWhen(!isInRealTime && MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
        Assert.SkipUnless(
            Environment.GetEnvironmentVariable("PATH")!.Split(':').Any(static folder => File.Exists(Path.Combine(folder, "python3"))),
            "python3 is not installed");
        var system = new MaelstromSystem();
        var path = Path.Combine(AppContext.BaseDirectory, "nodes", "python", program);
        var settings = RunSetup.DefaultsOf(system) with
        {
            Seed = seed,
            Nodes = nodes,
            Clients = nodes,
            Rate = rate,
            Duration = isInRealTime ? TimeSpan.FromSeconds(1) : TimeSpan.FromSeconds(seconds) + MaelstromSystem.SettlingOf(workload),
            Faults = faults,
            Options = new SortedDictionary<string, string>(StringComparer.Ordinal)
            {
                ["workload"] = workload,
                ["time"] = time,
                ["program"] = CommandWords.Join(["python3", path, argument]),
            },
        };
        return Runner.Run(RunSetup.Create(system, settings, plan), new RunOptions());
    }
}
