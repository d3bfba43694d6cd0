namespace Faultline.Exploring.Storage;

/// <summary>States that wait to be explored, in the order in which they were found.</summary>
/// <param name="memory">The number of bytes that it may keep in memory.</param>
internal sealed class StateQueue(long memory) : IDisposable
{
    private readonly Spool<int> _numbers = new(memory);

    /// <summary>The numbers that were read last, so that most states need no read of their own.</summary>
    private int[] _window = new int[1 << 10];
    private long _windowStart, _windowEnd, _next;

    public bool IsEmpty => _next == _numbers.Count;

    public void Add(ReadOnlySpan<int> state)
    {
        _numbers.Add(state.Length);
        _numbers.Add(state);
    }

    /// <summary>Removes the next state. Its numbers are valid until the next call.</summary>
    public ReadOnlySpan<int> Take() => Take(Take(1)[0]);

    public void Clear()
    {
        _numbers.Clear();
        _windowStart = _windowEnd = _next = 0;
    }

    public void Dispose() => _numbers.Dispose();

    private ReadOnlySpan<int> Take(int count)
    {
        if (_next + count > _windowEnd)
        {
            if (count > _window.Length) _window = new int[count];
            (_windowStart, _windowEnd) = (_next, _next + _numbers.Read(_next, _window).Length);
        }

        _next += count;
        return _window.AsSpan((int)(_next - count - _windowStart), count);
    }
}
