namespace Faultline.Testing.Networks;

/// <summary>TCP settings. The defaults are those of Linux.</summary>
public sealed record StreamOptions
{
    /// <summary>Gets the maximum segment size in bytes. Default: 1448, as on Ethernet.</summary>
    public int SegmentBytes { get; init; } = 1448;

    /// <summary>Gets the size of the send and receive buffers in bytes. Default: 64 KiB.</summary>
    public int BufferBytes { get; init; } = 64 * 1024;

    /// <summary>Gets the maximum number of connections that wait to be accepted. Default: 512.</summary>
    public int Backlog { get; init; } = 512;

    /// <summary>Gets the connect timeout. Default: 127 s.</summary>
    public TimeSpan OpenTimeout { get; init; } = TimeSpan.FromSeconds(127);

    /// <summary>Gets the time without an acknowledgement after which a connection is closed. Default: 924.6 s.</summary>
    public TimeSpan GiveUpAfter { get; init; } = TimeSpan.FromSeconds(924.6);

    /// <summary>Gets the minimum retransmission timeout. Default: 200 ms.</summary>
    public TimeSpan LeastTimeout { get; init; } = TimeSpan.FromMilliseconds(200);

    /// <summary>
    /// Gets whether the bytes of one write can arrive in two parts, where the seed says. Default: true.
    /// </summary>
    public bool CutsStreams { get; init; } = true;
}
