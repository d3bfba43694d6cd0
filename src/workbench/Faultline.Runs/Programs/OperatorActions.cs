using Faultline.Simulation.Faults;
using Faultline.Workbench.Binding;

namespace Faultline.Workbench.Programs;

/// <summary>The <c>actions</c> of the nodes of a cluster, as faults run them.</summary>
/// <param name="cluster">The cluster.</param>
internal sealed class OperatorActions(BoundCluster cluster)
{
    private readonly (NodeId Node, string Name)[] _all =
    [
        .. cluster.NodeSpecs.SelectMany(static (node, place) =>
            node.Actions.Select(action => (NodeId.Node(place + 1), action.Name))),
    ];

    /// <summary>Gives kinds of faults one that draws these actions. A file that has some gets them unasked.</summary>
    /// <param name="kinds">The kinds.</param>
    /// <param name="isProfile">Whether a profile has listed the kinds, which then stay as they are.</param>
    /// <exception cref="BadInputException">They have the kind <c>action</c>, and no node has one.</exception>
    public IEnumerable<FaultKind> AddTo(IReadOnlyList<FaultKind> kinds, bool isProfile)
    {
        var named = kinds.FirstOrDefault(IsAction);
        if (named is not null && _all is []) throw new BadInputException(None);
        var kind = named ?? (isProfile || kinds is [] || _all is [] ? null : FaultKinds.All.First(IsAction));
        return kind is null ? kinds : kinds.Where(static other => !IsAction(other)).Append(kind with { Draw = Draw });
    }

    /// <summary>Gets why a fault cannot run its action; null if it can.</summary>
    public string? Refusal(ActionFault fault)
    {
        var nodes = _all.Where(one => one.Name == fault.Action).Select(static one => one.Node).ToList();
        var names = string.Join(", ", _all.Select(static one => one.Name).Distinct());
        return _all is [] ? None
            : nodes is [] ? $"there is no action \"{Printable.Line(fault.Action ?? "")}\": write one of {names}"
            : fault.Aim is null && fault.Nodes.Except(nodes).ToList() is [var other, ..]
                ? $"{cluster.NameOf(other)} has no action {fault.Action}: name {cluster.NameOf(nodes[0])} instead"
            : null;
    }

    private string None => $"no node of {cluster.Spec.Path} has `actions`: add some, or leave out the fault action";

    private static bool IsAction(FaultKind kind) => kind.Name == ActionFault.Name;

    private ActionFault? Draw(FaultDraw draw) =>
        Array.FindAll(_all, one => draw.Cluster.Nodes.Contains(one.Node)) is [_, ..] possible
        && draw.Random.Pick(possible) is var (node, name)
            ? draw.At<ActionFault>(node) with { Action = name }
            : null;
}
