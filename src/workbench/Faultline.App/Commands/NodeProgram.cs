using System.CommandLine;
using System.CommandLine.Parsing;
using Faultline.Programs;
using Faultline.Workbench;

namespace Faultline.App.Commands;

/// <summary>The program that a command line names as a node: <c>--bin FILE -- ARGUMENTS</c>.</summary>
internal static class NodeProgram
{
    public static Argument<string[]> Arguments() => CommandArgument.ZeroOrMore("arguments", "The arguments of the program, after --");

    /// <summary>Gets the program with its arguments as one text.</summary>
    /// <exception cref="BadInputException">An option is misspelt, and would silently become an argument of the program.</exception>
    public static string Read(ParseResult parsed, Option<string> program, Argument<string[]> arguments)
    {
        var words = parsed.GetResult(arguments)?.Tokens ?? [];
        var unknown = parsed.Tokens.TakeWhile(static token => token.Type != TokenType.DoubleDash)
            .FirstOrDefault(token => token.Value.StartsWith('-') && words.Any(word => ReferenceEquals(word, token)));
        if (unknown is not null)
            throw new BadInputException($"\"{unknown.Value}\" is not a known option: arguments of the program come after --");
        var name = parsed.GetValue(program)!;
        return CommandWords.Join([File.Exists(name) ? Path.GetFullPath(name) : name, .. parsed.GetValue(arguments)!]);
    }
}
