namespace Faultline.Simulation.Transport;

/// <summary>One end of a TCP connection as faults and probes see it, whichever kernel keeps it.</summary>
internal interface IConnectionEnd
{
    /// <summary>Gets what tells its connection from all others. Both ends have the same.</summary>
    ulong Id { get; }

    NodeId Peer { get; }

    ConnectionKey Key { get; }

    TcpState State { get; }

    /// <summary>Gets whether a program has it open.</summary>
    bool HasOwner { get; }

    /// <summary>Gets whether it has asked for the connection.</summary>
    bool IsCaller { get; }

    /// <summary>Gets the number of bytes that have arrived without a gap.</summary>
    long Received { get; }

    /// <summary>Gets the number of bytes that it has sent at least once.</summary>
    long Sent { get; }

    /// <summary>Gets whether bytes have arrived that its program has not read.</summary>
    bool HasUnread { get; }

    /// <summary>Gets the ticks since it last heard of the other end.</summary>
    long Silence { get; }

    /// <summary>Gets whether its kernel sends again, or has keep-alive that gives up within a time.</summary>
    bool WouldNoticeLoss(TimeSpan within);
}

/// <summary>A real kernel's network device, which takes the place of a host's simulated TCP and UDP.</summary>
internal interface IWire
{
    /// <summary>Gets the ends of the connections that its kernel has.</summary>
    IEnumerable<IConnectionEnd> Ends { get; }

    /// <summary>Gives its kernel a packet.</summary>
    void Deliver(NodeId from, IpPacket packet);
}
