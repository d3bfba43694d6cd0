using System.Diagnostics;
using System.Text.Json;
using Faultline.Exploring.Copies;
using Faultline.Programs.Snapshots;
using Faultline.Simulation.Searches;
using Faultline.Workbench.Files;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Snapshots;

/// <summary>Keeps moments of runs of programs, so that a later run with the same past can go on from there.</summary>
/// <remarks>
/// It changes no run, only the time that one takes. Snapshots are in the memory of this process, and the one that was
/// not used for longest goes first. Runs on several threads can share it.
/// </remarks>
public sealed class SnapshotStore
{
    private readonly Lock _gate = new();

    /// <summary>The one that was used last comes last.</summary>
    private readonly List<(string Run, RunSnapshot Snapshot)> _kept = [];

    private TimeSpan _cost = TimeSpan.FromMilliseconds(50);

    /// <summary>Gets the most bytes that its snapshots take. Default: an eighth of the memory, at most 2 GiB.</summary>
    public long MaxBytes { get; init; } = Math.Min(2L << 30, GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / 8);

    /// <summary>Gets the virtual time between moments that runs may save; null for only those before faults.</summary>
    public TimeSpan? Interval { get; init; }

    /// <summary>Gets why runs start from nothing, with the name of the program; null while they need not.</summary>
    public string? Obstacle { get; private set; }

    /// <summary>Gets the number of runs that have gone on from a snapshot.</summary>
    public int Resumed { get; private set; }

    /// <summary>Gets the number of bytes that its snapshots take now.</summary>
    public long Bytes
    {
        get
        {
            lock (_gate) return _kept.Sum(static one => one.Snapshot.Size);
        }
    }

    /// <summary>Gets how many times as long as its snapshot the way to a moment must take, to be worth one.</summary>
    internal int Gain { get; init; } = 6;

    /// <summary>Gets whether runs save only their roots, because later ones differ in more than their faults.</summary>
    internal bool KeepsOnlyRoots { get; init; }

    /// <summary>Repeats a run from nothing, so that no accusation rests on a snapshot alone.</summary>
    /// <param name="run">A run that may have gone on from a snapshot.</param>
    /// <param name="setup">That run, as it was started.</param>
    /// <param name="options">The options for the repetition.</param>
    /// <returns>The repetition. If it differs, later runs start from nothing too.</returns>
    public CompletedRun Confirm(CompletedRun run, RunSetup setup, RunOptions options)
    {
        ArgumentNullException.ThrowIfNull(run);
        ArgumentNullException.ThrowIfNull(options);
        if (Resumed == 0 || !run.Setup.HasPrograms) return run;
        var again = Runner.Run(setup, options with { Snapshots = null });
        if (again.Report.TraceHash != run.Report.TraceHash)
            GiveUp($"a run of {run.Setup.Settings.System} had a different execution with a snapshot than without one");
        return again;
    }

    /// <summary>Gets the times at which a run may be saved, in order.</summary>
    internal IEnumerable<TimeSpan> MomentsOf(RunSetup setup) => KeepsOnlyRoots ? [] : setup.Plan.Faults
        .Select(static fault => fault.Start - ProgramRun.Lead)
        .Concat(Interval is { } step
            ? Enumerable.Range(1, (int)Math.Min(setup.Settings.Duration / step, 10_000)).Select(count => step * count)
            : [])
        .Distinct().Order();

    /// <summary>Gets whether a moment is worth a snapshot after so much real time since the last one.</summary>
    internal bool IsWorth(TimeSpan work) => work > Gain * _cost;

