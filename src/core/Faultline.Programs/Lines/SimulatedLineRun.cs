using System.Text;
using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Supervision;
using Faultline.Simulation.Worlds;

namespace Faultline.Programs.Lines;

/// <summary>Connects nodes with programs that run in the virtual time of their world.</summary>
internal sealed class SimulatedLineRun : LineRun
{
    private readonly ProgramHosts _hosts;
    private readonly CancellationToken _cancellation;

    /// <summary>Prepares a host for each node.</summary>
    public SimulatedLineRun(
        World world, ILinePrograms system, Cluster cluster, Action<ProgramOutput> output, CancellationToken cancellation)
        : base(world)
    {
        _cancellation = cancellation;
        _hosts = new ProgramHosts(world, output, calls: null, cancellation);
        Machine.LimitSetting = static key => key == "mem_limit" ? "the option `memory`" : null;
        try
        {
            foreach (var id in cluster.Nodes) _hosts.Add(id, system.ProgramOf(cluster, id), names: "");
        }
        catch
        {
            End();
            throw;
        }
    }

    public override string? Warning => _hosts.Runner.Warning;

    public override IReadOnlyList<ProgramDifference> Differences => Machine.Differences.All;

    private Machine Machine => _hosts.Machine;

    public override void RunUntil(TimeSpan time) => _hosts.Do(() =>
    {
        _ = _hosts.Run(time, () =>
        {
            _cancellation.ThrowIfCancellationRequested();
            return World.IsStopped;
        });
        World.RunUntil(time);
    });

    private protected override void Start(NodeId id, LineNode node)
    {
        var (input, output) = (new Pipe { IsFed = true }, new LineBuffer());
        node.Connect(line => input.Add(Encoding.UTF8.GetBytes(line + "\n")), output);
        Machine.After(0, () => Start(id, node, input, output));
    }

    private protected override void End() => _hosts.Dispose();

    private void Start(NodeId id, LineNode node, Pipe input, LineBuffer output)
    {
        // The node may have crashed meanwhile.
        if (World.NodeOn(id) != node) return;
        var program = _hosts.Programs[id];
        var errors = new ErrorLines(line => Tell(context => node.OnStackTrace(context, line)));
        var process = program.Start(
            new PipeEnd(Machine, input, O_RDONLY).Attach(),
            content => output.Add(content.Span, line => Tell(context => node.OnLine(context, line))),
            content =>
            {
                errors.Add(content.Span);
                program.Commands.Write(content, isError: true);
            });
        process.Ended = () =>
            Tell(context => node.OnEnd(context, new LineProgramEnd(process.ExitCode, output.Rest, errors.Last)));

        void Tell(Action<NodeContext> act) => Machine.After(0, () => Step(id, node, act));
    }
}
