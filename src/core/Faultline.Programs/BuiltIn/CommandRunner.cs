using System.Runtime.InteropServices;
using System.Text;
using Faultline.Programs.Machines;

namespace Faultline.Programs.BuiltIn;

/// <summary>Runs the commands of a built-in program on its host, one at a time.</summary>
internal sealed class CommandRunner
{
    /// <summary>
    /// The exit code of <c>env</c> for a program that it cannot run, and for one that it cannot find.
    /// </summary>
    private const int NotExecutable = 126, NotFound = 127;

    private const int MaxOutput = 64 << 20;

    private readonly BuiltInProcess _process;
    private readonly TimeSpan _timeout;
    private ProgramProcess? _running;

    /// <param name="process">The program.</param>
    /// <param name="timeout">The time after which a command is killed.</param>
    public CommandRunner(BuiltInProcess process, TimeSpan timeout)
    {
        (_process, _timeout) = (process, timeout);
        process.Ending += Kill;
    }

    /// <summary>Runs a command. It has succeeded if it exits with 0, and prints no error.</summary>
    /// <exception cref="ProgramException">There is no such program.</exception>
    public void Run(IReadOnlyList<string> words, Action<Reply> done)
    {
        var program = _process.Program with { Name = words[0], Arguments = [.. words.Skip(1)], BuiltIn = null };
        List<byte> output = [], errors = [];
        var (command, missing) = Start(program, output, errors);
        _running = command;
        command.Ended = () => _process.After(TimeSpan.Zero, Finish, () => _running == command);
        _process.After(_timeout, TimeOut, () => _running == command && !command.HasEnded);

        void Finish()
        {
            _running = null;
            if (missing is not null && command.ExitCode is NotExecutable or NotFound) throw missing;
            var (text, error) = (TextOf(output), TextOf(errors));
            done(output.Count > MaxOutput ? Reply.Failure($"it prints more than {MaxOutput >> 20} MiB")
                : command.ExitCode == 0 && !AnswerRule.IsError(error) ? new Reply(text)
                : Reply.Failure($"exit code {command.ExitCode}: {Reply.LastLine(error is "" ? text : error)}"));
        }

        void TimeOut()
        {
            Kill();
            done(Reply.Failure("timed out"));
        }
    }

    private static string TextOf(List<byte> bytes) => Encoding.UTF8.GetString(CollectionsMarshal.AsSpan(bytes));

    /// <summary>
    /// A program that this machine lacks may be one that the set-up has made. Only the host can find it.
    /// </summary>
    private (ProgramProcess, ProgramException?) Start(ProgramOptions program, List<byte> output, List<byte> errors)
    {
        ProgramProcess Try(ProgramOptions one) => _process.Commands.Start(one, null, Keeper(output), Keeper(errors));
        static Action<ReadOnlyMemory<byte>> Keeper(List<byte> bytes) => content =>
        {
            if (bytes.Count <= MaxOutput) bytes.AddRange(content.Span);
        };

        try
        {
            return (Try(program), null);
        }
        catch (ProgramException missing) when (program.Image is null)
        {
            return (Try(program with { Name = "env", Arguments = [program.Name, .. program.Arguments] }), missing);
        }
    }

    private void Kill()
    {
        if (_running is { } command) _process.Commands.Kill(command);
        _running = null;
    }
}
