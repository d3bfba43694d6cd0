using System.Globalization;
using Faultline.Workbench;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Snapshots;

namespace Faultline.Web.Runs;

/// <summary>The runs that pages show. Old ones are forgotten: a page can always start its run again.</summary>
internal sealed class RunShelf
{
    private const int MaxRuns = 32;

    private readonly Lock _lock = new();
    private readonly Dictionary<string, WebRun> _runs = [];
    private readonly Queue<string> _order = new();
    private readonly HashSet<string> _replaced = [];

    /// <summary>A fault by hand makes another run with the same past, which goes on from one of these.</summary>
    private readonly SnapshotStore _snapshots = new() { Interval = TimeSpan.FromSeconds(1) };

    private long _last;

    /// <summary>Is told of each run that starts, with its name.</summary>
    public Action<string, WebRun>? OnAdded { get; set; }

    /// <summary>Starts a run.</summary>
    /// <param name="setup">The run.</param>
    /// <param name="replaced">The name of a run that is no longer watched; null for none.</param>
    /// <returns>Its name.</returns>
    public string Add(RunSetup setup, string? replaced)
    {
        lock (_lock)
        {
            if (replaced is not null && _runs.Remove(replaced, out var earlier))
            {
                _replaced.Add(replaced);
                earlier.Dispose();
            }

            var name = (++_last).ToString(CultureInfo.InvariantCulture);
            _runs.Add(name, new WebRun(setup, _snapshots));
            OnAdded?.Invoke(name, _runs[name]);
            _order.Enqueue(name);
            if (_order.Count > MaxRuns && _runs.Remove(_order.Dequeue(), out var oldest)) oldest.Dispose();
            return name;
        }
    }

    /// <exception cref="OperationCanceledException">Its page shows another run now.</exception>
    /// <exception cref="BadInputException">It is not there any more.</exception>
    public WebRun Find(string? name)
    {
        lock (_lock)
        {
            if (name is not null && _replaced.Contains(name)) throw new OperationCanceledException();
            return name is not null && _runs.TryGetValue(name, out var run)
                ? run
                : throw new BadInputException("This run is no longer open: run it again.");
        }
    }
}
