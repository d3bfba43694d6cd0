namespace Faultline.Systems.Bitcoin.Sync;

/// <summary>The limits and timeouts for downloading headers and blocks.</summary>
internal sealed class SyncSettings(SystemOptions options)
{
    /// <summary>The maximum number of blocks requested from one peer at once (Bitcoin Core, MAX_BLOCKS_IN_TRANSIT_PER_PEER).</summary>
    public const int MaxInFlight = 16;

    /// <summary>The maximum number of blocks to download ahead of the last connected one (Bitcoin Core, BLOCK_DOWNLOAD_WINDOW).</summary>
    public const int Window = 1024;

    /// <summary>The maximum number of new blocks announced by headers instead of a hash (Bitcoin Core, MAX_BLOCKS_TO_ANNOUNCE).</summary>
    public const int MaxAnnounced = 8;

    /// <summary>The number of messages with unconnected headers that counts as misbehaviour.</summary>
    public const int MaxUnconnected = 10;

    /// <summary>The number of consecutive timeouts after which a peer is disconnected.</summary>
    public const int MaxTimeouts = 3;

    private readonly TimeSpan _blockTimeout = TimeSpan.FromSeconds(options.Number("block-timeout", 0, 86_400));

    /// <summary>Whether headers are kept only after they show enough work. Otherwise all valid ones are.</summary>
    public bool CountsWorkFirst { get; } = options.IsOn("presync");

    /// <summary>The intended average time between blocks.</summary>
    public TimeSpan BlockInterval { get; } = TimeSpan.FromSeconds(options.Number("block-interval"));

    /// <summary>The timeout for a requested block.</summary>
    public TimeSpan BlockTimeout => _blockTimeout > TimeSpan.Zero
        ? _blockTimeout
        : BitcoinSettings.Between(BlockInterval / 5, TimeSpan.FromSeconds(20), TimeSpan.FromMinutes(10));

    /// <summary>The timeout for requested headers.</summary>
    public TimeSpan HeadersTimeout { get; } = TimeSpan.FromSeconds(20);

    /// <summary>
    /// The time for which a peer may stall the whole download. It doubles after each timeout, up to <see cref="LongestStall"/>.
    /// </summary>
    public TimeSpan StallTimeout { get; } = TimeSpan.FromSeconds(2);

    /// <summary>The maximum of that time.</summary>
    public TimeSpan LongestStall { get; } = TimeSpan.FromSeconds(64);

    /// <summary>The time after which a peer with less total work than the node gets a ping, and after which it is then
    /// disconnected.</summary>
    public TimeSpan BehindTimeout => 2 * BlockInterval;

    /// <summary>The time without a new block after which the node looks for one more peer (Bitcoin Core: three intervals).</summary>
    public TimeSpan StaleAfter => 3 * BlockInterval;

    /// <summary>If the best block is older than this, the node is still catching up (Bitcoin Core: 24 h).</summary>
    public TimeSpan CatchingUpAfter => 144 * BlockInterval;
}
