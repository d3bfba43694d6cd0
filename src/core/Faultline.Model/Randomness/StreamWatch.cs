namespace Faultline.Model.Randomness;

/// <summary>Finds out whether a run draws from any stream that <see cref="Prng.Stream"/> creates until the watch is disposed.</summary>
/// <remarks>It sees the streams of all threads, so it is for a process with one run at a time. It changes no random number.</remarks>
public sealed class StreamWatch : IDisposable
{
    private readonly List<(Prng Stream, ulong State)> _streams = [];

    /// <summary>Begins to watch, in place of any earlier watch.</summary>
    public StreamWatch() => Current = this;

    /// <summary>Gets whether a number has been drawn from one of the streams.</summary>
    public bool HasDrawn => _streams.Exists(static one => one.Stream.State != one.State);

    internal static StreamWatch? Current { get; private set; }

    /// <summary>Stops watching new streams.</summary>
    public void Dispose()
    {
        if (Current == this) Current = null;
    }

    internal void Add(Prng stream) => _streams.Add((stream, stream.State));
}
