using System.Collections.Concurrent;
using System.Diagnostics;
using Faultline.Simulation.Worlds;

namespace Faultline.Programs.Lines;

/// <summary>Runs programs as ordinary processes. The time of their world passes with the real one, and begins when all are ready.</summary>
internal sealed class RealTimeLineRun : LineRun
{
    /// <summary>Programs that are not ready by then start late.</summary>
    private static readonly TimeSpan PatienceAtStart = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan ShortWait = TimeSpan.FromMilliseconds(50);

    private readonly Dictionary<NodeId, (ProgramOptions Options, string Path)> _programs = [];
    private readonly SortedDictionary<NodeId, LineProcess> _processes = [];
    private readonly Action<ProgramOutput> _output;
    private readonly CancellationToken _cancellation;
    private readonly BlockingCollection<Action> _news = [];
    private readonly Stopwatch _preparation = new();
    private readonly Stopwatch _time = new();

    /// <summary>Finds the program of each node.</summary>
    public RealTimeLineRun(
        World world, ILinePrograms system, Cluster cluster, Action<ProgramOutput> output, string obstacle,
        CancellationToken cancellation)
        : base(world)
    {
        (_output, _cancellation) = (output, cancellation);
        Warning = "the nodes ran in real time, so that another run with this seed can differ"
            + (obstacle.Length > 0 ? $": {obstacle}" : "");
        foreach (var id in cluster.Nodes)
        {
            var options = system.ProgramOf(cluster, id);
            _programs.Add(id, (options, OperatingSystem.IsWindows() ? options.Name : options.FindFile()));
        }
    }

    public override string Warning { get; }

    public override void RunUntil(TimeSpan time)
    {
        _preparation.Start();
        while (!World.IsStopped && World.Finding is null)
        {
            var now = _time.Elapsed < time ? _time.Elapsed : time;
            World.RunUntil(now);
            if (now == time) return;
            if (!_time.IsRunning && (HaveAllStarted() || _preparation.Elapsed > PatienceAtStart)) _time.Start();
            var next = !_time.IsRunning ? now + ShortWait : World.NextTime is { } due && due < time ? due : time;
            if (_news.TryTake(out var news, Milliseconds(next - _time.Elapsed), _cancellation)) World.At(World.Now, "program", news);
        }
    }

    public override void OnDown(TimeSpan time, NodeId node)
    {
        if (_processes.Remove(node, out var process)) process.Dispose();
    }

    private protected override void Start(NodeId id, LineNode node)
    {
        var (options, path) = _programs[id];
        var process = new LineProcess(options, path);
        _processes[id] = process;
        var (lines, errors) = (new LineBuffer(), new ErrorLines(line => Step(id, node, context => node.OnStackTrace(context, line))));
        node.Connect(process.Write, lines);
        process.Read(
            content => _news.Add(() => lines.Add(content, line => Step(id, node, context => node.OnLine(context, line)))),
            content => _news.Add(() =>
            {
                errors.Add(content);
                _output(new ProgramOutput(World.Now, id, IsError: true, content));
            }),
            exitCode => _news.Add(() =>
                Step(id, node, context => node.OnEnd(context, new LineProgramEnd(exitCode, lines.Rest, errors.Last)))));
    }

    private protected override void End()
    {
        foreach (var process in _processes.Values) process.Dispose();
        _processes.Clear();
    }

    private static int Milliseconds(TimeSpan time) => time <= TimeSpan.Zero ? 0 : (int)Math.Ceiling(time.TotalMilliseconds);

    private bool HaveAllStarted() => _processes.Keys.All(id => World.NodeOn(id) is not LineNode { IsStarting: true });
}
