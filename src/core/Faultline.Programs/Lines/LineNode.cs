namespace Faultline.Programs.Lines;

/// <summary>
/// A node of a simulated system that is a program: what it gets is a line of the program's standard input, and what the program writes to
/// its standard output says what it does.
/// </summary>
/// <remarks>A crash kills the program. The restarted node is a new object, with a new process.</remarks>
public abstract class LineNode : Node
{
    private Action<string>? _write;
    private LineBuffer? _output;

    /// <summary>Gets whether the program has not said yet that it is ready. In real time, a run begins when all are.</summary>
    public virtual bool IsStarting => false;

    /// <summary>Gets what the program has written after its last whole line.</summary>
    protected string Unfinished => _output!.Rest;

    /// <summary>Called when the program has written a line.</summary>
    /// <param name="context">Records the node's effects.</param>
    /// <param name="line">The line, without its end.</param>
    public abstract void OnLine(NodeContext context, string line);

    /// <summary>Called when the program has written a stack trace to its standard error.</summary>
    /// <param name="context">Records the node's effects.</param>
    /// <param name="line">The line of it that says what went wrong.</param>
    public virtual void OnStackTrace(NodeContext context, string line)
    {
    }

    /// <summary>Called when the program has ended by itself.</summary>
    /// <param name="context">Records the node's effects.</param>
    /// <param name="end">How it ended.</param>
    public abstract void OnEnd(NodeContext context, LineProgramEnd end);

    /// <summary>Writes a line to the program's standard input.</summary>
    /// <param name="line">The line, without its end.</param>
    protected void Write(string line) => _write!(line);

    internal void Connect(Action<string> write, LineBuffer output) => (_write, _output) = (write, output);
}

/// <summary>The end of a node's program.</summary>
/// <param name="ExitCode">Its exit code.</param>
/// <param name="Unfinished">What it wrote after the last whole line.</param>
/// <param name="LastError">The last line that it wrote to its standard error; empty if there is none.</param>
public readonly record struct LineProgramEnd(int ExitCode, string Unfinished, string LastError);

/// <summary>A system whose nodes are programs of this machine: each is a <see cref="LineNode"/>.</summary>
public interface ILinePrograms
{
    /// <summary>Gets the program of a node.</summary>
    /// <param name="cluster">The run's nodes, clients and options.</param>
    /// <param name="node">The node.</param>
    /// <returns>The program.</returns>
    ProgramOptions ProgramOf(Model.Systems.Cluster cluster, NodeId node);

    /// <summary>Gets whether the programs run in real time, as on a machine that cannot simulate them.</summary>
    /// <param name="cluster">The run's nodes, clients and options.</param>
    /// <returns>True if they do.</returns>
    bool RunsInRealTime(Model.Systems.Cluster cluster);
}
