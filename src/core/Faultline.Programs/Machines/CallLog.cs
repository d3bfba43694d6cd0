using System.Globalization;

namespace Faultline.Programs.Machines;

/// <summary>What programs do, as a hash: two runs with the same hash have done the same.</summary>
/// <param name="writer">Gets each line as well, to find the first difference between two runs; null for none.</param>
internal sealed class CallLog(TextWriter? writer)
{
    public TextWriter? Writer { get; } = writer;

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
        Writer?.WriteLine(string.Create(CultureInfo.InvariantCulture, $"{now} {thread} {what} {value}"));
    }

    /// <summary>Adds data that programs exchange.</summary>
    public void Add(ReadOnlySpan<byte> data)
    {
        var hash = StableHash.Of(data);
        Hash = StableHash.Mix(Hash, hash);
        Writer?.WriteLine(string.Create(CultureInfo.InvariantCulture, $"  data {hash:x16}"));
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
