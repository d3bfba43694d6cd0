using Faultline.Workbench.Runs;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Tests.Programs;

/// <summary>A step of a script that has a seed does what it did when the client drew it.</summary>
[Slow]
public sealed class StepSeedTests : IDisposable
{
    private readonly ClusterFile _file = new();

    public StepSeedTests() => _file.Write("client.py", """
        import random
        from operations import operate, turns
        for kind, number in turns(["add"], 0.5, until=3):
            operate("add", number, lambda: print("does", number, random.random()), step=kind)
        """);

    [Fact]
    public void A_step_keeps_its_details_without_the_others_and_with_another_seed()
    {
        var drawn = Run("random", seed: 1);
        var step = ClientScript.Format([drawn.Invocations[2]]);

        var (seeded, plain) = (Run(step, seed: 2), Run(step[..step.LastIndexOf(' ')], seed: 2));

        Assert.Matches(@"^[\d.]+s c1 add \d+$", step);
        Assert.Equal(Deeds(drawn)[2], Assert.Single(Deeds(seeded)));
        Assert.NotEqual(Deeds(drawn)[2], Assert.Single(Deeds(plain)));
    }

    [Fact]
    public void Steps_never_share_a_number() => Assert.Equal(
        3,
        Deeds(Run("1s c1 add 1000000, 1s c1 add 1000000, 2s c1 add", seed: 1))
            .DistinctBy(static line => line.Split(' ')[1]).Count());

    [Fact]
    public void A_seed_is_a_whole_number() => Assert.EndsWith(
        "an operation and perhaps a whole number as its seed, such as \"5s c1 add, 7s c1 add\"",
        Assert.Throws<BadInputException>(() => Run("1s c1 add x", seed: 1)).Message, StringComparison.Ordinal);

    public void Dispose() => _file.Dispose();

    private static string[] Deeds(CompletedRun run) =>
        Array.FindAll(ClusterFile.Lines(run, "c1"), static line => line.StartsWith("does ", StringComparison.Ordinal));

    private CompletedRun Run(string script, ulong seed) => _file.Run($$"""
        nodes: { {{ClusterFile.Idle}} }
        clients:
          command: python3 client.py
          environment: { SCRIPT: "{script}", PYTHONPATH: {{AppContext.BaseDirectory}}systems }
        options:
          script: { type: script, default: random, values: [add], summary: The steps }
        check: none
        faults: none
        """, run => (run with { Seed = seed }).WithOption("script", script));
}
