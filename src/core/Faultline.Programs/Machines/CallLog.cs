namespace Faultline.Programs.Machines;

/// <summary>What programs do, as a hash: two runs with the same hash have done the same.</summary>
/// <param name="writer">Gets the same as lines for people; null for none.</param>
internal sealed class CallLog(TextWriter? writer)
{
    public CallText? Text { get; } = writer is null ? null : new CallText(writer);

    /// <summary>Gets the hash of all that has been added.</summary>
    public ulong Hash { get; private set; } = StableHash.Start;

    /// <summary>Adds an event of a thread.</summary>
    /// <param name="now">The virtual time in nanoseconds.</param>
    /// <param name="thread">The thread's number.</param>
    /// <param name="what">What happened.</param>
    /// <param name="value">A number that belongs to it.</param>
    public void Add(long now, int thread, LogEvent what, long value)
    {
        Hash = StableHash.Mix(StableHash.Mix(StableHash.Mix(Hash, (ulong)now), ((ulong)thread << 8) | (ulong)what), (ulong)value);
        Text?.Add(thread, what, value);
    }

    /// <summary>Adds data that programs exchange.</summary>
    public void Add(ReadOnlySpan<byte> data)
    {
        var hash = StableHash.Of(data);
        Hash = StableHash.Mix(Hash, hash);
        Text?.Add(hash);
    }
}

/// <summary>The kinds of events in the log.</summary>
internal enum LogEvent
{
    Call,
    Result,
    Signal,
    Thread,
    Program,
    Exit,
    Loop,
}
