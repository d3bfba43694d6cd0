using System.CommandLine;

namespace Faultline.App.Commands;

/// <summary>Creates the arguments of commands that can be left out or repeated.</summary>
internal static class CommandArgument
{
    public static Argument<string?> ZeroOrOne(string name, string description) =>
        new(name) { Description = description, Arity = ArgumentArity.ZeroOrOne };

    public static Argument<string[]> ZeroOrMore(string name, string description) =>
        new(name) { Description = description, Arity = ArgumentArity.ZeroOrMore };

    public static Argument<string[]> OneOrMore(string name, string description) =>
        new(name) { Description = description, Arity = ArgumentArity.OneOrMore };
}
