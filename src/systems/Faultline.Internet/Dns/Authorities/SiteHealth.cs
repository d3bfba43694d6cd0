using Faultline.Internet.Dns.Wire;

namespace Faultline.Internet.Dns.Authorities;

/// <summary>
/// A site withdraws from the network when it has lost the data centre, so that users reach a healthy one. On 4 October 2021 all sites of
/// Facebook did so at once. With <c>keep-last</c> a site stays unless another one says that it is healthy.
/// </summary>
internal sealed class SiteHealth(DnsWorld world, NodeId self)
{
    private static readonly TimerKind Check = new("check the site");
    private static readonly TimeSpan CheckEvery = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan LostAfter = TimeSpan.FromSeconds(20);
    private static readonly DnsQuestion Question = new(DnsName.Parse("health."), DnsType.Txt, DnsClass.Chaos);

    /// <summary>The time of the last healthy report from each other site, and of the last answer from the data centre.</summary>
    private readonly SortedDictionary<NodeId, long> _healthy = [];

    private bool _hasDataCentre = true;

    /// <summary>Whether users reach this site.</summary>
    public bool IsAnnounced { get; private set; } = true;

    public void OnStart(NodeContext context)
    {
        if (world.Settings.Health == "none") return;
        foreach (var node in world.Authorities) _healthy[node] = context.Clock.GetTimestamp();
        context.SetTimer(Check, CheckEvery);
    }

    public void OnTimer(NodeContext context)
    {
        context.SetTimer(Check, CheckEvery);
        _hasDataCentre = IsRecent(context, world.Primary);
        var isOtherHealthy = world.Secondaries.Any(node => node != self && IsRecent(context, node));
        var isAnnounced = _hasDataCentre || (world.Settings.Health == "keep-last" && !isOtherHealthy);
        if (isAnnounced != IsAnnounced)
        {
            IsAnnounced = isAnnounced;
            var change = isAnnounced ? "announces its addresses again" : "withdraws its addresses: its health check fails";
            context.Emit(new NodeEvent(NodeEventKind.Note, Text: change));
        }

        foreach (var node in world.Authorities)
            if (node != self)
                context.Send(node, new DnsMessage
                {
                    Id = context.Random.Below(1 << 16),
                    Port = SourcePort.Draw(context.Random),
                    Question = Question,
                });
    }

    /// <summary>Answers another site's health check; null for other queries.</summary>
    public DnsMessage? Answer(DnsMessage query) =>
        query.Question == Question ? query.Reply(DnsCode.NoError, _hasDataCentre ? DnsFlags.Authoritative : DnsFlags.None) : null;

    /// <summary>Takes the answer of another site; false if it is none.</summary>
    public bool OnResponse(NodeContext context, NodeId from, DnsMessage response)
    {
        if (response.Question != Question) return false;
        if (from == world.Primary || response.Flags.HasFlag(DnsFlags.Authoritative)) _healthy[from] = context.Clock.GetTimestamp();
        return true;
    }

    private bool IsRecent(NodeContext context, NodeId node) => context.Clock.GetElapsedTime(_healthy[node]) < LostAfter;
}
