using Faultline.Checking.Verdicts;
using Faultline.Workbench.Files;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Tests.Released;

/// <summary>Runs that version 0.1.0 recorded can be repeated.</summary>
public sealed class ReleasedRunsTests
{
    [Theory]
    [InlineData("kv-paxos", Verdict.Held)]
    [InlineData("kv-async", Verdict.Broken)]
    [InlineData("kv-async-shrunk", Verdict.Broken)]
    public void A_released_run_has_the_same_verdict(string name, Verdict verdict)
    {
        var file = Read(name);

        Assert.False(file.IsOfThisBuild);
        Assert.Equal(verdict, Runner.Run(file.Setup(), new RunOptions()).Report.Verdict);
    }

    [Theory]
    [InlineData("kv-pbft")]
    [InlineData("bitcoin")]
    public void A_released_run_opens(string name) => Assert.Equal(name, Read(name).Setup().System.Name);

    private static RunFile Read(string name) =>
        RunFile.Read(Path.Combine(Checkout.Root, "tests/Faultline.Workbench.Tests/Released", name + ".json"));
}
