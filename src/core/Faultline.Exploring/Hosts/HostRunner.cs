using Faultline.Exploring.Canonical;
using Faultline.Exploring.Copies;

namespace Faultline.Exploring.Hosts;

/// <summary>Runs the code of a node on a copy of its host, and hashes the result. Each thread has its own.</summary>
/// <param name="small">The system.</param>
/// <param name="isTimed">Whether the order of timers follows from their times.</param>
internal sealed class HostRunner(SmallCase small, bool isTimed)
{
    /// <summary>The number of different random numbers with which a step is tried that draws any.</summary>
    private const int Draws = 4;

    /// <summary>The time that the clocks of a simulated run show at its start.</summary>
    private static readonly long Epoch = new DateTime(2020, 1, 1, 0, 0, 0, DateTimeKind.Utc).Ticks;

    private readonly StateWriter _writer = new(small.Constants);
    private readonly GraphCopy _copies = new();

    /// <summary>Starts a host for the first time.</summary>
    public FinishedRun Begin(int place, bool hasTimers)
    {
        var host = new ExploredHost(small.HostAt(place), small.IsTwin(place));
        foreach (var file in small.Format(host.Id)) host.Disk.Format(file);
        return Run(host, place, [], draw: 0, now: 0, hasTimers, static run => run.Begin());
    }

    /// <summary>Takes a step once, or with several draws if it uses random numbers.</summary>
    public List<FinishedRun> TakeAll(KnownHost host, HostStep step, Packet? packet, long now, bool hasTimers)
    {
        List<FinishedRun> runs = [];
        do runs.Add(Take(host, step, packet, (ulong)runs.Count, now, hasTimers));
        while (runs[^1].Run.HasDrawn && runs.Count < Draws);
        return runs;
    }

    /// <summary>Takes a step with one draw.</summary>
    public FinishedRun Take(KnownHost host, HostStep step, Packet? packet, ulong draw, long now, bool hasTimers) =>
        Run(CopyOf(host), host.Place, host.Said, draw, now, hasTimers, run => run.Take(step, packet));

    /// <summary>The same state of a host without its timers.</summary>
    public KnownHost WithoutTimers(KnownHost host)
    {
        var copy = CopyOf(host);
        copy.Timers.Clear();
        return Hashed(copy, host.Place, host.Said);
    }

    /// <summary>A hash of a host's memory, disk and timers that is the same at another time if all timers are as far ahead.</summary>
    public UInt128 HashAt(ExploredHost host, long now) =>
        _writer.Hash((host.Node, host.Disk, host.Timers.Select(timer => timer with { Due = timer.Due - now }).ToArray()));

    private ExploredHost CopyOf(KnownHost host)
    {
        _copies.Clear();
        foreach (var constant in small.Constants) _copies.Share(constant);
        return _copies.Copy(host.Host);
    }

    private FinishedRun Run(ExploredHost host, int place, NodeEvent[] said, ulong draw, long now, bool hasTimers, Action<HostRun> take)
    {
        var context = new NodeContext(host.Id, new Prng(draw)) { HasFirstDisk = true, Clock = new LocalClock(Epoch + now, now) };
        var run = new HostRun(small, host, context, draw, place, now, isTimed, hasTimers);
        string? finding = null;
        Packet[] sent = [];
#pragma warning disable CA1031 // Whatever a node throws is a finding, not a failure of the exploration.
        try
        {
            take(run);
            sent = [.. run.Sent.Select(one => new Packet(host.Id, place, one.To, one.Message, _writer.Hash((place, one.To, one.Message))))];
        }
        catch (Exception error)
        {
            finding = error is InvariantViolationException ? error.Message : $"{error.GetType().Name}: {error.Message}";
        }
#pragma warning restore CA1031

        run.RenewRandom();
        var after = Hashed(host, place, run.Said.Count == 0 ? said : [.. said, .. run.Said]);
        return new FinishedRun(run, after, sent, finding, draw, context.HasReadClock);
    }

    private KnownHost Hashed(ExploredHost host, int place, NodeEvent[] said)
    {
        var memory = _writer.Hash(host);
        UInt128[] heard = [.. small.Guarantees.Select((guarantee, number) => _writer.Hash((place, number, guarantee.Heard(said))))];
        return new KnownHost(host, place, said)
        {
            Hash = heard.Aggregate(memory, static (sum, one) => unchecked(sum + one)),
            Memory = memory,
            Heard = heard,
            FirstDue = isTimed && host.Timers.Count > 0 ? host.Timers.Min(static timer => timer.Due) : long.MaxValue,
        };
    }
}

/// <summary>A step that was taken, before its host and its packets have numbers.</summary>
/// <param name="Run">What has happened in it.</param>
/// <param name="Host">The host afterwards.</param>
/// <param name="Sent">The packets that it has sent to others, in their order.</param>
/// <param name="Finding">The assertion that failed; null if none did.</param>
/// <param name="Draw">The number of the random numbers that it got.</param>
/// <param name="HasReadClock">Whether the node has read its clock.</param>
internal sealed record FinishedRun(HostRun Run, KnownHost Host, Packet[] Sent, string? Finding, ulong Draw, bool HasReadClock);
