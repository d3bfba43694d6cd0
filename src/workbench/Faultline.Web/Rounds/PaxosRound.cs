using Faultline.Model.Operations;
using Faultline.Simulation.Clients;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Networks;
using Faultline.Workbench;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Stepping;

namespace Faultline.Web.Rounds;

/// <summary>One instance of <c>paxos</c> on three nodes, message by message.</summary>
/// <param name="Steps">The situations, starting with the one before the first proposal.</param>
/// <param name="Messages">The messages between different nodes, in the order in which they were sent.</param>
internal sealed record PaxosRound(IReadOnlyList<RoundStep> Steps, IReadOnlyList<RoundMessage> Messages)
{
    private const int MaxSteps = 150;
    private const int MaxActions = 100;

    /// <summary>Plays the round. The same actions give the same round, and a later action never changes an earlier step.</summary>
    /// <exception cref="BadInputException">An action is impossible.</exception>
    public static PaxosRound Play(RoundActions actions)
    {
        if (actions.Proposals.Count + actions.Losses.Count > MaxActions)
            throw new BadInputException($"A round has at most {MaxActions} actions: start again.");
        if (actions.Proposals.Any(static one => one.Node is < 1 or > 3)) throw new BadInputException("Only n1, n2 and n3 can propose.");
        var stepper = new Stepper(SetupOf(actions));
        var recorder = new RoundRecorder(asks: !actions.IgnoresAccepted);
        while (recorder.Count <= MaxSteps && stepper.Forward()) recorder.Add(stepper);
        return recorder.Finish();
    }

    private static RunSetup SetupOf(RoundActions actions)
    {
        // Disks are so fast that what a node does about a message belongs to the same step.
        var settings = RunSetup.DefaultsOf("paxos") with
        {
            Nodes = PaxosWords.Wishes.Count,
            Clients = PaxosWords.Wishes.Count,
            Duration = TimeSpan.FromSeconds(20),
            Faults = "none",
            Latency = LatencyDistribution.Uniform(new LatencyRange(TimeSpan.FromMilliseconds(5), TimeSpan.FromMilliseconds(25))),
            Disk = LatencyRange.Constant(TimeSpan.FromMicroseconds(1)),
            Options = new SortedDictionary<string, string>(StringComparer.Ordinal)
            {
                ["patience"] = "400",
                ["mistake"] = actions.IgnoresAccepted ? "any-value" : "none",
            },
        };
        var script = new WorkloadScript([.. actions.Proposals.OrderBy(static one => one.At).Select(static one => new ScriptedOperation
        {
            Time = new TimeSpan(one.At),
            Client = NodeId.Client(one.Node),
            Operation = new Propose(0, PaxosWords.Wishes[one.Node - 1]),
        })]);
        var losses = actions.Losses.OrderBy(static one => one.SentAt).Select(static one => new PartialPartitionFault
        {
            Start = new TimeSpan(one.SentAt),
            End = new TimeSpan(one.SentAt + 1),
            Cuts = [new Cut(NodeId.Node(one.From), NodeId.Node(one.To), OneWay: true)],
        });
        return RunSetup.Create(settings, new FaultPlan([.. losses]), script);
    }
}

/// <summary>The user's actions in a round.</summary>
/// <param name="Proposals">The requests to propose, with their times.</param>
/// <param name="Losses">The messages that were dropped.</param>
/// <param name="IgnoresAccepted">Whether proposers have the bug that they ignore accepted values.</param>
internal sealed record RoundActions(IReadOnlyList<RoundProposal> Proposals, IReadOnlyList<RoundLoss> Losses, bool IgnoresAccepted);

/// <summary>A node is asked to propose its value.</summary>
/// <param name="Node">The number of the node.</param>
/// <param name="At">The time in ticks.</param>
internal sealed record RoundProposal(int Node, long At);

/// <summary>A message is dropped.</summary>
/// <param name="From">The number of its sender.</param>
/// <param name="To">The number of its receiver.</param>
/// <param name="SentAt">The sending time, in ticks.</param>
internal sealed record RoundLoss(int From, int To, long SentAt);

/// <summary>A situation in a round.</summary>
/// <param name="Time">Its time in ticks.</param>
/// <param name="Node">The node that has done something; null at the start.</param>
/// <param name="Text">The text that describes the step.</param>
/// <param name="Acceptors">The nodes.</param>
/// <param name="Question">The question before this step is shown; null for none.</param>
/// <param name="Problem">Why agreement is broken from this step on; null if it is not.</param>
internal sealed record RoundStep(
    long Time, string? Node, string Text, IReadOnlyList<RoundAcceptor> Acceptors, RoundQuestion? Question, string? Problem);

/// <summary>The state of a node in a round; missing values are null.</summary>
/// <param name="Promised">The ballot below which it accepts nothing.</param>
/// <param name="Ballot">The ballot in which it has accepted a value.</param>
/// <param name="Value">The value accepted in that ballot.</param>
/// <param name="Chosen">The value that it knows to be chosen.</param>
internal sealed record RoundAcceptor(string? Promised, string? Ballot, string? Value, string? Chosen);

/// <summary>A message in a round.</summary>
/// <param name="From">The number of its sender.</param>
/// <param name="To">The number of its receiver.</param>
/// <param name="Name">Its type.</param>
/// <param name="Text">The text that describes it.</param>
/// <param name="SentAt">The sending time, in ticks.</param>
/// <param name="Sent">The step in which it was sent.</param>
/// <param name="Arrived">The step in which it arrived; null if it did not.</param>
/// <param name="IsLost">Whether it was dropped.</param>
internal sealed record RoundMessage(int From, int To, string Name, string Text, long SentAt, int Sent, int? Arrived, bool IsLost);

/// <summary>A question about the value that a proposer must propose.</summary>
/// <param name="Text">The question, with what the proposer knows.</param>
/// <param name="Choices">The possible answers.</param>
/// <param name="Answer">The right one.</param>
/// <param name="Reason">The reason why it is right.</param>
internal sealed record RoundQuestion(string Text, IReadOnlyList<string> Choices, string Answer, string Reason);
