using System.Text;
using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;
using Faultline.Simulation.Worlds;

namespace Faultline.Programs.Lines;

/// <summary>Runs programs in the virtual time of their world.</summary>
internal sealed class SimulatedLineRun : LineRun
{
    private const int FileSpace = 1024;

    private readonly Machine _machine;
    private readonly Watchdog _watchdog;
    private readonly ThreadRunner _runner;
    private readonly Action<ProgramOutput> _output;
    private readonly Action _releaseProcessor;
    private readonly CancellationToken _cancellation;
    private readonly Dictionary<NodeId, LineProgram> _programs = [];

    /// <summary>Prepares a host for each node.</summary>
    public SimulatedLineRun(
        World world, ILinePrograms system, Cluster cluster, Action<ProgramOutput> output, CancellationToken cancellation)
        : base(world)
    {
        (_output, _cancellation) = (output, cancellation);
        _machine = new Machine(world, new CallLog(null));
        _watchdog = new Watchdog(cancellation);
        _runner = new ThreadRunner(_machine, _watchdog);
        _releaseProcessor = TracerProcessor.KeepOne();
        try
        {
            foreach (var id in cluster.Nodes)
            {
                var options = system.ProgramOf(cluster, id);
                var path = options.FindFile();
                var sandbox = new Sandbox(id.ToString(), names: "", FileSpace, options.NeedsTemporaryFiles(path));
                var host = new ProgramHost(_machine, world.Hosts[id], sandbox);
                _machine.Hosts.Add(host);
                _programs.Add(id, new LineProgram(host, options, path));
            }
        }
        catch
        {
            End();
            throw;
        }
    }

    /// <inheritdoc/>
    public override string? Warning => ProgramResult.WarningOf(_runner.Unrepeatable);

    /// <inheritdoc/>
    public override void RunUntil(TimeSpan time)
    {
        _ = _machine.Run(_runner, time.Ticks * Machine.Tick, () =>
        {
            _cancellation.ThrowIfCancellationRequested();
            return World.IsStopped || World.Finding is not null;
        });
        World.RunUntil(time);
    }

    /// <inheritdoc/>
    public override void OnDown(TimeSpan time, NodeId node)
    {
        if (!_programs.TryGetValue(node, out var program)) return;
        program.Forget();
        _runner.Kill(program.Host);
    }

    private protected override void Start(NodeId id, LineNode node)
    {
        var program = _programs[id];
        var input = new ByteQueue(_machine);
        (program.Node, program.Input) = (node, input);
        node.Connect(line => input.Send(Encoding.UTF8.GetBytes(line + "\n")));
        _machine.After(0, () => Start(program));
    }

    private protected override void End()
    {
        _releaseProcessor();
        _watchdog.Dispose();
        foreach (var program in _programs.Values) program.Host.Sandbox.Dispose();
    }

    private void Start(LineProgram program)
    {
        if (program.Input is not { } input || program.Process is not null) return;
        var (id, node) = (program.Host.Host.Id, program.Node!);
        var files = new DescriptorTable
        {
            [0] = new PipeReader(_machine, input),
            [1] = new StandardOutput(_machine, content =>
                program.Output.Add(content.Span, line => _machine.After(0, () => Step(id, node, context => node.OnLine(context, line))))),
            [2] = new StandardOutput(_machine, content =>
            {
                program.Errors.Add(content.Span, line => program.LastError = line);
                _output(new ProgramOutput(TimeSpan.FromTicks(_machine.Now / Machine.Tick), id, IsError: true, content));
            }),
        };
        program.Process = _runner.Start(program.Host, program.Options, program.Path, files);
        program.Process.Ended = () => ReportEnd(program);
    }

    private void ReportEnd(LineProgram program)
    {
        if (program is not { Process: { } process, Node: { } node }) return;
        var end = new LineProgramEnd(process.ExitCode, program.Output.Rest, program.LastError);
        program.Forget();
        _machine.After(0, () => Step(program.Host.Host.Id, node, context => node.OnEnd(context, end)));
    }

    /// <summary>The program of a node.</summary>
    private sealed class LineProgram(ProgramHost host, ProgramOptions options, string path)
    {
        public ProgramHost Host { get; } = host;

        public ProgramOptions Options { get; } = options;

        public string Path { get; } = path;

        public LineNode? Node { get; set; }

        public ByteQueue? Input { get; set; }

        public ProgramProcess? Process { get; set; }

        public LineBuffer Output { get; private set; } = new();

        public LineBuffer Errors { get; private set; } = new();

        public string LastError { get; set; } = "";

        public void Forget()
        {
            (Node, Input, Process, LastError) = (null, null, null, "");
            (Output, Errors) = (new LineBuffer(), new LineBuffer());
        }
    }
}
