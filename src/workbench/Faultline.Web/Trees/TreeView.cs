using Faultline.Web.Rounds;

namespace Faultline.Web.Trees;

/// <summary>A small case, and a state in its tree.</summary>
/// <param name="System">The system.</param>
/// <param name="Mistake">Its planted bug, or <c>none</c>.</param>
/// <param name="Crashes">The maximum number of crashes.</param>
/// <param name="Timers">The maximum number of timers that fire.</param>
/// <param name="Path">The step that is taken in each state on the way.</param>
internal sealed record TreePlace(string System, string Mistake, int Crashes, int Timers, IReadOnlyList<int> Path);

/// <summary>A state with the way there.</summary>
/// <param name="Levels">The steps that each state on the way allows, and at last those of the state itself.</param>
/// <param name="Name">A short name of the state.</param>
/// <param name="Broken">The guarantee that it breaks, and how; null if all hold.</param>
/// <param name="Hosts">Its nodes and clients.</param>
/// <param name="Operations">What clients have asked and been answered.</param>
/// <param name="Values">The values that compete in Paxos; none for other systems.</param>
internal sealed record TreeView(
    IReadOnlyList<IReadOnlyList<TreeBranch>> Levels, string Name, string? Broken, IReadOnlyList<TreeHost> Hosts,
    IReadOnlyList<string> Operations, IReadOnlyList<string> Values);

/// <summary>A step.</summary>
/// <param name="Host">The host to which it happens.</param>
/// <param name="Text">What happens.</param>
/// <param name="Sends">The messages that the host sends.</param>
/// <param name="Target">The short name of the state afterwards.</param>
/// <param name="Question">A question to answer before the step; null for none.</param>
internal sealed record TreeBranch(string Host, string Text, IReadOnlyList<string> Sends, string Target, RoundQuestion? Question);

/// <summary>A node or client.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Acceptor">What it has promised, accepted and learned; null unless it is a node of Paxos.</param>
/// <param name="Fields">Its fields.</param>
internal sealed record TreeHost(string Name, RoundAcceptor? Acceptor, IReadOnlyList<string> Fields);

/// <summary>What can follow from a state.</summary>
/// <param name="Text">The result in a sentence or two.</param>
/// <param name="Chosen">The values that can be chosen; null unless all runs of Paxos hold.</param>
/// <param name="Path">The path to a state that breaks a guarantee; null if none does.</param>
internal sealed record TreeFuture(string Text, IReadOnlyList<string>? Chosen, IReadOnlyList<int>? Path);
