using System.Globalization;
using System.Text.RegularExpressions;
using Faultline.Benchmarks.Measuring;
using Faultline.Checking.Verdicts;
using Faultline.Workbench;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;

namespace Faultline.Benchmarks.Bugs;

/// <summary>Finds new seeds for the scenarios of installed systems that no longer break, and writes them.</summary>
/// <param name="tries">The maximum number of runs for each scenario.</param>
internal sealed partial class ScenarioRecorder(int tries)
{
    public const string Name = "record";

    /// <summary>The steps of a script keep their seeds for so many schedules.</summary>
    private const int Schedules = 30;

    /// <summary>Records all scenarios, or those whose paths contain one of some texts.</summary>
    /// <returns>Whether each of them breaks now.</returns>
    public bool Run(IReadOnlyList<string> only)
    {
        var root = Build.Repository;
        var paths = Directory.GetDirectories($"{root}/systems").Select(static system => $"{system}/scenarios")
            .Append($"{root}/bench/findings").Where(Directory.Exists).SelectMany(Directory.GetFiles)
            .Where(path => only.Count == 0 || only.Any(part => path.Contains(part, StringComparison.Ordinal)))
            .Where(static path => File.ReadLines(path).Contains("expect: broken")).Order(StringComparer.Ordinal);
        var allBreak = true;
        foreach (var path in paths)
        {
            var (breaks, words) = Record(path);
            Console.WriteLine($"{(breaks ? "broken " : "MISSING")} {Path.GetRelativePath(root, path)}: {words}");
            allBreak &= breaks;
        }

        return allBreak;
    }

    private (bool Breaks, string Words) Record(string path)
    {
        var (original, name) = (File.ReadAllText(path), Path.GetFileNameWithoutExtension(path));
        var settings = Scenario.Parse(original, path).Settings;
        var bug = PublishedBug.All.FirstOrDefault(one =>
            one.Buggy.System == settings.System && (name == $"bug-{one.Id}" || name == $"{settings.System}-{one.Id}"));
        var symptom = bug?.Symptom ?? Shows().Match(original).Groups[1].Value;

        // A finding must not depend on the random numbers of its clients. People read the other scenarios.
        var steps = path.Contains("/bench/findings/", StringComparison.Ordinal)
            ? settings.Options.GetValueOrDefault("script")?.Split(',', StringSplitOptions.TrimEntries)
                .Select(static step => step.Split(' ')).ToArray()
            : null;
        try
        {
            bug?.Buggy.Install();
            for (var attempt = 0; attempt < tries; attempt++)
            {
                var text = attempt == 0 ? original : WithSeed(original, attempt);
                if (steps is [{ Length: 3 }, ..] || (steps is [{ Length: 4 }, ..] && attempt >= Schedules))
                    text = WithSteps(text, steps, attempt);
                var finding = FindingsOf(Scenario.Parse(text, path)).FirstOrDefault(one => Regex.IsMatch(one, symptom));
                if (finding is null) continue;
                if (text != original) File.WriteAllText(path, text);
                return (true, $"{(text == original ? "as written" : $"run {attempt + 1}")}, {finding}");
            }

            return (false, $"not in {tries} runs");
        }
        catch (Exception error) when (error is BadInputException or InvalidOperationException)
        {
            return (false, error.Message);
        }
    }

    private static IEnumerable<string> FindingsOf(Scenario scenario) =>
        Runner.Run(RunSetup.Create(scenario.Settings, scenario.Plan), new RunOptions()).Report.Promises
            .Where(static one => one.Result.Verdict == Verdict.Broken)
            .Select(static one => $"{one.Name}: {one.Result.Detail}");

    private static string WithSeed(string text, int seed) => Seed().Replace(text, "").Replace(
        "\nexpect: broken", FormattableString.Invariant($"\nseed: {seed}\nexpect: broken"), StringComparison.Ordinal);

    /// <summary>Gives each step a seed as <c>systems/operations.py</c> does: it ends with the step's number.</summary>
    private static string WithSteps(string text, string[][] steps, int attempt)
    {
        long SeedOf(string client, int place) =>
            (attempt * 100_000_000L) + (int.Parse(client[1..], CultureInfo.InvariantCulture) * 1_000_000) + place;
        var seeded = steps.Select((step, place) =>
            FormattableString.Invariant($"{string.Join(' ', step[..3])} {SeedOf(step[1], place)}"));
        var lines = seeded.Chunk(3).Select(static some => "    " + string.Join(", ", some));
        return Script().Replace(text, $"  script: >-\n{string.Join(",\n", lines)}\n");
    }

    /// <summary>A comment with a pattern for the broken guarantee, where another failure would not do.</summary>
    [GeneratedRegex(@"(?m)^# shows: (.*)$")]
    private static partial Regex Shows();

    [GeneratedRegex(@"(?m)^seed: .*\n")]
    private static partial Regex Seed();

    [GeneratedRegex(@"(?m)^  script: .*\n(    .*\n)*")]
    private static partial Regex Script();
}
