namespace Faultline.Cli.Tests;

/// <summary>Attacks that a run's options enable.</summary>
public sealed class AttackTests : IDisposable
{
    private readonly Faultline _faultline = new();

    public void Dispose() => _faultline.Dispose();

    [Fact, Slow]
    public void What_came_of_an_attack_stands_in_the_terminal_and_in_the_report()
    {
        var outcome = _faultline.Run("run", Path.Combine(AppContext.BaseDirectory, "scenarios", "bitcoin-race.yaml"), "--out", "race");

        Assert.Contains("attack: n1 has taken its payment back; expected in ", outcome.Output, StringComparison.Ordinal);
        var report = File.ReadAllText(_faultline.PathOf("race", "report.html"));
        Assert.Contains("n1 has taken its payment back; expected in 83.3% of cases", report, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("attack=race needs a victim, but the run has only 1 node: use 2 or more", "--nodes", "1", "--set", "attack=race")]
    [InlineData("option miners must be 0 to 10", "--set", "miners=12")]
    public void An_attack_on_nobody_and_miners_without_a_node_are_refused(string sentence, params string[] arguments)
    {
        var outcome = _faultline.Run(["run", "bitcoin", .. arguments]);

        Assert.Equal(2, outcome.ExitCode);
        Assert.Equal(sentence, outcome.Errors.Trim());
    }
}
