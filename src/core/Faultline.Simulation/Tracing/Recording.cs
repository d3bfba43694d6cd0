using Faultline.Simulation.Worlds;

namespace Faultline.Simulation.Tracing;

/// <summary>Records every step of a world within a time window.</summary>
/// <remarks>
/// Runs are repeatable, so there is no need to record everything: run once for the verdict, and then again to record the interesting
/// window.
/// </remarks>
/// <param name="from">The start of the window.</param>
/// <param name="until">The end of the window, inclusive.</param>
/// <param name="most">The maximum number of entries; later ones are omitted.</param>
public sealed class Recording(TimeSpan from, TimeSpan until, int most = Recording.MaxEntries) : WorldObserver
{
    /// <summary>The default maximum number of entries, of about 100 bytes each without messages.</summary>
    public const int MaxEntries = 5_000_000;

    /// <inheritdoc cref="MaxEntries"/>
    [Obsolete("Use MaxEntries.")]
    public const int MostEntries = MaxEntries;

    private readonly List<TraceEntry> _entries = [];

    /// <summary>Creates a recording of the whole run.</summary>
    public Recording()
        : this(TimeSpan.Zero, TimeSpan.MaxValue)
    {
    }

    public override bool WantsTrace => true;

    /// <summary>The recorded entries, in order.</summary>
    public IReadOnlyList<TraceEntry> Entries => _entries;

    /// <summary>The number of entries that were omitted because of the maximum.</summary>
    public long Omitted { get; private set; }

    public override void OnTrace(in TraceEntry entry)
    {
        if (entry.Time < from || entry.Time > until) return;
        if (_entries.Count < most) _entries.Add(entry);
        else Omitted++;
    }
}
