using System.Diagnostics;
using Faultline.Cli.Tests.Experiments;
using Faultline.Programs;

namespace Faultline.Cli.Tests.Applications;

/// <summary>Tries <c>faultline test</c> on applications with public bugs, and on their fixed twins.</summary>
/// <remarks>They need five languages and three servers, which <c>cases/prepare</c> installs.</remarks>
[Slow]
public sealed class ApplicationTests : IDisposable
{
    private readonly Faultline _tool = new();

    [Fact]
    public void Each_bug_is_found_by_its_experiment_and_each_fixed_twin_survives_it()
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
        using var prepare = Process.Start(
            Path.Combine(Checkout.Root, "tests/Faultline.Cli.Tests/Applications/cases/prepare"), [_tool.Folder]);
        prepare.WaitForExit();
        Assert.Equal(0, prepare.ExitCode);
        (string Name, string Experiment, string Harm)[] cases =
        [
            ("counted-twice", "lost-response.app.db.post-likes.update-likes", "data wrongData"),
            ("pool-leak", "lost-responses.app.db.post-orders.commit", "clients operations"),
            ("connect-storm", "crash.nats.3s", "app storm"),
            ("acked-early", "crash.db.3s", "data wrongData"),
            ("never-confirmed", "power-loss.mq.3s", "data wrongData"),
        ];

        Assert.All(cases, one =>
        {
            Assert.Equal([$"{one.Harm} {one.Experiment}"], Test(one.Name, "faulty", one.Experiment, 1).Harms);
            Assert.Empty(Test(one.Name, "mended", one.Experiment, 0).Harms);
        });
    }

    public void Dispose() => _tool.Dispose();

    private TestOutcome Test(string name, string twin, string experiment, int exitCode) => new(
        _tool.RunAlone("test", $"{name}.yaml", "--set", $"twin={twin}", "--only", experiment, "--json"), exitCode);
}
