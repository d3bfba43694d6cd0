namespace Faultline.Exploring.Hosts;

/// <summary>A state of a host.</summary>
/// <param name="Host">The host.</param>
/// <param name="Place">The host's place among all hosts.</param>
/// <param name="Said">What its node has reported to observers until then, in its order.</param>
internal sealed record KnownHost(ExploredHost Host, int Place, NodeEvent[] Said)
{
    /// <summary>The hash of all this.</summary>
    public required UInt128 Hash { get; init; }

    /// <summary>The hash of the host alone, which decides what it does next.</summary>
    public required UInt128 Memory { get; init; }

    /// <summary>The hash of what each guarantee has heard from the node.</summary>
    public required UInt128[] Heard { get; init; }

    /// <summary>The steps that were tried from here, in their order.</summary>
    public List<HostStep> Tried { get; } = [];

    /// <summary>When its first timer is due, in ticks; the largest number if there is none, or if times do not matter.</summary>
    public required long FirstDue { get; init; }
}

/// <summary>A message on its way.</summary>
/// <param name="From">The name of the sender.</param>
/// <param name="Sender">The place of the sender.</param>
/// <param name="To">The place of the receiver.</param>
/// <param name="Message">The message.</param>
/// <param name="Hash">The hash of all this.</param>
internal sealed record Packet(NodeId From, int Sender, int To, Message Message, UInt128 Hash);
