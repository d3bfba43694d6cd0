using Faultline.Checking.Verdicts;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;

namespace Faultline.Workbench.Tests.Scenarios;

public sealed class ScenarioWriterTests
{
    /// <summary>Faults of every kind, and every setting that differs from its default.</summary>
    [Theory, Slow]
    [InlineData("{system: kv-paxos, for: 60s, seed: 7, faults: all, latency: exponential(2ms), queue: 100 messages, bandwidth: 10Mbit/s, frameChecksum: off}")]
    [InlineData("{system: kv-pbft, for: 60s, faults: 'all,byzantine', options: {}, rate: 0.5, clients: 3}")]
    [InlineData("{system: kv-async, for: 60s, topology: ring, faults: network, links: [{from: n1, to: n2, latency: 40ms, oneWay: true}]}")]
    public void What_it_writes_is_the_same_run_again(string text)
    {
        var scenario = Scenario.Parse(text, "test");
        var setup = RunSetup.Create(RunSetup.WithFixedMembers(scenario.Settings), scenario.Plan);

        var read = Scenario.Parse(ScenarioWriter.Write(setup, Verdict.Broken, "a: \"summary\""), "written");

        var again = RunSetup.Create(read.Settings, read.Plan);
        Assert.Equal(("broken", "a: \"summary\""), (read.Expect, read.Summary));
        Assert.NotEmpty(setup.Plan.Faults);
        Assert.Equal(ScenarioWriter.ToJson(setup).ToJsonString(), ScenarioWriter.ToJson(again).ToJsonString());
        Assert.Equal(Hash(setup), Hash(again));

        static string Hash(RunSetup run) => Runner.Run(run, new RunOptions()).Report.TraceHash;
    }
}
