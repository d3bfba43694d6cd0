using System.Globalization;
using Faultline.Model.Operations;
using Faultline.Runtime.Control;
using Faultline.Runtime.Transport;

namespace Faultline.Workbench.Clusters;

/// <summary>The status of a node, for operators.</summary>
/// <param name="Node">The node.</param>
/// <param name="Process">The process id if this command started it; otherwise null.</param>
/// <param name="Status">The status; null if the node does not answer.</param>
/// <param name="Details">The detailed status; null if the node does not answer, or runs version 0.1.0.</param>
/// <param name="IsHere">Whether the node's configuration is in the cluster's folder, so that it can be started from here.</param>
public sealed record NodeView(NodeId Node, int? Process, NodeStatus? Status, NodeDetails? Details, bool IsHere = true)
{
    /// <summary>The nodes that it cannot reach, now or after its next start, because an operator has cut the connection.</summary>
    public IReadOnlyList<NodeId> Cut { get; init; } = Details?.Cut ?? [];

    /// <summary>The address at which it listens.</summary>
    public string Address { get; init; } = "";

    /// <summary>Why it does not answer; null if it does.</summary>
    public string? Silence { get; init; }

    /// <summary>The state: <c>down</c>, <c>no answer</c>, <c>leads</c> or <c>runs</c>.</summary>
    public string State => Status switch
    {
        null => IsSilent ? "no answer" : "down",
        { Leads: true } => "leads",
        _ => "runs",
    };

    /// <summary>The role among the members. Nodes of systems without member changes are voters.</summary>
    public MemberRole Role { get; init; } = MemberRole.Voter;

    /// <summary>Whether it can serve clients or redirect them to a node that can.</summary>
    public bool CanServe => Details?.CanServe ?? Status is { Leads: true };

    /// <summary>Whether it does not answer, although it is not known to be down.</summary>
    internal bool IsSilent => Status is null && (Process is not null || !IsHere);
}

/// <summary>The status of a cluster, for operators.</summary>
/// <param name="System">The system.</param>
/// <param name="Options">Its options.</param>
/// <param name="Nodes">The nodes, in order.</param>
public sealed record ClusterView(SystemDefinition System, SystemOptions Options, IReadOnlyList<NodeView> Nodes)
{
    /// <summary>A healthy node may lack as many log entries for a moment.</summary>
    private const long MuchMissing = 1000;

    /// <summary>Whether clients get answers, as far as the nodes know.</summary>
    public bool CanServe => Nodes.Any(static node => node.CanServe) && !LacksLeader;

    /// <summary>Whether the leader refuses writes, because memory, disk space or the size of the store is short.</summary>
    public bool RefusesWrites => Nodes.Any(static node => node is { Status.Leads: true, Details.WriteRefusal: not null });

    /// <summary>The groups of nodes between which an operator has cut the connections; one group if none are cut.</summary>
    public IReadOnlyList<IReadOnlyList<NodeId>> Groups
    {
        get
        {
            var groups = new List<IReadOnlyList<NodeId>>();
            var left = Nodes.ToList();
            while (left.Count > 0)
            {
                var group = new List<NodeView> { left[0] };
                for (var i = 0; i < group.Count; i++)
                    group.AddRange(left.Where(other => !group.Contains(other) && !IsCut(group[i], other)).ToList());
                groups.Add([.. group.Select(static node => node.Node).Order()]);
                left.RemoveAll(group.Contains);
            }

            return groups;
        }
    }

    /// <summary>Whether enough connected nodes are running.</summary>
    public bool HasMajority => Together(static node => node.Status is not null) >= Needed;

    /// <summary>
    /// Whether enough nodes have started, so that a majority is expected soon. Nodes do not answer while they read their data.
    /// </summary>
    public bool AwaitsMajority => Together(static node => node.Status is not null || node.Process is not null) >= Needed;

    /// <summary>The detected problems, one sentence each.</summary>
    public IReadOnlyList<string> Findings => [.. Partition(), .. Majority(), .. Nodes.SelectMany(Troubles)];

    /// <summary>The nodes of which a majority has to work: all but the learners.</summary>
    private IReadOnlyList<NodeView> Voters => [.. Nodes.Where(static node => node.Role == MemberRole.Voter)];

    /// <summary>Followers count on their leader until their timeout, also if it has failed.</summary>
    private bool LacksLeader => System.NeedsLeader && !Nodes.Any(static node => node.Status is { Leads: true });

    private int Needed =>
        Voters.Count - System.Tolerates(new Cluster([.. Voters.Select(static node => node.Node)], [], Options)).LostNodes;

    private int Together(Func<NodeView, bool> counts) =>
        Groups.Max(group => Voters.Count(node => counts(node) && group.Contains(node.Node)));

