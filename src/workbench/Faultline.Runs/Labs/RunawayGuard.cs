using System.Diagnostics;
using Faultline.Maelstrom;
using Faultline.Simulation.Tracing;
using Faultline.Simulation.Worlds;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Labs;

/// <summary>Cancels a run in which a solution hangs or floods, and says why. It changes no run that ends.</summary>
internal sealed class RunawayGuard : WorldObserver, IDisposable
{
    private const int MaxMessages = 200_000, MaxInvalidLines = 2_000;
    private const long MaxBytes = 250_000_000;

    private readonly TimeSpan _maxStandstill = Patience.For(TimeSpan.FromSeconds(30));
    private readonly TimeSpan _maxRun = Patience.For(TimeSpan.FromMinutes(5));
    private readonly CancellationTokenSource _stop;
    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private (NodeId Node, Envelope Message)? _lastArrival;
    private string? _reason;
    private long _messages;
    private long _bytes;
    private long _invalidLines;

    public RunawayGuard(CancellationToken cancellation)
    {
        _stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        _stop.CancelAfter(_maxStandstill);
    }

    public RunOptions Options => new() { Observer = this, Progress = _ => OnProgress(), Cancellation = _stop.Token };

    /// <summary>Why it has cancelled the run.</summary>
    public string Reason => _reason
        ?? $"a node hangs: nothing happened for {Figures.Duration(_maxStandstill)} of real time after {LastEvent}. "
        + "Look for a loop that never ends, or that polls instead of waiting";

    public override bool WantsTrace => true;

    private string LastEvent => _lastArrival is var (node, message)
        ? $"{node} received {Problem.Shorten(message.Content)}"
        : "the start";

    public override void OnTrace(in TraceEntry entry)
    {
        if (entry.What is not Envelope message) return;
        if (entry is { Kind: TraceKind.Arrived, Host.IsClient: false }) _lastArrival = (entry.Host, message);
        if (entry.Kind != TraceKind.Sent) return;

        OnProgress();
        _messages++;
        _bytes += message.Content.Length;
        if (_messages <= MaxMessages && _bytes <= MaxBytes) return;
        Stop($"the nodes flood the network: they sent more than {Figures.Count(MaxMessages, "message")} or "
            + $"{Figures.Bytes(MaxBytes)} in one run, such as {Problem.Shorten(message.Content)} from {entry.Host}. "
            + "Forward only what is new to a node, and pause between retries");
    }

    public override void OnNodeEvent(TimeSpan time, NodeId node, in NodeEvent nodeEvent)
    {
        if (Problem.IsProblem(nodeEvent) && ++_invalidLines > MaxInvalidLines)
            Stop($"a node floods its output with more than {Figures.Count(MaxInvalidLines, "line")}. {nodeEvent.Text}");
    }

    public void Dispose() => _stop.Dispose();

    private void OnProgress()
    {
        _stop.CancelAfter(_maxStandstill);
        if (_clock.Elapsed <= _maxRun) return;
        Stop($"one run took more than {Figures.Duration(_maxRun)} of real time. Look for a loop that polls instead of "
            + "waiting, or for a timer that fires very often");
    }

    private void Stop(string reason)
    {
        _reason ??= reason;
        _stop.Cancel();
    }
}
