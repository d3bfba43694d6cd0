using Faultline.Programs.Sessions;
using Faultline.Programs.Supervision;

namespace Faultline.Programs.Probing;

/// <summary>Finds the probes of a cluster, and tries them without faults until all have passed for a while.</summary>
internal sealed class Baseline
{
    /// <summary>
    /// After this time the files of the first start have reached their disks, as in a system that runs.
    /// </summary>
    private static readonly TimeSpan Window = TimeSpan.FromSeconds(35);

    /// <summary>The time after which a probe that keeps failing is given up.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(5);

    private readonly ProbeOptions _options;
    private readonly Supervisor[] _nodes;
    private readonly IReadOnlyList<Supervisor> _clients;
    private readonly TimeSpan _begun;
    private readonly PortFinder _ports;
    private readonly List<Supervisor> _printing = [];

    public Baseline(ProgramCluster cluster, Supervisor[] nodes, IReadOnlyList<Supervisor> clients)
    {
        var machine = nodes[0].Host.Machine;
        _options = cluster.Probes!;
        _nodes = nodes;
        _clients = clients;
        _begun = machine.World.Now;
        _ports = new PortFinder(cluster, nodes, Probes);
        Survey = new CallSurvey(machine);
        foreach (var node in nodes.Where(static node => !node.Version.IsStub))
        {
            Probes.Add(new ProcessProbe(node, nodes));
            if (node.Policy.HealthCheck is { } check) Probes.Add(new HealthProbe(node, check));
        }

        foreach (var (host, port, url) in _options.Urls)
            Probes.Add(new HttpProbe(nodes[host.Number - 1], port, url, isNamed: true));
        if (_options.Requests is { } requests) Add(requests);
        Probes.AddRange(clients.Select(client => new CommandProbe(client, Survey, _options.Watcher, MayHaveTls)));
    }

    public List<Probe> Probes { get; } = [];

    public CallSurvey Survey { get; }

    /// <inheritdoc cref="ProbeResult.Dropped"/>
    public IReadOnlyList<ProbeState> Dropped => _ports.Dropped;

    /// <summary>Gets the probes that do not pass, although they have had their time.</summary>
    public List<Probe> Failed { get; } = [];

    /// <summary>Adds requests to its probes.</summary>
    public void Add(IRequestLoop requests) => Probes.Add(new RequestsProbe(_nodes[requests.Node.Number - 1], requests));

    /// <summary>Tries what is due.</summary>
    /// <returns>Whether all probes have passed.</returns>
    public bool Poll(TimeSpan now)
    {
        Probes.RemoveAll(static probe => IsFinishedJob(probe.Host));
        FindWorkload();
        _ports.AddNew(now - _begun);
        var areNodesReady = Probes.TrueForAll(static probe => probe.Host.Id.IsClient || probe.PassingSince is not null);
        foreach (var probe in Probes) probe.Poll(
            now, probe is not CommandProbe || (areNodesReady && Lacks(probe)), Window);
        _ports.DropFailing(now, Window);
        Failed.AddRange(Probes.Where(probe => Lacks(probe) && !probe.IsBusy && IsHopeless(probe, now)));
        return !Probes.Exists(Lacks);
    }

    /// <summary>A node that has exited by now was a job, unless it declares a port and nobody awaits its end.</summary>
    private static bool IsFinishedJob(Supervisor host)
    {
        var isServer = host.Policy is { DeclaredPorts.Count: > 0, Needed: not ContainerState.Completed };
        return !host.Id.IsClient && !ProcessWatch.Runs(host) && (host.IsGivenUp || !isServer);
    }

    private bool MayHaveTls() =>
        Probes.OfType<HttpProbe>().Any(static probe => probe.MayNeedTls || probe.Url.Scheme == Uri.UriSchemeHttps);

    private bool Lacks(Probe probe) => !probe.IsSteady(Window, _begun) && !_options.OnlyAfter.Contains(probe.Host.Id);

    private bool IsHopeless(Probe probe, TimeSpan now) =>
        probe is CommandProbe { HasPassedOnlyOnce: true } or CommandProbe { IsEndless: true }
        || probe.Failure?.Symptom == Symptom.Exit
        || (probe.Failure is not null && now - _begun >= Patience && probe.Attempts >= 3);

    /// <summary>
    /// A client that prints operations is no command that passes or fails. It works through the whole run.
    /// </summary>
    private void FindWorkload()
    {
        foreach (var client in _clients.Where(one => _options.Workload.IsPrintedBy(one.Id)).Except(_printing).ToList())
        {
            Probes.RemoveAll(probe => probe is CommandProbe && probe.Host == client);
            _printing.Add(client);
            if (_printing.Count == 1) Probes.Add(new WorkloadProbe(_printing, _options.Workload));
        }

        Probes.RemoveAll(static probe => probe is WorkloadProbe { HaveEnded: true });
    }
}
