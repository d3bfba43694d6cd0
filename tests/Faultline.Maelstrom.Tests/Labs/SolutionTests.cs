using Faultline.Maelstrom.Labs;
using Faultline.Workbench.Labs;

namespace Faultline.Maelstrom.Tests.Labs;

/// <summary>Correct solutions pass every stage, and starters fail as their first line asks.</summary>
[Slow]
public sealed class SolutionTests
{
    private static readonly Dictionary<string, (int Stage, string? Rule)> StarterFailures = new()
    {
        ["checkpoint"] = (2, "linearizable"),
        ["chat"] = (2, "once"),
        ["paxos"] = (2, "one-value"),
        ["chain"] = (2, "most-work"),
        ["ids"] = (1, "unique"),
        ["available"] = (2, "converges"),
    };

    public static MatrixTheoryData<string, string> Starters { get; } = new(Lab.Names, ["python", "javascript", "go"]);

    public static TheoryData<string> LabNames { get; } = [.. Lab.Names];

    [Theory]
    [InlineData("checkpoint.py")]
    [InlineData("chat.py")]
    [InlineData("chat.gossip.js")]
    [InlineData("paxos.py")]
    [InlineData("paxos.leases.py")]
    [InlineData("chain.py")]
    [InlineData("ids.py")]
    [InlineData("available.py")]
    [InlineData("available.siblings.py")]
    public async Task A_solution_passes(string solution)
    {
        using var student = Student.With(solution);

        var (stage, failure) = await student.GradeAsync(.., Seeds.First);

        Assert.True(failure is null, $"stage {stage}: {failure?.Reason}");
    }

    [Theory(Explicit = true)]
    [InlineData("checkpoint.sqlite.py")]
    [InlineData("checkpoint.batches.cs.txt")]
    [InlineData("checkpoint.generations.py")]
    [InlineData("checkpoint.pairs.py")]
    [InlineData("chat.graph.py")]
    [InlineData("chat.pull.py")]
    [InlineData("chain.inventory.py")]
    [InlineData("chain.streams.py")]
    [InlineData("paxos.registers.py")]
    [InlineData("paxos.slots.py")]
    [InlineData("paxos.raft.py")]
    [InlineData("ids.microseconds.go")]
    public Task Another_design_passes(string solution) => A_solution_passes(solution);

    [Theory, MemberData(nameof(Starters))]
    [InlineData("chat", "csharp")]
    public async Task A_starter_runs_and_breaks_a_rule(string lab, string language)
    {
        using var student = new Student(lab, language);

        var (stage, failure) = await student.GradeAsync(..);

        Assert.True(StarterFailures[lab] == (stage, (failure as BrokenRule)?.Rule.Name), $"{stage}: {failure?.Reason}");
    }

    [Theory(Explicit = true), MemberData(nameof(LabNames))]
    public Task Each_starter_in_csharp_does(string lab) => A_starter_runs_and_breaks_a_rule(lab, "csharp");

    [Fact]
    public async Task Data_that_a_power_loss_takes_leaves_its_room_on_the_small_disk()
    {
        using var student = new Student("checkpoint", "python");
        student.Replace("node.run()", "open('scratch', 'w').write('x' * 25_000)\nnode.run()");
        var run = new Schedule(student.Lab.Scripts[0].Workload, nodes: 1, seed: 1, "restarts");
        for (var restart = 0; restart < 5; restart++)
        {
            run.Wait(500);
            run.Stop(run.Nodes, Outage.PowerLoss, 100);
        }

        run.LimitDisksSoFar(60_000);
        var tried = LabCase.From(run);

        Assert.Null((await student.BuildAsync()).Run(tried, TestContext.Current.CancellationToken)?.Reason);
    }

    [Fact]
    public async Task A_lost_write_shrinks_to_what_causes_and_shows_it()
    {
        using var student = new Student("checkpoint", "python");
        var (_, failure) = await student.GradeAsync(1..2);
        var runner = await student.BuildAsync();

        var smallest = new LabShrinker(runner, (BrokenRule)failure!, TestContext.Current.CancellationToken).Shrink();

        var story = string.Join('|', LabStory.Tell(smallest).Select(static step => step.Sentence));
        Assert.Matches(
            @"^(n1: write . = v\d+ -> ok\|){1,2}n1 crashes.\|n1 starts again.\|n1: read . -> no value$", story);
    }

    [Theory]
    [InlineData("while True: pass", "does it hang")]
    [InlineData("input()", "no answer within 1 s")]
    [InlineData("while True: print('debug')", "floods its output")]
    [InlineData("while True: node.send('n1', {'type': 'more', 'text': 'x' * 10_000})", "flood the network")]
    [InlineData("1 / 0", "ZeroDivisionError")]
    [InlineData("node.send('lin-kv', {'type': 'read', 'key': 1})", "there is no such node")]
    public async Task A_node_that_misbehaves_is_told_how(string statement, string reason)
    {
        using var student = new Student("checkpoint", "python");
        student.Replace("""node.reply(request, {"type": "write_ok"})""", statement);

        var (_, failure) = await student.GradeAsync(..1);

        Assert.Contains(reason, failure?.Reason, StringComparison.Ordinal);
    }
}
