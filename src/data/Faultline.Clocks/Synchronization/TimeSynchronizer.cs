namespace Faultline.Clocks.Synchronization;

/// <summary>
/// Synchronises a clock with several servers: filters their samples, excludes falsetickers and disciplines the clock.
/// </summary>
/// <remarks>
/// It performs no I/O itself: pass it the samples of <see cref="NtpClient"/> or of your own protocol. Not thread-safe.
/// </remarks>
/// <param name="clock">The clock to discipline.</param>
/// <param name="servers">The number of servers. 2f + 1 servers tolerate f wrong ones.</param>
/// <param name="driftPerMillion">The maximum drift of this machine's clock, in millionths.</param>
public sealed class TimeSynchronizer(DisciplinedClock clock, int servers, int driftPerMillion = 15)
{
    private readonly MinimumDelayFilter[] _filters =
        [.. Enumerable.Range(0, servers).Select(_ => new MinimumDelayFilter(driftPerMillion: driftPerMillion))];

    private readonly long _start = clock.GetTimestamp();
    private (TimeSpan Lead, TimeSpan Error, TimeSpan At)? _truth;

    /// <summary>Gets the leap second to smear, for servers that repeat it. Do not mix them with servers that smear.</summary>
    /// <value>The default is null: the clock is set back when the servers are.</value>
    public LeapSmear? Smear { get; init; }

    /// <summary>Gets the last selection; null if no majority of the servers has agreed yet.</summary>
    public TimeSelection? Selection { get; private set; }

    /// <summary>Gets the current error bound of the clock, including the part that has not been slewed yet.</summary>
    /// <value><see cref="TimeSpan.MaxValue"/> before the first correction.</value>
    public TimeSpan Error => _truth is not var (lead, error, at)
        ? TimeSpan.MaxValue
        : (Smeared(lead) - Lead).Duration() + error + Drift.Within(Elapsed - at, driftPerMillion);

    private TimeSpan Elapsed => clock.GetElapsedTime(_start);

    /// <summary>
    /// The lead of the clock over the machine's monotonic clock, which is never corrected. Samples are stored relative to that clock, so
    /// that they stay valid when the clock is corrected.
    /// </summary>
    private TimeSpan Lead
    {
        get
        {
            var now = clock.GetTimestamp();
            return clock.TimeAt(now) - DateTimeOffset.UnixEpoch - clock.GetElapsedTime(_start, now);
        }
    }

    /// <summary>Adds a sample.</summary>
    /// <param name="server">The server's index, starting with 0.</param>
    /// <param name="sample">The sample, taken with the disciplined clock.</param>
    public void Add(int server, TimeSample sample)
    {
        var lead = sample.Offset + Lead;
        if (Smear is { } smear)
        {
            var utc = clock.GetUtcNow() + sample.Offset;
            if (smear.IsUncertain(utc, 2 * sample.Error)) return;
            lead += smear.PassedAt(utc);
        }

        _filters[server].Add(sample with { Offset = lead }, Elapsed);
    }

    /// <summary>Corrects the clock if a majority of the servers agrees.</summary>
    /// <returns>The correction; null if no majority agrees.</returns>
    public Correction? Update()
    {
        var now = Elapsed;
        TimeSample[] best = [.. _filters.Select(filter => filter.Best(now)).OfType<TimeSample>()];
        if (TimeSelection.From(best, servers) is not { } selection) return null;
        Selection = selection with { Offset = Smeared(selection.Offset) - Lead };
        var correction = clock.Adjust(Selection.Offset);
        if (correction != Correction.Refused) _truth = (selection.Offset, selection.Error, now);
        return correction;
    }

    /// <summary>Subtracts the smear from the lead of a continuous time.</summary>
    private TimeSpan Smeared(TimeSpan lead) =>
        Smear is { } smear ? lead - smear.DelayAt(DateTimeOffset.UnixEpoch + Elapsed + lead) : lead;
}
