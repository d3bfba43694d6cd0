namespace Faultline.Simulation.Transport;

/// <summary>The options of one socket, with the defaults of Linux (<c>tcp(7)</c>, <c>socket(7)</c>).</summary>
/// <remarks>An accepted socket begins with a copy of its listener's.</remarks>
internal sealed record TcpOptions
{
    /// <summary><c>wmem_max</c> and <c>rmem_max</c>.</summary>
    public const int MaxBuffer = 212_992;

    /// <summary>Gets the maximum segment size between hosts, as on Ethernet.</summary>
    public int SegmentBytes { get; init; } = 1448;

    /// <summary>Gets the size of a buffer that has no size of its own.</summary>
    public int BufferBytes { get; init; } = 128 * 1024;

    /// <summary>Gets the time that <c>tcp_syn_retries</c> gives a connection to open.</summary>
    public TimeSpan OpenTimeout { get; init; } = TimeSpan.FromSeconds(127);

    /// <summary>Gets the time that <c>tcp_retries2</c> gives data to be acknowledged.</summary>
    public TimeSpan GiveUpAfter { get; init; } = TimeSpan.FromSeconds(924.6);

    /// <summary>Gets <c>TCP_RTO_MIN</c>.</summary>
    public TimeSpan LeastTimeout { get; init; } = TimeSpan.FromMilliseconds(200);

    /// <summary>Gets whether the bytes of one write can arrive in two parts, where the seed says.</summary>
    public bool CutsStream { get; init; } = true;

    /// <summary>Gets or sets the number of bytes that <c>SO_SNDBUF</c> allows; null for the default.</summary>
    public int? SendBuffer { get; set; }

    /// <summary>Gets or sets the number of bytes that <c>SO_RCVBUF</c> allows; null for the default.</summary>
    public int? ReceiveBuffer { get; set; }

    /// <summary>Gets or sets <c>SO_REUSEADDR</c>.</summary>
    public bool ReusesAddress { get; set; }

    /// <summary>Gets or sets <c>SO_REUSEPORT</c>.</summary>
    public bool ReusesPort { get; set; }

    /// <summary>Gets or sets <c>IPV6_V6ONLY</c>.</summary>
    public bool IsV6Only { get; set; }

    /// <summary>Gets or sets <c>TCP_NODELAY</c>.</summary>
    public bool NoDelay { get; set; }

    /// <summary>Gets or sets <c>SO_LINGER</c>; null if it is off.</summary>
    public TimeSpan? Linger { get; set; }

    /// <summary>Gets or sets <c>SO_KEEPALIVE</c>.</summary>
    public bool KeepsAlive { get; set; }

    /// <summary>Gets or sets <c>TCP_KEEPIDLE</c>.</summary>
    public TimeSpan KeepIdle { get; set; } = TimeSpan.FromHours(2);

    /// <summary>Gets or sets <c>TCP_KEEPINTVL</c>.</summary>
    public TimeSpan KeepInterval { get; set; } = TimeSpan.FromSeconds(75);

    /// <summary>Gets or sets <c>TCP_KEEPCNT</c>.</summary>
    public int KeepCount { get; set; } = 9;

    /// <summary>Gets or sets <c>TCP_USER_TIMEOUT</c>; zero for none.</summary>
    public TimeSpan UserTimeout { get; set; }

    /// <summary>Gets what Linux makes of a value of <c>SO_SNDBUF</c>: twice as much, for its own bookkeeping.</summary>
    public static int SendBufferFor(int asked) => Math.Max(4608, 2 * (asked is < 0 or > MaxBuffer ? MaxBuffer : asked));

    /// <summary>Gets the same for <c>SO_RCVBUF</c>. Half of it holds data.</summary>
    public static int ReceiveBufferFor(int asked) =>
        Math.Max(2304, 2 * (asked is < 0 or > MaxBuffer ? MaxBuffer : asked));
}
