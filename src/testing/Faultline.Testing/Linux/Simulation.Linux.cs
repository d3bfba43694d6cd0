using Faultline.Programs;
using Faultline.Testing.Hosts;
using Faultline.Testing.Linux;

namespace Faultline.Testing;

/// <summary>Hosts that run Linux programs as they are.</summary>
public sealed partial class Simulation
{
    private LinuxHosts? _linux;
    private bool _hasPrograms;

    /// <summary>Adds a host that runs a Linux program, unmodified, in virtual time.</summary>
    /// <remarks>
    /// <para>
    /// The program reaches the other hosts by their names, and they reach it at the ports where it listens. All faults strike it:
    /// <see cref="Crash"/> kills it, <see cref="Stop"/> sends SIGTERM and waits for ten seconds, and <see cref="Restart"/> starts it again
    /// with the files that it has written. Its output is in <see cref="Log"/>.
    /// </para>
    /// <para>
    /// It sees the files of this machine. What it changes there is its own, and gone after the run.
    /// Of the environment it gets <c>PATH</c>. If it ends with an exit code other than 0, the test fails.
    /// </para>
    /// </remarks>
    /// <param name="name">Host name in the network.</param>
    /// <param name="command">The program and its arguments, such as <c>redis-server --protected-mode no</c>.</param>
    /// <returns>The host.</returns>
    /// <exception cref="ArgumentException">A quote in the command has no end.</exception>
    public SimulatedHost AddProgram(string name, string command)
    {
        IReadOnlyList<string> words;
        try
        {
            words = CommandWords.Split(command);
        }
        catch (FormatException error)
        {
            throw new ArgumentException(error.Message, nameof(command), error);
        }

        if (words.Count == 0) throw new ArgumentException("the command is empty: write a program and its arguments", nameof(command));
        return AddProgram(name, new ProgramOptions(words[0])
        {
            Arguments = [.. words.Skip(1)],
            Environment = ProgramOptions.ShellVariables.Where(static pair => pair.Key == "PATH").ToDictionary(),
        });
    }

    /// <summary>Adds a host that runs a Linux program with an environment, a folder or an input of its own.</summary>
    /// <param name="name">Host name in the network.</param>
    /// <param name="program">The program.</param>
    /// <returns>The host.</returns>
    public SimulatedHost AddProgram(string name, ProgramOptions program)
    {
        ArgumentNullException.ThrowIfNull(program);
        var host = AddServer(name, host => LinuxHosts.RunAsync(host, program), runsProgram: true);
        host.IsLinux = _hasPrograms = true;
        return host;
    }

    /// <summary>The programs. For steps of the world only: its waits are real.</summary>
    internal LinuxHosts Linux => _linux ??= new LinuxHosts(this);

    /// <summary>Ends all programs, after the run.</summary>
    internal void EndPrograms() => _linux?.Dispose();
}
