using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;
using Faultline.Systems.Snapshots;
using Faultline.Workbench.Runs;

namespace Faultline.Systems.Tests.Snapshots;

public sealed class SnapshotTests
{
    [Theory, Slow]
    [InlineData("on", "none", Verdict.Held, Explicit = true)]
    [InlineData("on", "crash,loss,partition", Verdict.Held)]
    [InlineData("off", "none", Verdict.Broken)]
    public void Commit_wait_keeps_reads_of_several_keys_linearizable(string wait, string faults, Verdict expected)
    {
        var settings = RunSetup.DefaultsOf("kv-paxos") with
        {
            Duration = TimeSpan.FromSeconds(30),
            Faults = faults,
            Options = new Dictionary<string, string> { ["timestamps"] = "interval", ["commit-wait"] = wait, ["keys"] = "4" },
        };

        var report = Runner.Run(RunSetup.Create(settings), new RunOptions { Cancellation = TestContext.Current.CancellationToken }).Report;

        var linearizable = report.Promises.Single(static promise => promise.Name == "linearizable").Result;
        Assert.True(linearizable.Verdict == expected, linearizable.Detail);
        Assert.True(report.ServiceLevels.Ok > 1000);
    }

    [Fact]
    public void A_read_sees_all_keys_as_of_its_time_also_after_a_snapshot_of_the_store()
    {
        var machine = new SnapshotMachine();
        Write("a", "1", 10);
        Write("b", "2", 20);
        Write("a", "3", 30);
        Write("a", "late", 5);

        Assert.Equal([null, null], Read(4));
        Assert.Equal(["1", null], Read(10));
        Assert.Equal(["1", "2"], Read(29));
        var copy = new SnapshotMachine();
        copy.Load(machine.Save());
        machine = copy;
        Assert.Equal(["3", "2"], Read(30));
        Assert.Equal(["late", null], Read(9));

        void Write(string key, string value, long time) =>
            machine.Execute(new Timestamp(time, 1).On(new Transaction([new TransactionStep(StepKind.Write, key, value)])));

        IEnumerable<string?> Read(long time)
        {
            var asked = new Transaction([new TransactionStep(StepKind.Read, "a"), new TransactionStep(StepKind.Read, "b")]);
            return ((TransactionResult)machine.Execute(new Timestamp(time, 1).On(asked))).Steps.Select(static step => step.Value);
        }
    }

    [Fact]
    public void Single_keys_are_read_written_and_deleted_as_of_a_time()
    {
        var machine = new SnapshotMachine();

        Assert.Equal(KvResult.Done, Ask(new KvPut("a", "1"), 10));
        Assert.Equal(KvResult.Done, Ask(new KvDelete("a"), 20));

        Assert.Equal(
            [null, "1", null], ((long[])[9, 19, 20]).Select(time => Assert.IsType<KvResult>(Ask(new KvGet("a"), time)).Value));
        Assert.Null(KeyTransactions.From(new KvCas("a", "1", "2")));

        OperationResult Ask(KvOperation operation, long time) =>
            KeyTransactions.ResultOf(operation, machine.Execute(new Timestamp(time, 1).On(KeyTransactions.From(operation)!)));
    }
}
