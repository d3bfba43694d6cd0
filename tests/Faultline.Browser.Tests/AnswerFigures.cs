using System.Globalization;
using System.Text.RegularExpressions;
using Faultline.Web.Runs;
using Microsoft.Playwright;

namespace Faultline.Browser.Tests;

/// <summary>Checks each figure in the answer of a lesson against the run that it comes from.</summary>
internal static class AnswerFigures
{
    /// <summary>Gives the name, the text and the run of each figure that the answer shows.</summary>
    private const string Reader = """
        () => {
          const { lesson } = document.querySelector("#lesson").dataset;
          const { runs } = JSON.parse(sessionStorage.getItem(`lesson ${lesson}`));
          return [...document.querySelectorAll("[data-says]:not(:empty)")].flatMap(sentence =>
            [...sentence.dataset.says.matchAll(/\{(.+?)\}/g)].map(([, name], place) =>
              [name, sentence.querySelectorAll("b")[place].textContent, runs[name] ?? ""]));
        }
        """;

    /// <summary>These repeat what the student has entered, or are no measurement. The statements check them.</summary>
    private static readonly string[] WithoutRun =
        ["apart.target", "apart.downtime", "apart.restarts", "power", "rival", "wish", "chosen", "sent", "received"];

    public static async Task AssertTrueAsync(IPage page, IReadOnlyDictionary<string, WebRun> runs)
    {
        var shown = await page.EvaluateAsync<string[][]>(Reader);
        Assert.NotEmpty(shown);
        foreach (var (name, text, run) in shown.Select(static one => (one[0], one[1], one[2])))
        {
            if (WithoutRun.Contains(name)) continue;
            var figure = await FigureAsync(name, runs[run]);
            Assert.True(figure.Fits(text), $"{{{name}}} is shown as {text}, but its run has {figure}");
        }

        async Task<Figure> FigureAsync(string name, WebRun run)
        {
            if (run.Setup.System.Name == "bitcoin" && run.Setup.Cluster.Options["work"] == "real")
                return BlockFigures.Of(name, run.Setup, await run.Blocks);
            return new RunFigures(await run.Outcome).Of(name.Split('.')[^1]);
        }
    }
}

/// <summary>What a figure must be: a text, or numbers that it has in this order. Times are in seconds.</summary>
internal sealed partial record Figure(double[] Numbers, double Tolerance = 0, string? Text = null)
{
    public static Figure Exactly(params double[] numbers) => new(numbers);

    public static Figure Words(string text) => new([], Text: text);

    /// <summary>A page shows two digits of it.</summary>
    public static Figure Rounded(double number, double slack = 0) => new([number], (0.05 * number) + slack);

    public bool Fits(string shown)
    {
        if (Text is not null) return shown == Text;
        double[] numbers = [.. Quantity.Matches(shown).Select(static one =>
            double.Parse(one.Groups[1].Value, NumberStyles.Number, CultureInfo.InvariantCulture)
            * one.Groups[2].Value switch { "ms" => 0.001, "min" => 60, "h" => 3600, _ => 1 })];
        return numbers.Length == Numbers.Length
            && numbers.Zip(Numbers).All(pair => Math.Abs(pair.First - pair.Second) <= Tolerance);
    }

    public override string ToString() => Text ?? string.Join(" and ", Numbers);

    [GeneratedRegex(@"(\d+(?:,\d{3})*(?:\.\d+)?)(?:\s(ms|min|h)\b)?")]
    private static partial Regex Quantity { get; }
}
