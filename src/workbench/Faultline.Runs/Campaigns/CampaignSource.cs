using System.Diagnostics;
using Faultline.Jobs;
using Faultline.Programs.Machines;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Campaigns;

/// <summary>The source of a campaign's trials. They run here or on a farm, and one tally counts them.</summary>
public abstract class CampaignSource
{
    private readonly Stopwatch _watch = Stopwatch.StartNew();

    private protected CampaignSource(RunSetup setup, CampaignTally tally) => (Setup, Tally) = (setup, tally);

    /// <summary>Gets what the trials have shown, however the campaign has ended.</summary>
    public CampaignTally Tally { get; }

    /// <summary>Gets the system and the settings that the trials vary.</summary>
    internal RunSetup Setup { get; }

    /// <summary>Gets the limits. The workers of a farm decide their own number of threads.</summary>
    internal abstract (int Runs, TimeSpan? Time, bool KeepGoing, int Threads) Limits { get; }

    /// <summary>Gets what the workers of a farm need to choose and perform each trial.</summary>
    internal abstract FarmOrder Order { get; }

    /// <summary>Gets the lock that guards the source and its tally on this machine.</summary>
    private protected Lock Gate { get; } = new();

    /// <summary>Gets or sets the number of trials that have begun on this machine, and count for the limit.</summary>
    private protected int Begun { get; set; }

    /// <summary>Gets or sets whether no further trial begins on this machine. Those under way finish.</summary>
    private protected bool IsOver { get; set; }

    private protected TimeSpan Elapsed => _watch.Elapsed;

    /// <summary>Runs the trials. Call it once.</summary>
    /// <param name="farm">The farm that performs them; null for this machine.</param>
    /// <param name="cancellation">Stops the campaign without an exception. The tally has the runs until then.</param>
    /// <exception cref="BadInputException">A seed is refused, or every trial of a search.</exception>
    /// <exception cref="FarmException">The farm cannot be used.</exception>
    public void Run(FarmChoice? farm, CancellationToken cancellation)
    {
        var before = CpuTime.Used;
        try
        {
            if (farm is not null) farm.Run(this, cancellation);
            else Threads.Run(() => Work(cancellation), Math.Min(Math.Max(1, Limits.Threads), Limits.Runs));
            if (Tally is { Runs: 0, Refusals: [var first, ..] }) throw new BadInputException(first.Reason);
        }
        catch (OperationCanceledException) when (cancellation.IsCancellationRequested)
        {
            // The trials that were under way do not count.
        }
        catch (Exception error)
        {
            Tally.Error = error.Message;
            throw;
        }
        finally
        {
            Finish();
            if (farm is null) Tally.CpuTime = CpuTime.Used - before;
            (Tally.WallTime, Tally.IsStopped) = (Elapsed, cancellation.IsCancellationRequested);
        }
    }

    /// <summary>Counts a trial that a farm has performed. They come in the order of their numbers, from 0.</summary>
    internal abstract void Receive(int number, SeedReport run);

    /// <summary>Takes the sums of a farm's coordinator, and at the end the lessons that it has kept.</summary>
    internal virtual void Follow(Tally sums, IReadOnlyList<Lesson> lessons)
    {
    }

    /// <summary>Chooses the next trial on this machine, within the gate.</summary>
    /// <returns>The work that performs and counts it, outside the gate.</returns>
    private protected abstract Action Choose(int number, CancellationToken cancellation);

    /// <summary>Completes the tally, when no more trials follow.</summary>
    private protected abstract void Finish();

    private void Work(CancellationToken cancellation)
    {
        try
        {
            while (Next(cancellation) is { } trial) trial();
        }
        catch
        {
            lock (Gate) IsOver = true;
            throw;
        }
    }

    private Action? Next(CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        lock (Gate)
        {
            var isOver = IsOver || Tally.IsHopeless || Begun >= Limits.Runs || Elapsed >= Limits.Time;
            return isOver ? null : Choose(Begun++, cancellation);
        }
    }
}
