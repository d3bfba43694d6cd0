using System.CommandLine;

namespace Faultline.App.Commands;

/// <summary>Creates the options of commands.</summary>
public static class CommandOption
{
    /// <summary>Creates an option with a value.</summary>
    /// <param name="name">The name, such as <c>--port</c>.</param>
    /// <param name="value">The word for the value in the help, such as <c>PORT</c>.</param>
    /// <param name="description">What the option sets, its form and its default.</param>
    public static Option<T> Create<T>(string name, string value, string description) =>
        new(name) { Description = description, HelpName = value };

    /// <summary>Creates an option with a default, which the help adds to the description.</summary>
    public static Option<T> Create<T>(string name, string value, string description, T usual) =>
        new(name) { Description = description, HelpName = value, DefaultValueFactory = _ => usual };

    /// <summary>Creates an option that must be given.</summary>
    internal static Option<string> Required(string name, string value, string description) =>
        new(name) { Description = description, HelpName = value, Required = true };

    /// <summary>Creates an option without a value.</summary>
    public static Option<bool> Switch(string name, string description) => new(name) { Description = description };
}
