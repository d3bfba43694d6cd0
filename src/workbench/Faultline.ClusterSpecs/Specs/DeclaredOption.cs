namespace Faultline.Workbench.Specs;

/// <summary>An option that a file with programs declares. Its value is checked before a program gets it.</summary>
/// <param name="Option">The option as all commands know it.</param>
/// <param name="Type">What its value is.</param>
/// <param name="Values">The values to choose from; for a script, the operations that clients know.</param>
internal sealed record DeclaredOption(SystemOption Option, OptionType Type, IReadOnlyList<string> Values)
{
    public bool IsScript => Type == OptionType.Script;

    /// <summary>Whether the steps of its script name nodes, and not clients.</summary>
    public bool IsOfNodes { get; init; }

    /// <summary>Creates an option for a script.</summary>
    public static DeclaredOption OfScript(string name, string summary, IReadOnlyList<string> steps) =>
        new(new SystemOption(name, ClientScript.Random, summary, []) { IsText = true }, OptionType.Script, steps);

    /// <summary>Gets why it cannot have a value; null if it can.</summary>
    public string? Validate(string value) => Type != OptionType.List ? Option.Validate(value)
        : value.Split(',').FirstOrDefault(item => !Values.Contains(item)) is { } unknown
            ? $"option {Option.Name} cannot have \"{unknown}\": write some of {string.Join(',', Values)}"
        : null;
}

/// <summary>A list has several of its values with commas, and a script is a <see cref="ClientScript"/>.</summary>
internal enum OptionType { Text, Number, File, List, Script }
