using System.Text;
using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Supervision;

namespace Faultline.Programs.BuiltIn;

/// <summary>One start of a <see cref="BuiltInProgram"/>. To its supervisor it is a process without threads.</summary>
/// <remarks>Like other processes, it stands still while its host is paused, and ends with its host.</remarks>
internal sealed class BuiltInProcess
{
    /// <summary>The time that each step takes, so that operations never begin and end at one moment.</summary>
    private const long StepTime = 20 * Machine.Microsecond;

    /// <summary>A pause can end before its time.</summary>
    private const long Glance = Machine.Second / 10;

    private readonly Action<ReadOnlyMemory<byte>, bool> _write;

    /// <summary>Starts a program.</summary>
    /// <param name="host">Its host.</param>
    /// <param name="commands">Starts other programs there.</param>
    /// <param name="program">The program, which is built in.</param>
    /// <param name="write">Takes its output, and whether that is the standard error.</param>
    public BuiltInProcess(
        ProgramHost host, HostCommands commands, ProgramOptions program, Action<ReadOnlyMemory<byte>, bool> write)
    {
        (Host, Commands, Program, _write) = (host, commands, program, write);
        Process = new ProgramProcess(host.Machine, host, 0, null, new DescriptorTable())
        {
            Name = program.Name,
            Identity = Sandboxes.Identity.Usual,
            BuiltIn = this,
        };
        host.BuiltIn.Add(this);
        Soon(() => program.BuiltIn!.Start(this));
    }

    public ProgramProcess Process { get; }

    public ProgramHost Host { get; }

    public HostCommands Commands { get; }

    public ProgramOptions Program { get; }

    /// <summary>Gets or sets what is called when it gets <c>SIGWINCH</c>.</summary>
    public Action? Woken { get; set; }

    /// <summary>Gets or sets what closes its connections and kills its commands when it ends.</summary>
    public Action? Ending { get; set; }

    /// <summary>Takes a step as soon as it can.</summary>
    public void Soon(Action step) => After(TimeSpan.Zero, step);

    /// <summary>Takes a step after a time on the clock of its host, unless it has ended by then.</summary>
    /// <param name="time">The time.</param>
    /// <param name="step">The step.</param>
    /// <param name="isWanted">Says whether the step is still needed then; null if it always is.</param>
    public void After(TimeSpan time, Action step, Func<bool>? isWanted = null)
    {
        var machine = Host.Machine;
        machine.At(Host.Clock.After(Math.Max(time.Ticks * Machine.Tick, StepTime)), Try);

        void Try()
        {
            if (Process.HasEnded || isWanted?.Invoke() == false) return;
            if (!Host.IsPaused)
            {
                step();
                return;
            }

            Host.CountDelay();
            machine.At(Math.Min(Host.Host.PausedUntil * Machine.Tick, machine.Now + Glance), Try);
        }
    }

    /// <summary>Writes a line to its standard output, or to its standard error.</summary>
    public void Print(string line, bool isError = false)
    {
        var bytes = Encoding.UTF8.GetBytes(line + '\n');
        Host.Machine.Log.Add(bytes);
        _write(bytes, isError);
    }

    /// <summary>Takes a signal. A request to end is no failure.</summary>
    public void Take(int signal)
    {
        if (signal == SIGKILL) Exit(128 + SIGKILL);
        else if (signal == SIGWINCH) Woken?.Invoke();
        else Soon(() => Exit(0));
    }

    public void Exit(int exitCode)
    {
        if (Process.HasEnded) return;
        (Process.HasEnded, Process.ExitCode, Process.EndedAt) = (true, exitCode, Host.Machine.Now);
        Host.BuiltIn.Remove(this);
        Ending?.Invoke();
        Process.Ended?.Invoke();
        Host.ProcessEnded?.Invoke(Process);
    }
}
