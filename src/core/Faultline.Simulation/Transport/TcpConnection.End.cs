namespace Faultline.Simulation.Transport;

// What faults and probes see of a connection.
internal sealed partial class TcpConnection : IConnectionEnd
{
    bool IConnectionEnd.HasOwner => Owner is not null;

    bool IConnectionEnd.IsCaller => _stack.Ports.FindListener(Key) is null;

    long IConnectionEnd.Received => Inbound.Received;

    long IConnectionEnd.Sent => Outbound.Highest;

    bool IConnectionEnd.HasUnread => Inbound.Unread > 0;

    bool IConnectionEnd.WouldNoticeLoss(TimeSpan within) => RoundTrip.BackOffs > 0
        || (Options.KeepsAlive && Options.KeepIdle + (Options.KeepCount * Options.KeepInterval) <= within);
}
