namespace Faultline.Maelstrom.Labs;

/// <summary>A system that students write after a lesson, with the stages that grade it.</summary>
/// <param name="Name">Its name for <c>init --lab</c>, and that of its directory in <c>labs</c>.</param>
/// <param name="Lesson">The number of its lesson.</param>
/// <param name="Title">What the student writes.</param>
/// <param name="Stages">The stages, from no faults to all.</param>
internal sealed record Lab(string Name, int Lesson, string Title, IReadOnlyList<LabStage> Stages)
{
    public static IReadOnlyList<Lab> All { get; } =
        [CheckpointLab.Lab, ChatLab.Lab, PaxosLab.Lab, ChainLab.Lab, IdLab.Lab, AvailableLab.Lab];

    public static IReadOnlyList<string> Names { get; } = [.. All.Select(static lab => lab.Name)];

    public IEnumerable<LabWorkload> Workloads => Stages.Select(static stage => stage.Workload).Distinct();

    public static Lab? Find(string name) => All.FirstOrDefault(lab => lab.Name == name);

    public int NumberOf(LabStage stage) => Stages.ToList().IndexOf(stage) + 1;
}

/// <summary>Runs that a solution must pass, all with the same kinds of faults.</summary>
/// <param name="Name">What is new in it, such as <c>power loss</c>.</param>
/// <param name="Workload">The requests and the rules.</param>
/// <param name="Nodes">The number of nodes in each of its runs.</param>
/// <param name="Write">Writes the requests and the faults of a run.</param>
/// <param name="Idea">What the lesson says about these faults, for a student whose solution fails.</param>
internal sealed record LabStage(
    string Name, LabWorkload Workload, IReadOnlyList<int> Nodes, Action<Schedule> Write, string Idea)
{
    /// <summary>Whether each run is repeated with a <see cref="Schedule.Aim"/> at each step of a checkpoint.</summary>
    public bool AimsAtCheckpoints { get; init; }
}
