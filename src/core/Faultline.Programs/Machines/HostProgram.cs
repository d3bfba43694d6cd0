using System.Text;
using Faultline.Programs.Files;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Machines;

/// <summary>The program of a host: it starts with the host, and again after a crash.</summary>
/// <param name="machine">The simulation.</param>
/// <param name="runner">Runs its threads.</param>
/// <param name="host">Its host.</param>
/// <param name="output">Takes what it writes.</param>
internal sealed class HostProgram(Machine machine, ThreadRunner runner, ProgramHost host, Action<ProgramOutput> output)
{
    private readonly byte[] _readyText = Encoding.UTF8.GetBytes(host.Program.ReadyText ?? "");
    private ProgramProcess? _process;
    private bool _hasSaidReady;

    public ProgramHost Host { get; } = host;

    /// <summary>Gets its end; null while it runs, and for a program that a fault has ended.</summary>
    public ProgramExit? Exit => _process is { HasEnded: true } ended
        ? new ProgramExit(Host.Host.Id, ended.ExitCode, TimeSpan.FromTicks(ended.EndedAt / Machine.Tick))
        : null;

    /// <summary>Gets whether others can use it. One that has ended well has done its work.</summary>
    public bool IsReady => Exit is { ExitCode: 0 } || (_process is { HasEnded: false } && (_readyText.Length > 0
        ? _hasSaidReady
        : machine.Network.IsListening(Host, Host.Program.ReadyPort)));

    /// <summary>Starts the program.</summary>
    public void Start()
    {
        var files = new DescriptorTable
        {
            [0] = new StandardInput(machine, Host.Program.Input),
            [1] = new StandardOutput(machine, content => Write(content, isError: false)),
            [2] = new StandardOutput(machine, content => Write(content, isError: true)),
        };
        _process = runner.Start(Host, files);
    }

    /// <summary>Asks the program to end.</summary>
    public void Stop()
    {
        if (_process is { HasEnded: false } process) runner.Send(process, Signals.Terminate);
    }

    /// <summary>Ends the program and all that it has started.</summary>
    public void Kill()
    {
        _process = null;
        runner.Kill(Host);
    }

    private void Write(ReadOnlyMemory<byte> content, bool isError)
    {
        _hasSaidReady |= _readyText.Length > 0 && content.Span.IndexOf(_readyText) >= 0;
        output(new ProgramOutput(TimeSpan.FromTicks(machine.Now / Machine.Tick), Host.Host.Id, isError, content));
    }
}

/// <summary>The program of a host as the simulated world sees it: the world says when it starts, and faults end it.</summary>
internal sealed class ProgramNode(Action start) : Node
{
    public override void OnStart(NodeContext context) => start();
}
