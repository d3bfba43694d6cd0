using System.Diagnostics;
using System.Globalization;
using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Experiments;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Searches;
using Faultline.Workbench.Shrinking;

namespace Faultline.App.Screens;

/// <summary>A progress line on standard error, if a person is watching.</summary>
public sealed class ProgressLine : IDisposable
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan PlainPause = TimeSpan.FromSeconds(10);

    private readonly Stopwatch _watch = Stopwatch.StartNew();
    private readonly bool _live = !Console.IsErrorRedirected;
    private TimeSpan _shownAt = TimeSpan.MinValue;
    private int _width, _notHeld;
    private bool _hasNote;

    /// <summary>The number of seeds of a campaign that have ended.</summary>
    internal int Seeds { get; private set; }

    /// <summary>Does some work with a line, which is gone before the result is printed.</summary>
    internal static T During<T>(Func<ProgressLine, T> work)
    {
        using var line = new ProgressLine();
        return work(line);
    }

    /// <inheritdoc cref="During" />
    internal static async Task<T> DuringAsync<T>(Func<ProgressLine, Task<T>> work)
    {
        using var line = new ProgressLine();
        return await work(line).ConfigureAwait(false);
    }

    /// <summary>Runs a simulation with options that show its progress, and let the user stop it.</summary>
    internal static T DuringRun<T>(Func<RunOptions, T> run, CancellationToken cancellation) =>
        During(line => run(new RunOptions { Progress = line.Show, Notice = line.Note, Cancellation = cancellation }));

    /// <summary>
    /// Prints why the work is slow. Other seeds would say the same, so only the first sentence counts.
    /// </summary>
    internal void Note(string sentence)
    {
        if (Interlocked.Exchange(ref _hasNote, true)) return;
        Dispose();
        Words.Note(sentence);
    }

    /// <summary>Prints a line that stays, ahead of the result.</summary>
    internal void Announce(string text)
    {
        Dispose();
        Terminal.Error(_live ? text : $"status: {text}");
    }

    /// <summary>Shows how far a run is.</summary>
    public void Show(RunProgress progress)
    {
        var percent = 100m * progress.Virtual.Ticks / Math.Max(1, progress.Duration.Ticks);

        // A run goes on after its duration while it waits for a recovery.
        var share = percent > 100 ? ""
            : string.Create(CultureInfo.InvariantCulture, $" of {Clock(progress.Duration)} ({percent:0}%)");
        Show($"{progress.Stage}: {Clock(progress.Virtual)}{share}, {Figures.Count(progress.Events)} events");
    }

    /// <summary>Hours, however many, minutes and seconds.</summary>
    internal static string Clock(TimeSpan time) => string.Create(CultureInfo.InvariantCulture, $"{(int)time.TotalHours:00}:{time:mm\\:ss}");

    /// <summary>Shows how far a run at one of several rates is.</summary>
    public void Show(int rate, RunProgress progress) => Show(progress with { Stage = $"{rate}/s, {progress.Stage}" });

    /// <summary>Shows the progress of a campaign.</summary>
    public void Show(SeedReport seed, int count)
    {
        Seeds++;
        if (seed.NotHeld.Count > 0) _notHeld++;
        Show(string.Create(
            CultureInfo.InvariantCulture,
            $"seed {seed.Seed}: {Seeds:N0} of {count:N0} done, {_notHeld:N0} not held, "
            + $"{_watch.Elapsed.TotalSeconds:N0} s"));
    }

    /// <summary>Shows how far the experiments of a project are.</summary>
    public void Show(ExperimentResult result, int count)
    {
        ArgumentNullException.ThrowIfNull(result);
        Seeds++;
        if (result.Outcome == ExperimentOutcome.Broken) _notHeld++;
        Show(string.Create(
            CultureInfo.InvariantCulture,
            $"{Seeds:N0} of {count:N0} experiments, {_notHeld:N0} broken, "
            + $"{_watch.Elapsed.TotalSeconds:N0} s: {result.Name}"));
    }

    /// <summary>Shows the progress of a program that runs with many seeds.</summary>
    public void Show(int done, int count) => Show(string.Create(CultureInfo.InvariantCulture, $"{done:N0} of {count:N0} seeds"));

    /// <summary>Shows how far a search is.</summary>
    public void Show(SearchProgress progress) => Show(string.Create(
        CultureInfo.InvariantCulture,
        $"{Figures.Count(progress.Runs, "run")} in {_watch.Elapsed.TotalSeconds:N0} s, {progress.Behaviors:N0} behaviours, "
        + $"the last new one in run {progress.LastNew:N0}; {Figures.Count(progress.Findings, "finding")}"));

    /// <summary>Shows how many states were explored.</summary>
    public void ShowStates(int states) =>
        Show(string.Create(CultureInfo.InvariantCulture, $"{Figures.Count(states, "state")} in {_watch.Elapsed.TotalSeconds:N0} s"));

    /// <summary>Shows how far shrinking is.</summary>
    public void Show(ShrinkProgress progress) => Show(string.Create(
        CultureInfo.InvariantCulture,
        $"{progress.Pass}: {progress.Tries:N0} tried; left: {Figures.Count(progress.Faults, "fault")}, "
        + $"{Figures.Count(progress.Operations, "operation")}, {Figures.Count(progress.Clients, "client")}, "
        + $"{Figures.Count(progress.Nodes, "node")}, {progress.Duration.TotalSeconds:N1} s"));

    /// <summary>Shows the number of hashes tried, and the expected number.</summary>
    public void Show(long hashes, double needed, TimeSpan elapsed)
    {
        lock (_watch)
        {
            Show(string.Create(
                CultureInfo.InvariantCulture,
                $"{hashes:N0} hashes of {needed:N0} on average, "
                + $"{hashes / elapsed.TotalSeconds / 1e6:N1} MH/s, {elapsed.TotalSeconds:N0} s"));
        }
    }

    /// <summary>Shows the current stage.</summary>
    public void ShowStage(string stage) => Show(stage);

    /// <summary>Takes the line away.</summary>
    public void Dispose()
    {
        if (_live && _width > 0) Terminal.Status("", _width);
        _width = 0;
    }

    private void Show(string text)
    {
        if (_shownAt != TimeSpan.MinValue && _watch.Elapsed - _shownAt < (_live ? Pause : PlainPause)) return;

        // If no person is watching, short work prints nothing.
        if (!_live && _watch.Elapsed < PlainPause) return;
        _shownAt = _watch.Elapsed;
        if (_live) _width = Terminal.Status(text, _width);
        else Terminal.Error($"status: {text}");
    }
}
