using System.Diagnostics.CodeAnalysis;
using System.Globalization;

namespace Faultline.Programs;

/// <summary>
/// The periods of a run in which clients hardly pause. Before each of them, they pause longer than usual.
/// </summary>
/// <remarks>
/// The built-in client and those of the installed systems obey. Other clients find the periods in the variable
/// <c>FAULTLINE_BUSY</c>, as seconds since the start of the run: <c>2.1-2.4,5-5.3</c>.
/// </remarks>
internal sealed class BusyPeriods
{
    /// <summary>The form of the text, for messages.</summary>
    public const string Form = "periods in their order, such as 2s..2.5s,7s..8s";

    public const string Variable = "FAULTLINE_BUSY";

    private const int MaxPeriods = 1_000, QuietFactor = 4;

    /// <summary>The longest pause within a period. <c>systems/operations.py</c> has the same.</summary>
    private static readonly TimeSpan BusyPause = TimeSpan.FromMilliseconds(10);

    /// <summary>A client with no longer pauses is meant to work hard, and keeps its pace between the periods.</summary>
    private static readonly TimeSpan DensePause = TimeSpan.FromMilliseconds(100);

    /// <summary>Joins periods that overlap or touch.</summary>
    public BusyPeriods(IEnumerable<(TimeSpan Start, TimeSpan End)> periods)
    {
        List<(TimeSpan Start, TimeSpan End)> all = [];
        foreach (var (start, end) in periods.OrderBy(static period => period.Start))
        {
            if (all is not [.., var last] || start > last.End) all.Add((start, end));
            else if (end > last.End) all[^1] = (last.Start, end);
        }

        All = all;
    }

    public IReadOnlyList<(TimeSpan Start, TimeSpan End)> All { get; }

    /// <summary>Gets how long they last together.</summary>
    public TimeSpan Length => new(All.Sum(static period => (period.End - period.Start).Ticks));

    /// <summary>Gets the value of the <see cref="Variable"/>.</summary>
    public string InSeconds => string.Join(',', All.Select(static period => string.Create(
        CultureInfo.InvariantCulture, $"{period.Start.TotalSeconds:0.######}-{period.End.TotalSeconds:0.######}")));

    /// <summary>Reads periods such as <c>2s..2.5s,7s..8s</c>.</summary>
    public static bool TryParse(string text, [NotNullWhen(true)] out BusyPeriods? periods)
    {
        (periods, var all) = (null, new List<(TimeSpan, TimeSpan End)>());
        foreach (var period in text.Split(','))
        {
            if (all.Count == MaxPeriods || period.Split("..", StringSplitOptions.TrimEntries) is not [var from, var to]
                || !Duration.TryParse(from, out var start) || !Duration.TryParse(to, out var end)
                || start < all.LastOrDefault().End || end <= start || end > TimeSpan.FromDays(366))
                return false;
            all.Add((start, end));
        }

        periods = new BusyPeriods(all);
        return true;
    }

    /// <summary>Reads a text that is known to be valid; null for null.</summary>
    public static BusyPeriods? Of(string? text) => text is not null && TryParse(text, out var periods) ? periods : null;

    /// <summary>Gets the text that <see cref="TryParse"/> reads.</summary>
    public override string ToString() =>
        string.Join(
            ',', All.Select(static period => $"{Duration.Format(period.Start)}..{Duration.Format(period.End)}"));

    public BusyPeriods Postponed(TimeSpan delay) =>
        new(All.Select(period => (period.Start + delay, period.End + delay)));

    /// <summary>Gets the pause that a client takes instead of the one that it has drawn.</summary>
    /// <param name="pause">What it has drawn.</param>
    /// <param name="longest">The most that it can draw.</param>
    /// <param name="now">The time.</param>
    public TimeSpan Adjust(TimeSpan pause, TimeSpan longest, TimeSpan now) =>
        All.FirstOrDefault(period => period.End > now) is not { End.Ticks: > 0, Start: var start } ? pause
        : start > now ? new(Math.Min((longest > DensePause ? QuietFactor : 1) * pause.Ticks, (start - now).Ticks))
        : longest > BusyPause ? BusyPause * (pause / longest)
        : pause;
}