    /// <summary>Gets the status of a cluster.</summary>
    /// <param name="cluster">The cluster.</param>
    /// <param name="cancellation">Cancels the requests.</param>
    /// <returns>The status.</returns>
    public static async Task<ClusterView> OfAsync(LocalCluster cluster, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(cluster);
        var nodes = await LookAsync(cluster, cancellation).ConfigureAwait(false);
        var members = nodes.Select(static node => node.Details?.Members).MaxBy(static members => members?.Version);

        // Its file may be of before a change.
        if (members is not null && cluster.Take(members)) nodes = await LookAsync(cluster, cancellation).ConfigureAwait(false);
        return new ClusterView(
            cluster.File.System, cluster.File.Options,
            [.. nodes.Select(node => node with { Role = members?.RoleOf(node.Node) ?? MemberRole.Voter })]);
    }

    private static async Task<IReadOnlyList<NodeView>> LookAsync(LocalCluster cluster, CancellationToken cancellation)
    {
        var partition = Clusters.Partition.Read(cluster.Folder);
        return await Task.WhenAll(cluster.Nodes.Select(async node =>
        {
            var details = cluster.Operators.DetailsAsync(node, cancellation);
            var status = await cluster.Operators.StatusAsync(node, cancellation).ConfigureAwait(false);
            var isHere = File.Exists(cluster.ConfigOf(node));
            var view = new NodeView(node, cluster.ProcessOf(node), status, await details.ConfigureAwait(false), isHere)
            {
                Address = NodeAddress.Write(cluster.File.Nodes[node]),
                Silence = status is null ? cluster.Operators.SilenceOf(node) : null,
            };
            return view.Details is null ? view with { Cut = partition.CutFrom(node, cluster.Nodes) } : view;
        })).ConfigureAwait(false);
    }

    private static bool IsCut(NodeView one, NodeView other) =>
        one.Cut.Contains(other.Node) || other.Cut.Contains(one.Node);

    private IEnumerable<string> Partition()
    {
        if (Groups is { Count: > 1 } groups)
            yield return $"partition: {string.Join(" | ", groups.Select(Names))}; `faultline cluster heal` ends it";
    }

    private IEnumerable<string> Majority()
    {
        if (HasMajority || (Needed == Voters.Count && CanServe))
        {
            if (!CanServe) yield return "no leader yet";
            var leaders = Nodes.Where(static node => node.State == "leads").Select(static node => node.Node).ToList();
            if (leaders.Count > 1)
                yield return $"{Names(leaders)} each consider themselves leader: "
                    + "not all have heard of the latest election";
            if (Nodes.Where(static node => node.State == "down").Select(static node => node.Node).ToList() is { Count: > 0 } missing)
                yield return $"{Names(missing)} {(missing.Count == 1 ? "is" : "are")} down: `faultline cluster up` starts what is down";
            yield break;
        }

        var count = Voters.Count;
        var silent = Voters.Where(static node => node.Status is null).ToList();
        if (count - silent.Count >= Needed)
        {
            var together = Together(static node => node.Status is not null);
            yield return $"no majority: at most {together} of {count} nodes hear each other, and {Needed} must";
            yield break;
        }

        var down = silent.Where(static node => node.Process is null).Select(static node => node.Node).ToList();
        yield return $"no majority: {count - silent.Count} of {count} nodes respond, "
            + $"and {Needed} must: " + (down.Count > 0
            ? $"start {Names(down)}"
            : $"{Names(silent.Select(static node => node.Node))} may still be reading their data");
    }

    private static IEnumerable<string> Troubles(NodeView node)
    {
        if (node.IsSilent)
        {
            yield return $"{node.Node} does not respond at {node.Address} "
                + $"({node.Silence}): " + (node.Process is { } process
                ? $"process {process} is paused, or still reads its data"
                : "check its machine, its service and the network");
        }

        if (node.Details?.Awaits is { } awaited) yield return $"{node.Node} waits for {awaited}";
        if (node.Details?.Missing is > MuchMissing and var missing)
            yield return string.Create(CultureInfo.InvariantCulture, $"{node.Node} is catching up: it lacks {missing:N0} log entries");
        if (node.Details?.DiskTrouble is { } trouble) yield return $"{node.Node} does not accept writes: {trouble}";
        if (node is { Status.Leads: true, Details.WriteRefusal: { } refusal }) yield return $"writes are refused: {refusal}";
        if (node is { IsHere: true, Process: null, Status: not null })
            yield return $"{node.Node} was started elsewhere: stop it there";
    }

    private static string Names(IEnumerable<NodeId> nodes) => string.Join(", ", nodes);
}
