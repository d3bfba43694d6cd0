using Faultline.Programs.Sessions;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Experiments.Data;
using Faultline.Workbench.Experiments.Deployments;
using Faultline.Workbench.Experiments.Recovery;
using Faultline.Workbench.References;

namespace Faultline.Workbench.Experiments.Planning;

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

    private static readonly ScriptKind[] Deployments =
    [
        new GracefulStop(), new NewContainer(), new DependencyOutage(isSlow: true), new DependencyOutage(isSlow: false),
        new Overload(isBurst: false), new Overload(isBurst: true), new FirstStart(isRace: false),
        new FirstStart(isRace: true), new LoneCut(),
    ];

    private static readonly DataKind[] Data =
    [
        new ReplicaCount(), new Redelivery(), new Race(), new JobRace(), new SlowCall(), new StandbyLag(),
        new BrokenWrite("lost-request", CallBreak.LostRequest), new BrokenWrite("closed", CallBreak.Closed),
        new BrokenWrite("lost-response", CallBreak.LostResponse), new BrokenWrite("crash-after", CallBreak.CrashAfter),
        new BrokenWrite("crash-before", CallBreak.CrashBefore), new StaleRead(), new LongPause(), new StoppedJob(),
        new Refusals(),
    ];

    public static IEnumerable<ScriptKind> Scripted => [.. Deployments, new Upgrade(), .. Data];

    /// <summary>Gets whether a pattern can match no experiment of recovery.</summary>
    public static bool IsScripted(string pattern) => pattern.StartsWith(DataKind.Prefix, StringComparison.Ordinal)
        || Scripted.Any(kind => kind is not DataKind && kind.Name == pattern.Split('.')[0]);

    public static List<Experiment> ListDeployments(ProjectOutline project) =>
        WithUniqueNames(Deployments.SelectMany(kind => kind.List(project)));

    /// <summary>Lists the experiments of one operation, as far as their groups are wanted.</summary>
    public static List<Experiment> List(
        ProjectOutline project, DataSubject subject, OperationStudy study, TestChecks checks)
    {
        var kinds = Data.Where(kind => checks.HasFlag(kind.Group))
            .Where(kind => study.Obstacle is null || (kind.NeedsOnlyStatuses && study.ExcludesItself));
        return WithUniqueNames(kinds.SelectMany(kind => kind.List(project, subject, study)));
    }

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
