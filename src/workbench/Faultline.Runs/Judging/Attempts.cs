namespace Faultline.Workbench.Judging;

/// <summary>How some operations have fared, such as the writes of one client.</summary>
internal sealed class Attempts
{
    /// <summary>A single operation can fail long after a fault, on a connection from before it.</summary>
    private const int MinFailures = 3;

    /// <summary>The beginnings of the last ones without a response, since the last response.</summary>
    private readonly Queue<TimeSpan> _failures = [];

    /// <summary>Gets when the last one with a response began; null if none had one.</summary>
    public TimeSpan? Served { get; private set; }

    /// <summary>Gets when the first one without a response since then began; null if there is none.</summary>
    public TimeSpan? FailingFrom { get; private set; }

    /// <summary>Gets when the last one ended.</summary>
    public TimeSpan Ended { get; private set; }

    /// <summary>Gets the longest time between two of them.</summary>
    public TimeSpan LongestPause { get; private set; }

    /// <summary>Gets the error of the last one; empty for none.</summary>
    public string Error { get; private set; } = "";

    /// <summary>Gets whether the last one had a response.</summary>
    public bool Work => Served is not null && FailingFrom is null;

    public void Add(TimeSpan begun, OperationLine end, bool isResponse)
    {
        if ((Served ?? FailingFrom) is not null && begun - Ended > LongestPause) LongestPause = begun - Ended;
        (Ended, Error) = (end.Time, end.Error);
        if (isResponse)
        {
            (Served, FailingFrom) = (Served > begun ? Served : begun, null);
            _failures.Clear();
            return;
        }

        FailingFrom ??= begun;
        _failures.Enqueue(begun);
        if (_failures.Count > MinFailures) _failures.Dequeue();
    }

    /// <summary>
    /// Gets for how long after a time they have all failed; zero unless several of them began after it.
    /// </summary>
    public TimeSpan FailingAfter(TimeSpan time) => _failures.Count(begun => begun >= time) < MinFailures
        ? TimeSpan.Zero
        : Ended - (FailingFrom > time ? FailingFrom.Value : time);
}
