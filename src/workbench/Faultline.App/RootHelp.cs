using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;
using Faultline.Workbench.Runs;

namespace Faultline.App;

/// <summary>The help of the program itself: its commands in groups, or the first group alone for a user who has given no command.</summary>
internal sealed class RootHelp(SynchronousCommandLineAction usual, CommandGroup[] groups, bool isFirstLook) : SynchronousCommandLineAction
{
    /// <summary>Replaces the help of the program. Its commands keep theirs.</summary>
    public static void AddTo(Command root, CommandGroup[] groups, bool isFirstLook)
    {
        var option = root.Options.OfType<HelpOption>().Single();
        option.Action = new RootHelp((SynchronousCommandLineAction)option.Action!, groups, isFirstLook);
    }

    public override int Invoke(ParseResult parseResult)
    {
        var root = parseResult.RootCommandResult.Command;
        if (parseResult.CommandResult.Command != root) return usual.Invoke(parseResult);
        var output = parseResult.InvocationConfiguration.Output;
        output.WriteLine(root.Description);
        output.WriteLine();
        if (isFirstLook)
        {
            output.WriteLine($"New here? {ThisProgram.Command} web");
            output.WriteLine();
            Write(output, root.Subcommands.GroupBy(TitleOf).First());
            output.WriteLine();
            output.WriteLine($"All commands: {ThisProgram.Command} --help");
            return ExitCode.Held;
        }

        output.WriteLine($"Usage: {ThisProgram.Command} COMMAND [options]");
        output.WriteLine($"Options of a command: {ThisProgram.Command} COMMAND --help");
        foreach (var commands in root.Subcommands.GroupBy(TitleOf))
        {
            output.WriteLine();
            output.WriteLine($"{commands.Key}:");
            Write(output, commands);
        }

        return ExitCode.Held;
    }

    private string TitleOf(Command command) =>
        Array.Find(groups, group => group.Commands.Any(listed => listed.Name == command.Name))?.Title ?? "Use the chat";

    /// <summary>A line for each command. Its examples are in its own help.</summary>
    private static void Write(TextWriter output, IEnumerable<Command> commands)
    {
        foreach (var command in commands) output.WriteLine($"  {command.Name,-14}{command.Description!.Split('\n')[0]}");
    }
}
