using Faultline.Programs;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Searches;

/// <summary>What the parts of a run of programs have cost lately, with one number of nodes.</summary>
/// <remarks>
/// Amounts are in the unit of <see cref="ProgramWork"/>. Some options make a run ten times as costly as others do, so
/// they are quantiles and not means.
/// </remarks>
internal sealed class RunCosts
{
    private const int MaxSamples = 64;

    private readonly Queue<long> _starts = [], _rests = [], _restarts = [], _busySeconds = [];

    /// <summary>Gets the latest time at which the nodes were ready.</summary>
    public TimeSpan ReadyAt { get; private set; }

    /// <summary>Gets whether a snapshot saves time over a start of the nodes.</summary>
    public bool IsStartSlow => Start >= ProgramWork.WorthASnapshot;

    public long Start => Quartile(_starts, 2) ?? 0;

    /// <summary>Gets what a run costs in any case: all but a shared start, its restarts and its busy periods.</summary>
    public long Rest => (Quartile(_rests, 2) ?? 0) + (IsStartSlow ? 0 : Start);

    /// <summary>Gets what a restart of one node costs; null if none was seen.</summary>
    public long? Restart => Quartile(_restarts, 2);

    /// <summary>Gets what a busy second costs at most in three runs of four; null if none was seen.</summary>
    public long? BusySecond => Quartile(_busySeconds, 3);

    /// <summary>Learns from a run whose nodes became ready.</summary>
    public void Add(RunSettings run, ProgramWork work, TimeSpan readyAt)
    {
        if (readyAt > ReadyAt) ReadyAt = readyAt;
        Add(_starts, work.Start);
        foreach (var restart in work.Restarts) Add(_restarts, restart);

        // A restart within a busy period is in both parts.
        var afterStart = work.Total - work.Start;
        Add(_rests, Math.Max(afterStart - work.Restarts.Sum() - work.Busy, afterStart / 8));
        if (work.Busy > 0 && BusyPeriods.Of(run.Busy) is { } busy)
            Add(_busySeconds, Math.Max(1, (long)(work.Busy / busy.Length.TotalSeconds)));
    }

    private static void Add(Queue<long> samples, long sample)
    {
        if (samples.Count == MaxSamples) samples.Dequeue();
        samples.Enqueue(sample);
    }

    private static long? Quartile(Queue<long> samples, int number) =>
        samples.Count == 0 ? null : samples.Order().ElementAt(samples.Count * number / 4);
}
