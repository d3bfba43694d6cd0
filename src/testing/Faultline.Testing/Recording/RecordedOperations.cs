using System.Globalization;
using Faultline.Model.Operations;
using Faultline.Simulation.Tracing;

namespace Faultline.Testing.Recording;

/// <summary>The most recent operations and results of clients, if the test recorded them, with one line per client.</summary>
internal sealed class RecordedOperations
{
    /// <summary>The maximum number of users with a line of their own: those with the latest requests.</summary>
    private const int MaxUsers = 12;

    public RecordedOperations(Simulation simulation, Stretch stretch, int firstLine)
    {
        var entries = simulation.Histories
            .SelectMany(static (history, place) => history.Recorder.ToHistory().Entries.Select(entry => (history.Start, place, entry)))
            .Where(one => !one.entry.HasEnded || one.Start + one.entry.Completed.Time >= stretch.From)
            .TakeLast(RunTrace.MaxOperations).ToList();
        var users = entries.OrderByDescending(static one => one.entry.Invoked.Time)
            .Select(static one => (one.place, one.entry.Process)).Distinct().ToList();
        LinesLeftOut = Math.Max(0, users.Count - MaxUsers);
        var shown = users.Take(MaxUsers).Order().ToList();
        Lines = [.. shown.Select(static user => string.Create(CultureInfo.InvariantCulture, $"user {user.Process}"))];
        Shown =
        [
            .. entries.Select(one =>
            {
                var (start, place, entry) = one;
                var line = shown.IndexOf((place, entry.Process));
                return new TracedOperation(
                    line < 0 ? line : firstLine + line, entry.Invoked.Index, 0, start + entry.Invoked.Time,
                    entry.HasEnded ? start + entry.Completed.Time : stretch.Until, entry.HasEnded ? entry.Outcome : OperationOutcome.Info,
                    $"{entry.Operation} → {entry.Answer}", []);
            }),
        ];
    }

    /// <summary>The names of the users with a line.</summary>
    public IReadOnlyList<string> Lines { get; }

    /// <summary>The number of clients without a line.</summary>
    public int LinesLeftOut { get; }

    public IReadOnlyList<TracedOperation> Shown { get; }
}
