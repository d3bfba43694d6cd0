using System.CommandLine;
using System.CommandLine.Parsing;
using Faultline.App.Commands;
using Faultline.App.Screens;
using Faultline.Jobs;
using Faultline.Runtime;
using Faultline.Workbench;
using Faultline.Workbench.Runs;

namespace Faultline.App;

/// <summary>Runs the command that the arguments name. Bad input gets one sentence and an exit code of its own.</summary>
public static class CommandProgram
{
    /// <summary>The time in which a command that is no service must end after it was stopped.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    /// <summary>Runs a command until it ends or the user stops it.</summary>
    /// <param name="root">The program, with its commands.</param>
    /// <param name="args">The arguments; without any, the help is printed.</param>
    /// <returns>The exit code.</returns>
    public static async Task<int> RunAsync(Command root, string[] args)
    {
        // Before the first socket: what a node or a client does when bytes come is short, and another thread is a detour.
        Environment.SetEnvironmentVariable("DOTNET_SYSTEM_NET_SOCKETS_INLINE_COMPLETIONS", "1");
        Console.OutputEncoding = System.Text.Encoding.UTF8;
        Workbench.Images.ImageStore.Progress = Words.Note;
        Workbench.Masking.Mask.Clear();
        CommandHelp.AddTo(root);

        // A value may begin with an @, and does not name a file with more arguments then.
        var parsed = root.Parse(args.Length == 0 ? ["--help"] : args, new ParserConfiguration { ResponseFileTokenReplacer = null });
        if (parsed.Errors.Count > 0)
        {
            WriteError(ErrorText(parsed));
            return args is [MaelstromCommand.Name, ..] ? MaelstromCommand.BadInput : ExitCode.BadInput;
        }

        try
        {
            var patience = parsed.CommandResult.Command is ServiceCommand ? Timeout.InfiniteTimeSpan : Patience;
            return await StoppableCommand.RunAsync(parsed, patience).ConfigureAwait(false);
        }
        catch (Exception error) when (IsBadInput(error))
        {
            WriteError(Words.Text(error.Message));
            return ExitCode.BadInput;
        }
        catch (OperationCanceledException error)
        {
            WriteError(error is StoppedException ? Words.Text($"stopped: {error.Message}") : "stopped");
            return ExitCode.Stopped;
        }
    }

    /// <summary>An error of a service has its severity in systemd's journal as well.</summary>
    private static void WriteError(string text) =>
        Terminal.Error(SystemdJournal.IsStandardError ? SystemdJournal.AsError(text) : text);

    /// <summary>A separate method, so that short commands do not load the runtime of real nodes.</summary>
    private static bool IsBadInput(Exception error) => error is BadInputException or SetupException or FarmException;

    private static string ErrorText(ParseResult parsed)
    {
        var what = parsed.UnmatchedTokens.Count > 0
            ? $"\"{parsed.UnmatchedTokens[0]}\" is not a known command or option"
            : ErrorText(parsed.Errors[0]);
        var command = "";
        for (var at = parsed.CommandResult; at is not null; at = at.Parent as CommandResult)
            command = at.Parent is null ? ThisProgram.Command + command : $" {at.Command.Name}{command}";
        return $"{what}: see `{command} --help`";
    }

    /// <summary>The message for the user. The library's own text for an invalid number would name the .NET type.</summary>
    private static string ErrorText(ParseError error) =>
        error.SymbolResult is OptionResult { Tokens: [var value], Option: var option }
        && error.Message.Contains($"{option.ValueType}", StringComparison.Ordinal)
            ? $"{option.Name} cannot be \"{value.Value}\""
            : error.Message.TrimEnd('.');
}
