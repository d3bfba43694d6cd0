using System.Net;
using Faultline.Runtime.Security;

namespace Faultline.Runtime.Transport;

/// <summary>The settings of a process's network.</summary>
internal sealed record NetworkOptions
{
    /// <summary>The identity of this process.</summary>
    public required Identity Self { get; init; }

    /// <summary>The credentials that prove it; null for unencrypted connections, on which every claimed identity is believed.</summary>
    public required Credentials? Credentials { get; init; }

    /// <summary>The nodes that it sends to, each with its address.</summary>
    public required IReadOnlyDictionary<NodeId, EndPoint> Peers { get; init; }

    /// <summary>Maps the address at which a node listens to the one to connect to, for example through a tunnel. Default: the same
    /// address.</summary>
    public Func<NodeId, EndPoint, EndPoint> Way { get; init; } = static (_, address) => address;

    /// <summary>The listening address; null for a client.</summary>
    public EndPoint? Listen { get; init; }

    /// <summary>The system's messages.</summary>
    public required MessageCodec Codec { get; init; }

    /// <summary>Whether a client with this identity may send a message; false for messages between nodes.</summary>
    public Func<Identity, Message, bool> MayAsk { get; init; } = static (_, _) => true;

    /// <summary>The longest frame, in bytes.</summary>
    public int MaxFrameBytes { get; init; } = 16 << 20;

    /// <summary>The maximum number of bytes waiting for one connection; further messages are dropped.</summary>
    public int MaxQueuedBytes { get; init; } = 8 << 20;

    /// <summary>The time limit for a connection's handshake.</summary>
    public TimeSpan HandshakeTimeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>The maximum number of connections in the handshake; beyond it, the oldest of them is closed.</summary>
    public int MaxHandshakes { get; init; } = 512;

    /// <summary>The maximum number of accepted connections; further ones are closed.</summary>
    public int MaxConnections { get; init; } = 4096;

    /// <summary>The number of messages waiting for the loop above which connections are no longer read.</summary>
    public int MaxWaiting { get; init; } = 100_000;
}
