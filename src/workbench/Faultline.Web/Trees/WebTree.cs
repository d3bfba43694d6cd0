using System.Globalization;
using Faultline.Checking.Verdicts;
using Faultline.Exploring;
using Faultline.Model.Operations;
using Faultline.Systems.Paxos;
using Faultline.Web.Rounds;
using Faultline.Workbench;
using Faultline.Workbench.Proofs;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Stepping;
using Faultline.Workbench.Traces;

namespace Faultline.Web.Trees;

/// <summary>The tree of states of a system with two operations, as its page shows it.</summary>
internal sealed class WebTree
{
    /// <summary>The maximum number of crashes, and of timers.</summary>
    public const int MaxFaults = 2;

    public const string NoMistake = "none";

    private const string Paxos = "paxos", MistakeOption = "mistake";

    /// <summary>What checkers write of the time of an event. States have none.</summary>
    private const string NoTime = " at 0.000 s";
    private const int Operations = 2, MaxSteps = 200;

    /// <summary>The number of states that a user can wait for.</summary>
    private const int MaxStates = 300_000;

    private static readonly string[] Names = [Paxos, "kv-central", "kv-async", "kv-paxos", "kv-quorum"];

    private readonly TreePlace _place;
    private readonly SmallCase _small;

    /// <summary>Creates the tree of a case.</summary>
    /// <exception cref="BadInputException">The page offers no such case.</exception>
    public WebTree(TreePlace place)
    {
        if (Systems.FirstOrDefault(system => system.Name == place.System) is not { } system || !MistakesOf(system).Contains(place.Mistake)
            || place is not { Crashes: >= 0 and <= MaxFaults, Timers: >= 0 and <= MaxFaults, Path.Count: <= MaxSteps })
            throw new BadInputException("This link names a case that the page does not have: choose one above.");
        var options = new SortedDictionary<string, string>(StringComparer.Ordinal);
        if (place.Mistake != NoMistake) options[MistakeOption] = place.Mistake;
        _place = place;
        _small = Prover.CaseOf(new ProofRequest
        {
            Settings = RunSetup.DefaultsOf(system) with
            {
                Nodes = Math.Clamp(3, system.LeastNodes, system.MostNodes),
                Clients = Operations,
                Options = options,
            },
            Operations = Operations,
            Crashes = place.Crashes,
            Timers = place.Timers,
            States = MaxStates,
            Threads = Environment.ProcessorCount,
        });
        if (IsPaxos) _small = _small with { Operations = [.. _small.Operations.Zip(Values, WithValue)] };
    }

    /// <summary>The systems that the page offers: their steps are few enough to read.</summary>
    public static IEnumerable<SystemDefinition> Systems =>
        Names.SelectMany(static name => SystemRegistry.All.Where(system => system.Name == name));

    private bool IsPaxos => _place.System == Paxos;

    private string[] Values => IsPaxos ? [.. PaxosWords.Wishes.Take(Operations)] : [];

    public static IReadOnlyList<string> MistakesOf(SystemDefinition system) =>
        system.Options.FirstOrDefault(static option => option.Name == MistakeOption)?.Allowed ?? [NoMistake];

    /// <summary>Describes the state, and the way there.</summary>
    public TreeView View()
    {
        var states = OnPath(() => new StateTree(_small).Walk(_place.Path));
        var last = states[^1];
        return new TreeView(
            [.. states.Select(state => state.Steps.Select(step => BranchOf(state, step)).ToArray())],
            NameOf(last.Hash),
            last.Broken is var (guarantee, detail) ? $"{guarantee}: {detail.Replace(NoTime, "", StringComparison.Ordinal)}" : null,
            [
                .. last.Nodes.Select(host => new TreeHost(
                    host.Id.ToString(), IsPaxos ? PaxosWords.AcceptorOf(host.Node) : null,
                    [.. ObjectTree.Lines(host.Id.ToString(), host.Node, depth: 3)])),
            ],
            [.. last.History.Entries.Select(Words)],
            Values);
    }

    /// <summary>Explores every run from the state on.</summary>
    public TreeFuture Explore(CancellationToken cancellation)
    {
        var chosen = new SortedSet<string>(StringComparer.Ordinal);
        var watcher = new ObservedGuarantee("chosen", (said, _) =>
        {
            chosen.UnionWith(said.Select(static one => one.Event.Text).OfType<string>());
            return new CheckResult(Verdict.Held, "any value may be chosen");
        })
        { Reads = [NodeEventKind.Decided], History = HistoryUse.None, IsLasting = true };
        var tree = new StateTree(IsPaxos ? _small with { Guarantees = [.. _small.Guarantees, watcher] } : _small);

        // A new tree looks at the first states of the whole case, which may not follow from this one.
        chosen.Clear();
        var result = OnPath(() => tree.Explore(_place.Path, cancellation));
        var states = Figures.Count(result.States, "state");
        if (result.Violation is { } violation)
            return new TreeFuture($"A run from here breaks {violation.Guarantee}. It was found after {states}.", null, violation.Path);
        if (result.Limits.HasFlag(ExplorationLimits.States))
            return new TreeFuture($"No violation in the first {states}, and there are more. Take a few steps first.", null, null);
        var text = $"No violation in {states} from here. Checked: {string.Join(", ", _small.Guarantees.Select(static one => one.Name))}."
            + (result.Limits.HasFlag(ExplorationLimits.Timers) ? " Runs in which more timers fire were not explored." : "")
            + (result.Limits.HasFlag(ExplorationLimits.RandomNumbers) ? " Only a few random numbers were tried." : "");
        return new TreeFuture(text, IsPaxos ? [.. chosen] : null, null);
    }

    private static T OnPath<T>(Func<T> walk)
    {
        try
        {
            return walk();
        }
        catch (ArgumentOutOfRangeException error)
        {
            throw new BadInputException("This link names a step that does not exist: start again.", error);
        }
    }

    private static AskedOperation WithValue(AskedOperation asked, string value) => asked with { Operation = new Propose(0, value) };

    private static string NameOf(UInt128 hash) => hash.ToString("x32", CultureInfo.InvariantCulture)[..6];

    private static string Words(object what) => what switch
    {
        DecreeMessage message => PaxosWords.Of(message),
        Propose propose => $"propose {propose.Value}",
        Chosen chosen => $"{chosen.Value} is chosen",
        HistoryEntry entry => $"{NodeId.Client((entry.Process % Operations) + 1)}: {Words(entry.Operation)}; "
            + (entry.Result is { } result ? $"answer: {Words(result)}" : "no answer"),
        _ => FieldWords.Of(what),
    };

    private TreeBranch BranchOf(TreeState state, TreeStep step)
    {
        var proposes = IsPaxos && _place.Mistake != "any-value" && step.Interruption is null
            && step.Sent.Any(static one => one.Message is Accept);
        return new TreeBranch(
            step.Host.ToString(), step.Describe(Words),
            [.. step.Sent.GroupBy(static one => Words(one.Message), static one => one.To).Select(Sending)], NameOf(step.Target),
            proposes && state.History.Entries.Count == Operations
                ? PaxosWords.Question(step.Host, Values, PaxosWords.PromisesOf(step.Node))
                : null);

        static string Sending(IGrouping<string, NodeId> message) => $"to {string.Join(", ", message)}: {message.Key}";
    }
}
