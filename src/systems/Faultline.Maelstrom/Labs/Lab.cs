using Faultline.Maelstrom.Labs.Explaining;
using Faultline.Maelstrom.Labs.Searching;

namespace Faultline.Maelstrom.Labs;

/// <summary>A system that students write after a lesson, with the stages that grade it.</summary>
/// <param name="Name">Its name for <c>init --lab</c>, and that of its directory in <c>labs</c>.</param>
/// <param name="Lesson">The number of its lesson.</param>
/// <param name="Title">What the student writes.</param>
/// <param name="Scripts">The stages that are the same for every solution, from no faults to all.</param>
internal sealed record Lab(string Name, int Lesson, string Title, IReadOnlyList<ScriptedStage> Scripts)
{
    public static IReadOnlyList<Lab> All { get; } =
        [CheckpointLab.Lab, ChatLab.Lab, PaxosLab.Lab, ChainLab.Lab, IdLab.Lab, AvailableLab.Lab];

    public static IReadOnlyList<string> Names { get; } = [.. All.Select(static lab => lab.Name)];

    /// <summary>The searches of its last stage, one for each workload.</summary>
    public required IReadOnlyList<LabSearch> Searches { get; init; }

    /// <summary>The advice for failures. The first that applies is given.</summary>
    public required IReadOnlyList<Advice> Advice { get; init; }

    public IReadOnlyList<LabStage> Stages => [.. Scripts, new SearchStage(Searches)];

    public IEnumerable<LabWorkload> Workloads => Scripts.Select(static stage => stage.Workload).Distinct();

    public static Lab? Find(string name) => All.FirstOrDefault(lab => lab.Name == name);

    public int NumberOf(LabStage stage) => Stages.ToList().IndexOf(stage) + 1;
}

/// <summary>Runs that a solution must pass for one point.</summary>
/// <param name="Name">What is new in it, such as <c>power loss</c>.</param>
internal abstract record LabStage(string Name);

/// <summary>Runs that are written in advance, all with the same kinds of faults.</summary>
/// <param name="Name">What is new in it.</param>
/// <param name="Workload">The requests and the rules.</param>
/// <param name="Nodes">The number of nodes in each of its runs.</param>
/// <param name="Write">Writes the requests and the faults of a run.</param>
internal sealed record ScriptedStage(
    string Name, LabWorkload Workload, IReadOnlyList<int> Nodes, Action<Schedule> Write) : LabStage(Name)
{
    /// <summary>Whether each run is repeated with a <see cref="Schedule.Aim"/> at each step of a checkpoint.</summary>
    public bool AimsAtCheckpoints { get; init; }
}

/// <summary>Runs whose faults are aimed at the solution's own messages and disk steps.</summary>
internal sealed record SearchStage(IReadOnlyList<LabSearch> Searches) : LabStage("search");
