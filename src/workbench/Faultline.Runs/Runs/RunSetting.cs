using System.Globalization;

namespace Faultline.Workbench.Runs;

/// <summary>
/// A setting of a run. Command-line options, scenario file entries, the repeat command and the documentation are derived from <see
/// cref="RunSettingTable.All"/>.
/// </summary>
public sealed record RunSetting
{
    /// <summary>The name of the command-line option without dashes, such as <c>frame-checksum</c>; null for none.</summary>
    public string? Option { get; init; }

    /// <summary>The name in scenario files, such as <c>frameChecksum</c>; null for none.</summary>
    public string? Entry { get; init; }

    /// <summary>The placeholder for the value in help texts, such as <c>TIME</c>; null for a switch.</summary>
    public string? ValueName { get; init; }

    /// <summary>A description of the setting.</summary>
    public required string Description { get; init; }

    /// <summary>The default value, for help texts.</summary>
    public required string Default { get; init; }

    /// <summary>The accepted form of the value, for error messages; null if its parts are parsed elsewhere.</summary>
    public string? Form { get; init; }

    /// <summary>Parses a value and returns the changed settings; returns null if the value is invalid.</summary>
    public Func<RunSettings, string, RunSettings?> Read { get; private init; } = static (_, _) => null;

    /// <summary>The value as <see cref="Read"/> takes it; several where an option may be repeated, none if a switch is off.</summary>
    internal Func<RunSettings, IEnumerable<string>> Write { get; init; } = static _ => [];

    /// <summary>Returns why a value is invalid for every system; null if it is valid.</summary>
    internal Func<RunSettings, string?> Validate { get; init; } = static _ => null;

    /// <summary>This setting with a single value.</summary>
    /// <param name="parse">Reads the value.</param>
    /// <param name="get">The value in the settings; null for none.</param>
    /// <param name="set">Puts a value into the settings.</param>
    internal RunSetting Of<T>(TryParse<T> parse, Func<RunSettings, object?> get, Func<RunSettings, T, RunSettings> set) => this with
    {
        Read = (settings, text) => parse(text, out var value) ? set(settings, value) : null,
        Write = settings => get(settings) is { } value ? [Text(value)] : [],
    };

    private static string Text(object value) => value switch
    {
        TimeSpan time => Duration.Format(time),
        bool isOn => isOn ? "on" : "off",
        IFormattable number => number.ToString(null, CultureInfo.InvariantCulture),
        _ => value.ToString()!,
    };
}
