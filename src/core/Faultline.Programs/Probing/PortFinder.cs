using Faultline.Programs.Protocols;
using Faultline.Programs.Supervision;

namespace Faultline.Programs.Probing;

/// <summary>Finds the ports that speak HTTP during a baseline, by what they say and never by their numbers.</summary>
/// <param name="cluster">The cluster, which has probes.</param>
/// <param name="nodes">Its nodes.</param>
/// <param name="probes">The list to which it adds, and from which it drops.</param>
internal sealed class PortFinder(ProgramCluster cluster, Supervisor[] nodes, List<Probe> probes)
{
    private const int Unavailable = 503;

    /// <summary>A database logs a request as an attack, so its callers get this time to show its protocol.</summary>
    private static readonly TimeSpan TimeForCallers = TimeSpan.FromSeconds(3);

    private readonly HashSet<(NodeId, int)> _tried = [];
    private readonly List<SiteFinder> _sites = [];

    /// <inheritdoc cref="ProbeResult.Dropped"/>
    public List<ProbeState> Dropped { get; } = [];

    private ProbeOptions Options => cluster.Probes!;

    /// <summary>Adds a probe for each new port that may speak HTTP.</summary>
    /// <param name="elapsed">The time since the baseline began.</param>
    public void AddNew(TimeSpan elapsed)
    {
        foreach (var node in nodes.Where(node => ProcessWatch.Runs(node) && !Options.WithoutHttp.Contains(node.Id)))
        {
            foreach (var port in node.Ports.Open.Where(port => !_tried.Contains((node.Id, port))))
            {
                var protocol = ProtocolAt(node, port);
                if (protocol is null && elapsed < TimeForCallers && IsNeededByOthers(node)) continue;
                _tried.Add((node.Id, port));
                if (MayBeHttp(protocol)) AddRoot(node, port, protocol == ProtocolNames.Tls ? "https" : "http");
            }
        }

        foreach (var finder in _sites)
        {
            if (finder.Poll() is { } url) AddSite(finder, url);
        }
    }

    /// <summary>Gives up the ports that speak no HTTP, and those whose root has only errors.</summary>
    /// <param name="now">The time.</param>
    /// <param name="patience">The time for which a port may fail while its server warms up.</param>
    public void DropFailing(TimeSpan now, TimeSpan patience)
    {
        var failing = probes.OfType<HttpProbe>()
            .Where(static probe => probe is { IsNamed: false, Failure: not null, StandbyStatus: null }).ToList();
        foreach (var probe in failing)
        {
            var state = probe.StateOf(Standing.Open);
            var hasHadItsTime = now - state.FirstFailure!.Time.From >= patience;
            var isOtherProtocol = probe.IsForeign || !MayBeHttp(ProtocolAt(probe.Host, probe.Port));
            if (hasHadItsTime && IsStandby(probe))
            {
                probe.StandbyStatus = Unavailable;
            }
            else if (isOtherProtocol || !state.Ports.Contains(probe.Port) || (hasHadItsTime && !MustWork(probe)))
            {
                probes.Remove(probe);
                Dropped.Add(state);
            }
        }
    }

    private static bool MayBeHttp(string? protocol) => protocol is null or ProtocolNames.Http or ProtocolNames.Tls;

    private static string? ProtocolAt(Supervisor node, int port) =>
        node.Host.Machine.Conversations.ProtocolAt(node.Id, port);

    private static int? Published(Supervisor node, int port) => node.Policy.Network?.Ports
        .Where(mapping => mapping.Target == port).Select(static mapping => (int?)mapping.Published).FirstOrDefault();

    private static bool IsStandby(HttpProbe probe) =>
        probe.Last?.Status == Unavailable && probe.Replicas.Any(static replica => replica.Last is { IsSuccess: true });

    /// <summary>Only a published port must work, and only if nothing else tells whether its service does.</summary>
    private bool MustWork(HttpProbe probe) => probe.Last is not null && Published(probe.Host, probe.Port) is not null
        && probe.Host.Policy.HealthCheck is null && cluster.Clients.Count + Options.Urls.Count == 0;

    private bool IsNeededByOthers(Supervisor node) => Array.Exists(nodes, other =>
        other.Version.After.Contains(node.Id) || other.Policy.DependsOn.Any(needed => needed.Host == node.Id));

    private void AddRoot(Supervisor node, int port, string scheme)
    {
        var root = Add(node, port, new Uri($"{scheme}://localhost:{Published(node, port) ?? port}/"));
        _sites.Add(new SiteFinder(root, SiteNames.For(node, nodes)));
    }

    /// <summary>Adds a probe for a URL that works, in place of a root that does not.</summary>
    private void AddSite(SiteFinder finder, Uri url)
    {
        var root = finder.Root;
        if (finder.IsRootRefused)
        {
            probes.Remove(root);
            Dropped.RemoveAll(state => state.Host == root.Host.Id && state.Port == root.Port);
        }

        var added = Add(root.Host, root.Port, url);
        if (url.Host == root.Url.Host && url.PathAndQuery == "/") finder.Root = added;
    }

    private HttpProbe Add(Supervisor node, int port, Uri url)
    {
        var added = new HttpProbe(node, port, url, isNamed: false);
        probes.Add(added);
        var replicas = probes.OfType<HttpProbe>().Where(probe => !probe.IsNamed && probe.Port == port
            && probe.Url.Host == url.Host && probe.Url.PathAndQuery == url.PathAndQuery
            && cluster.ProgramOf(probe.Host.Id) == cluster.ProgramOf(node.Id)).ToList();
        foreach (var probe in replicas) probe.Replicas = replicas;
        return added;
    }
}
