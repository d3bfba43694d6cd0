using Faultline.Programs.Supervision;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Probing;

/// <summary>
/// Follows the connections that were open when the faults ended, until TCP has revived or ended them.
/// </summary>
/// <remarks>Until then a program cannot know that anything is wrong, so it is not to blame.</remarks>
internal sealed class StalledConnections
{
    /// <summary>The default of keep-alive, over two hours, is an outage that lasts.</summary>
    private static readonly TimeSpan LongestKeepAlive = TimeSpan.FromMinutes(20);

    private readonly List<(IConnectionEnd Connection, bool IsOfCaller)> _open;
    private readonly TimeSpan _healed;

    public StalledConnections(Supervisor[] nodes, TimeSpan healed)
    {
        (_healed, Until, CallersUntil) = (healed, healed, healed);
        _open =
        [
            .. nodes.Select(static node => node.Host.Stack).SelectMany(static stack => stack.Ends
                .Where(one => one.Peer != stack.Id && !one.Peer.IsClient)
                .Select(static one => (one, one.IsCaller))),
        ];
    }

    /// <summary>Gets the last time at which one of them waited.</summary>
    public TimeSpan Until { get; private set; }

    /// <summary>Gets the same for the ends that have opened their connections.</summary>
    public TimeSpan CallersUntil { get; private set; }

    public void Poll(TimeSpan now)
    {
        var sinceHealed = (now - _healed).Ticks;
        _open.RemoveAll(one => one.Connection is { HasOwner: false } or { State: TcpState.Close or TcpState.TimeWait }
            || one.Connection.Silence < sinceHealed);
        foreach (var (_, isOfCaller) in _open.Where(static one => one.Connection.WouldNoticeLoss(LongestKeepAlive)))
            (Until, CallersUntil) = (now, isOfCaller ? now : CallersUntil);
    }
}
