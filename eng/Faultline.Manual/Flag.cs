using System.CommandLine;
using System.Globalization;

namespace Faultline.Manual;

/// <summary>An option as the manual and the completions show it.</summary>
internal sealed record Flag(Option Option)
{
    public string Name => Option.Name;

    /// <summary>Its names in the forms <c>-f</c> and <c>--file</c>, short ones first.</summary>
    public IEnumerable<string> Names => Option.Aliases.Append(Name)
        .Where(static name => name is ['-', var next, ..] && next != '?').OrderBy(static name => name.Length);

    /// <summary>The word for its value, such as <c>PORT</c>; null if it has none.</summary>
    public string? Value => Option.ValueType == typeof(bool) || Option.Arity.MaximumNumberOfValues == 0
        ? null
        : Option.HelpName ?? Name.TrimStart('-').ToUpperInvariant();

    public string Summary => (Option.Description ?? "").Split('\n')[0].TrimEnd('.');

    /// <summary>The description, with the default.</summary>
    public string Text => Value is not null && Option.HasDefaultValue && !Option.ValueType.IsArray
        && !Summary.Contains("(default", StringComparison.Ordinal)
        && Convert.ToString(Option.GetDefaultValue(), CultureInfo.InvariantCulture) is { Length: > 0 } usual
            ? $"{Option.Description} (default: {usual})"
            : Option.Description ?? "";

    public bool TakesDirectory => Value is "DIR";

    /// <summary>Whether its value can be a file, as that of <c>--faults</c> can.</summary>
    public bool TakesFile => Value is "FILE" or "PATH" || Text.Contains(".yaml", StringComparison.Ordinal);

    /// <summary>Gets the options that the help of a command shows.</summary>
    public static IEnumerable<Flag> Of(Command command) =>
        command.Options.Where(static option => !option.Hidden).Select(static option => new Flag(option));
}
