using Faultline.Testing.Launching;

namespace Faultline.Testing.Tests.Launching;

/// <summary>Runs a body that must pass.</summary>
internal static class Passing
{
    /// <summary>Gets what its result says.</summary>
    public static async Task<string> WordsAsync(Func<Simulation, Task> body, int seeds = 1)
    {
        var program = TestProgram.From(SimulationBody.From(body)) with { IsShortLived = true };
        var sweep = new Sweep(
            new Processes(program, echo: false, TestContext.Current.CancellationToken),
            LaunchSettings.Read(static _ => null, seeds, 1, false, false), "test");
        Assert.Null((await sweep.RunAsync())?.Result.Error);
        return string.Join('\n', sweep.Warnings);
    }
}
