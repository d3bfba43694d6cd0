using Faultline.Workbench.Scenarios;

namespace Faultline.Workbench.Runs;

/// <summary>The command that repeats a run.</summary>
internal static class CommandLine
{
    /// <summary>The shortest command: it contains only the settings that differ from the defaults, and always the seed.</summary>
    public static string Of(RunSetup setup)
    {
        var settings = setup.Settings;
        return !setup.HasDrawnPlan || setup.Script is not null || settings.Profile is not null || settings.Links.Count > 0
            ? $"{ThisProgram.Command} replay run.json"
            : Of(settings.System, settings, RunSetup.DefaultsOf(setup.System));
    }

    /// <summary>The command that runs the same on real processes again.</summary>
    /// <param name="setup">The run.</param>
    /// <param name="scenario">The scenario file from which it came, if any.</param>
    public static string OfReal(RunSetup setup, Scenario? scenario) => (scenario is null
        ? Of(setup.Settings.System, setup.Settings, RunSetup.DefaultsOf(setup.System))
        : Of(scenario.Path, setup.Settings, scenario.Settings)) + " --real";

    /// <summary>A command with one more option, as often as it has values; others than <c>run</c> do not take it.</summary>
    public static string With(string command, string option, IEnumerable<string> values) =>
        command.StartsWith($"{ThisProgram.Command} run ", StringComparison.Ordinal)
            ? command + string.Concat(values.Select(value => $" --{option} {Quoted(value)}"))
            : command;

    private static string Of(string what, RunSettings settings, RunSettings usual)
    {
        var words = new List<string> { "run", what };
        foreach (var setting in RunSettingTable.All.Where(static setting => setting.Option is not null))
        {
            foreach (var value in setting.Write(settings).Except(setting == RunSettingTable.Seed ? [] : setting.Write(usual)))
            {
                words.Add("--" + setting.Option);
                if (setting.ValueName is not null) words.Add(value);
            }
        }

        return $"{ThisProgram.Command} {string.Join(' ', words.Select(Quoted))}";
    }

    /// <summary>A word as a shell takes it: parentheses, angle brackets and spaces mean something else to it.</summary>
    private static string Quoted(string word) => word.AsSpan().ContainsAny("()<> ") ? $"'{word}'" : word;
}