    /// <summary>Saves a run as it is now.</summary>
    /// <returns>The snapshot; null if there cannot be one.</returns>
    internal RunSnapshot? Save(OpenRun run, ProgramRecord record, RunSetup setup, RunOptions options)
    {
        var watch = Stopwatch.StartNew();
        try
        {
            var snapshot = run.Save(Copy, record);
            if (snapshot.Size > MaxBytes) GiveUp($"a snapshot would take {Figures.Bytes(snapshot.Size)} of memory");
            lock (_gate)
            {
                // The first one takes many times as long as the others, because its code is compiled.
                if (_kept.Count > 0) _cost = watch.Elapsed;
                _kept.Add((snapshot.IsRoot ? NameOfRoot(setup, options) : NameOf(setup, options), snapshot));
                while (Bytes > MaxBytes) _kept.RemoveAt(0);
            }

            return snapshot;
        }
        catch (SnapshotException error)
        {
            if (!error.IsPassing) GiveUp(error.Message);
            return null;
        }
    }

    /// <summary>Saves a run whose past its settings do not tell, and so does not keep the snapshot.</summary>
    /// <returns>The snapshot; null if there cannot be one.</returns>
    internal RunSnapshot? SaveApart(OpenRun run, ProgramRecord record)
    {
        try
        {
            return Obstacle is null ? run.Save(Copy, record) : null;
        }
        catch (SnapshotException)
        {
            return null;
        }
    }

    /// <summary>Goes on from the latest snapshot that precedes a run.</summary>
    /// <returns>The snapshot, with the run and its record; null if there is none.</returns>
    internal (RunSnapshot, (OpenRun, object?))? Resume(
        RunSetup setup, RunOptions options, Future future, TimeSpan? latest)
    {
        // A survey of functions needs all of the run that follows the start.
        var own = options.Observer is RunFeatures { WantsFunctions: true } ? null : NameOf(setup, options);
        var root = setup.Settings.BootSeed is null ? null : NameOfRoot(setup, options);
        var limit = TimeSpan.FromTicks(
            Math.Max(setup.Settings.Duration.Ticks, ((ProgramSystem)setup.System).Spec.StartLimit.Ticks));
        RunSnapshot? found;
        lock (_gate)
        {
            (var name, found) = _kept
                .Where(one => (one.Run == own || (one.Run == root && one.Snapshot.Time < limit))
                    && !(one.Snapshot.Time > latest))
                .OrderBy(static one => one.Snapshot.IsRoot).ThenByDescending(static one => one.Snapshot.Time)
                .FirstOrDefault(one => one.Snapshot.Precedes(future));
            if (found is null || Obstacle is not null) return null;
            _kept.Remove((name, found));
            _kept.Add((name, found));
            Resumed++;
        }

        try
        {
            return (found, found.Resume(future, options.Cancellation));
        }
        catch (SnapshotException error)
        {
            GiveUp(error.Message);
            return null;
        }
    }

    /// <summary>Identifies a run, apart from its plan and the kinds of faults that were asked for.</summary>
    /// <remarks>The duration of an experiment only says when its faults have ended.</remarks>
    private static string NameOf(RunSetup setup, RunOptions options) => NameOf(setup, options, setup.Settings with
    {
        Faults = "",
        Duration = setup.Settings.Probes is null ? setup.Settings.Duration : default,
    });

    /// <summary>Identifies the start of a run with a boot seed.</summary>
    private static string NameOfRoot(RunSetup setup, RunOptions options)
    {
        var system = (ProgramSystem)setup.System;
        return $"root {string.Join(", ", SharedStart.OfClients(system, setup.Settings))} "
            + NameOf(setup, options, SharedStart.Of(system, setup.Settings));
    }

    private static string NameOf(RunSetup setup, RunOptions options, RunSettings settings) =>
        $"{setup.Engine.Build} {options.Results} {options.Observer is null} "
        + JsonSerializer.Serialize(settings, RunJson.Default.RunSettings);

    private static (object, IReadOnlyCollection<object>) Copy(object state, Func<object, object?> substitute) =>
        GraphCopy.Of(state, part =>
            part is ProgramSystem or Binding.BoundCluster or RunSetup or RunOptions ? part : substitute(part));

    private void GiveUp(string reason)
    {
        lock (_gate)
        {
            Obstacle ??= reason;
            _kept.Clear();
        }
    }
}
