namespace Faultline.Internet.Offload.Devices;

/// <summary>The response times of servers' recent answers.</summary>
internal sealed class AnswerTimes
{
    private const int Kept = 100;
    private const int Min = 10;
    private const int Percent = 95;

    private readonly Queue<TimeSpan> _times = new();

    /// <summary>The time within which 95% of the last 100 came; null while there are too few.</summary>
    public TimeSpan? Usual => _times.Count < Min ? null : _times.Order().ElementAt(_times.Count * Percent / 100);

    public void Add(TimeSpan time)
    {
        if (_times.Count == Kept) _times.Dequeue();
        _times.Enqueue(time);
    }
}
