using Faultline.Simulation.Faults;

namespace Faultline.Workbench.Experiments.Kinds;

/// <summary>All kinds of experiment. To add one, write its file and list it here.</summary>
internal static class Catalog
{
    private const int Short = ExperimentKind.Short, Long = ExperimentKind.Long;

    /// <summary>Those come first that find most, and are easiest to understand.</summary>
    private static readonly ExperimentKind[] Kinds =
    [
        new Crash(Short), new Crash(Long), new RestartWithout(), new NewAddress(), new Reset(), new PowerLoss(Short),
        new LostResponse(), new Stop(Short), new Reboot(), new Partition(), new DnsFailure(), new Pause(Long),
        new ClockBack(), new DeadConnection(), new CallerCrash(), new LateResponse(), new Unavailable(),
        new RateLimited(), new RepeatedLoss(new LostResponse()), new RepeatedLoss(new LostRequest()), new LostRequest(),
        new Stop(Long), new PowerLoss(Long), new Pause(Short),
    ];

    /// <summary>Lists the experiments with one fault that the file of a project does not exclude.</summary>
    public static List<Experiment> List(ProjectOutline project) => WithUniqueNames(Kinds
        .SelectMany(kind => kind.List(project))
        .Where(experiment => experiment.Plan.Faults.All(fault => IsAllowed(project, fault))));

    /// <summary>Numbers experiments whose calls differ only in characters that a name leaves out.</summary>
    public static List<Experiment> WithUniqueNames(IEnumerable<Experiment> experiments)
    {
        var counts = new Dictionary<string, int>();
        var unique = new List<Experiment>();
        foreach (var experiment in experiments)
        {
            var number = counts.GetValueOrDefault(experiment.Name) + 1;
            counts[experiment.Name] = number;
            unique.Add(number == 1 ? experiment : experiment with { Name = $"{experiment.Name}.{number}" });
        }

        return unique;
    }

    private static bool IsAllowed(ProjectOutline project, Fault fault)
    {
        var affected = fault switch
        {
            ConnectionResetFault { Peer: { } peer } reset => [.. reset.Nodes, peer],
            PartialPartitionFault { Cuts: [var cut] } => [cut.From, cut.To],
            HostFault host and not ClockJumpFault => host.Nodes,
            _ => [],
        };
        return !affected.Any(node => project.IsSpared(node, fault.Kind));
    }
}
