using Faultline.Systems.Tests.Sweeps;

namespace Faultline.Internet.Tests.SharedPage;

/// <summary>The page in the simulator. Its traps are scenarios.</summary>
public sealed class RunTests
{
    [Theory, Slow]
    [InlineData("text")]
    [InlineData("list")]
    [InlineData("counter")]
    public void It_keeps_its_promises_under_all_faults(string content) => Sweep.Holds(Sweep.Of("shared-page", ("content", content)), 3);

    [Theory, Slow]
    [InlineData("text")]
    [InlineData("list")]
    [InlineData("counter")]
    public void It_keeps_its_promises_with_200_seeds(string content) => Sweep.Holds(Sweep.Of("shared-page", ("content", content)), 200);
}
