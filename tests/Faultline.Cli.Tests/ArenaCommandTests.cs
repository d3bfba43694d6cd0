using System.Diagnostics;
using System.Globalization;

namespace Faultline.Cli.Tests;

/// <summary><c>faultline arena</c> without a browser.</summary>
[Slow]
public sealed class ArenaCommandTests : IDisposable
{
    private readonly Faultline _faultline = new();

    /// <summary>Runs the game in one process and its players in another.</summary>
    [Fact]
    public void Bots_play_over_udp_in_the_game_of_another_process()
    {
        using var game = Process.Start(_faultline.Start("arena", "--bots", "1", "--udp", "0"))!;
        try
        {
            const string before = "Other programs play over UDP at ";
            var line = "";
            while (!line.StartsWith(before, StringComparison.Ordinal)) line = game.StandardOutput.ReadLine() ?? throw new InvalidOperationException("it has ended");
            var address = line[before.Length..line.IndexOf(',', StringComparison.Ordinal)];

            var bots = _faultline.RunAlone("arena", "bots", address, "--count", "3", "--for", "2s");

            Assert.Equal(0, bots.ExitCode);
            Assert.StartsWith(string.Create(CultureInfo.InvariantCulture, $"3 bots play at {address}."), bots.Output, StringComparison.Ordinal);
            Assert.Contains("and 0 times they were not where they had seen themselves", bots.Output, StringComparison.Ordinal);
        }
        finally
        {
            game.Kill();
            game.WaitForExit();
        }
    }

    [Theory]
    [InlineData("--udp cannot be 70000", "--udp", "70000")]
    [InlineData("--loss cannot be \"90%\"", "--loss", "90%")]
    [InlineData("the game cannot be at \"here\"", "bots", "here")]
    [InlineData("--count cannot be 0", "bots", "127.0.0.1:4000", "--count", "0")]
    [InlineData("--for cannot be \"long\"", "bots", "127.0.0.1:4000", "--for", "long")]
    [InlineData("there is no file nowhere.json", "--replay", "nowhere.json")]
    public void Bad_input_gets_one_sentence(string expected, params string[] arguments) => _faultline.Run(["arena", .. arguments]).IsBadInput(expected);

    /// <summary>Shows a recorded game in the browser. The run is repeated first, and must have the same result.</summary>
    [Fact]
    public void A_recorded_game_is_shown_if_it_repeats()
    {
        Assert.Contains(" arena --replay ", _faultline.Succeeds("run", "arena", "--for", "30s", "--out", "game"), StringComparison.Ordinal);
        var path = _faultline.PathOf("game", "run.json");
        using (var shown = Process.Start(_faultline.Start("arena", "--replay", path))!)
        {
            try
            {
                Assert.StartsWith("The game is at http://127.0.0.1:", shown.StandardOutput.ReadLine(), StringComparison.Ordinal);
                Assert.StartsWith("the same run", shown.StandardError.ReadLine(), StringComparison.Ordinal);
            }
            finally
            {
                shown.Kill();
                shown.WaitForExit();
            }
        }

        // With another seed, the same file describes a different game.
        File.WriteAllText(path, File.ReadAllText(path).Replace("\"seed\": 1,", "\"seed\": 2,", StringComparison.Ordinal));
        var other = _faultline.Run("arena", "--replay", path);
        Assert.Equal(1, other.ExitCode);
        Assert.Contains("NOT THE SAME RUN", other.Errors, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("is not a run file", "{")]
    [InlineData("is a run of dns", "")]
    public void What_is_no_recorded_game_is_refused(string expected, string text)
    {
        if (text.Length == 0)
        {
            _faultline.Succeeds("run", "dns", "--for", "30s", "--out", "other");
            text = File.ReadAllText(_faultline.PathOf("other", "run.json"));
        }

        _faultline.Run("arena", "--replay", _faultline.Write("run.json", text)).IsBadInput(expected);
    }

    public void Dispose() => _faultline.Dispose();
}
