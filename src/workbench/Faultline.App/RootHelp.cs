using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;
using Faultline.Workbench.Runs;

namespace Faultline.App;

/// <summary>The help of the program itself: its commands in groups, or the first group alone for a user who has given no command.</summary>
internal sealed class RootHelp : SynchronousCommandLineAction
{
    private readonly SynchronousCommandLineAction _usual;
    private readonly List<(string Title, List<Command> Commands)> _groups = [];
    private readonly bool _isFirstLook;

    private RootHelp(Command root, SynchronousCommandLineAction usual, CommandGroup[] groups, bool isFirstLook)
    {
        (_usual, _isFirstLook) = (usual, isFirstLook);
        var left = root.Subcommands.ToList();
        foreach (var (title, listed) in groups)
        {
            var commands = listed.Select(one => left.Find(command => command.Name == one.Name)).OfType<Command>().ToList();
            left.RemoveAll(commands.Contains);
            _groups.Add((title, commands));
        }

        if (left.Count > 0) _groups.Add(("Use the chat", left));
    }

    /// <summary>Replaces the help of the program. Its commands keep theirs.</summary>
    public static void AddTo(Command root, CommandGroup[] groups, bool isFirstLook)
    {
        var option = root.Options.OfType<HelpOption>().Single();
        option.Action = new RootHelp(root, (SynchronousCommandLineAction)option.Action!, groups, isFirstLook);
    }

    public override int Invoke(ParseResult parseResult)
    {
        var root = parseResult.RootCommandResult.Command;
        if (parseResult.CommandResult.Command != root) return _usual.Invoke(parseResult);
        var output = parseResult.InvocationConfiguration.Output;
        output.WriteLine(root.Description);
        output.WriteLine();
        if (_isFirstLook)
        {
            output.WriteLine($"New here? {ThisProgram.Command} web");
            output.WriteLine();
            Write(output, _groups[0].Commands);
            output.WriteLine();
            output.WriteLine($"All commands: {ThisProgram.Command} --help");
            return ExitCode.Held;
        }

        output.WriteLine($"Usage: {ThisProgram.Command} COMMAND [options]");
        output.WriteLine($"Options of a command: {ThisProgram.Command} COMMAND --help");
        foreach (var (title, commands) in _groups)
        {
            output.WriteLine();
            output.WriteLine($"{title}:");
            Write(output, commands);
        }

        return ExitCode.Held;
    }

    /// <summary>A line for each command. Its examples are in its own help.</summary>
    private static void Write(TextWriter output, IEnumerable<Command> commands)
    {
        foreach (var command in commands) output.WriteLine($"  {command.Name,-14}{command.Description!.Split('\n')[0]}");
    }
}
