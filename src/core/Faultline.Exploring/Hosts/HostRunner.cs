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

    /// <summary>Starts a host for the first time: once, or with several draws if it uses random numbers.</summary>
    public List<FinishedRun> Begin(int place, bool hasTimers) => WithDraws(mayKeep: true, cause: (ulong)place, draw =>
    {
        var host = new ExploredHost(small.HostAt(place), small.IsTwin(place));
        foreach (var file in small.Format(host.Id)) host.Disk.Format(file);
        return Run(host, place, [], draw, now: 0, hasTimers, static run => run.Begin());
    });

    /// <summary>Takes a step once, or with several draws if it uses random numbers.</summary>
    public List<FinishedRun> TakeAll(KnownHost host, HostStep step, Packet? packet, long now, bool hasTimers, bool keepsGenerator) =>
        WithDraws(step.Crashes && keepsGenerator, CauseOf(host, step, packet), draw => Take(host, step, packet, draw, now, hasTimers));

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

    /// <summary>
    /// Tells a step from others. A message or a request is the same step in every state, so that its orders can be compared; timers and
    /// crashes come again and again.
    /// </summary>
    private static ulong CauseOf(KnownHost host, in HostStep step, Packet? packet) =>
        step.Kind == StepKind.Request && !step.Crashes ? StableHash.Mix(StableHash.Start, (ulong)step.Number)
        : unchecked((ulong)(packet is not null && !step.Crashes ? packet.Hash : host.Hash));

    /// <summary>Tries a step with the first seeds, which all steps share, so that nodes which behave alike stay alike.</summary>
    /// <remarks>
    /// If each of these gives another id, key or the like, the node may rely on nobody else drawing the same. The step then gets seeds of
    /// its own. So does a node that keeps its generator at its start, to draw from it later.
    /// </remarks>
    private List<FinishedRun> WithDraws(bool mayKeep, ulong cause, Func<ulong, FinishedRun> take)
    {
        var first = take(0);
        if (!first.Run.HasDrawn)
            return mayKeep && take(1).Host.Hash != first.Host.Hash ? [take(OwnSeed(0)) with { KeepsGenerator = true }] : [first];
        List<FinishedRun> runs = [first, .. Enumerable.Range(1, Draws - 1).Select(draw => take((ulong)draw))];
        return runs.DistinctBy(HashWithoutTimers).Count() < Draws ? runs : [.. Enumerable.Range(0, Draws).Select(OwnSeed).Select(take)];

        // A timetable holds 31 bits of a seed.
        ulong OwnSeed(int draw) => new Prng(StableHash.Mix(cause, (ulong)draw)).NextUInt64() >> 33;
    }

    private UInt128 HashWithoutTimers(FinishedRun run) =>
        _writer.Hash((run.Host.Host.Node, run.Host.Host.Disk, run.Sent.Select(static packet => packet.Message).ToArray(), run.Run.Noticed));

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
internal sealed record FinishedRun(HostRun Run, KnownHost Host, Packet[] Sent, string? Finding, ulong Draw, bool HasReadClock)
{
    /// <summary>Whether the node has kept its generator of random numbers, so that later steps depend on the draw.</summary>
    public bool KeepsGenerator { get; init; }
}
