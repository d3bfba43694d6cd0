using System.Globalization;
using System.Net;
using Faultline.Programs;
using Faultline.Simulation;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Moments;
using Faultline.Workbench.Experiments.Running;
using Faultline.Workbench.Files;
using Faultline.Workbench.Images;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Shrinking;
using Faultline.Workbench.Specs;
using Faultline.Workbench.Stepping;
using Faultline.Workbench.Traces;

namespace Faultline.Workbench.Engines;

/// <summary>Runs a system whose nodes and clients are unmodified programs.</summary>
internal sealed class ProgramEngine(ProgramSystem system) : RunEngine
{
    public override HostFeatures Features => HostFeatures.OfPrograms;

    public override RunSettings Defaults => system.Scenario.Settings;

    public override string Build =>
        string.Create(CultureInfo.InvariantCulture, $"{BuildIdentity.Current}.{system.Digest:x16}");

    public override bool IsRecorded => true;

    public override RunScript Script => ScriptRunner.Perform;

    public override string Invariants => system.Spec.Probes is null
        ? "no program crashes, fails or hangs"
        : "what worked before the faults works again after them";

    public override FaultFreeTimes Times => system.Times;

    /// <summary>None: programs take seconds to repeat, which only the cause of a failure is worth.</summary>
    public override long MaxTrialEvents => 0;

    public override ShrinkRules Shrinking => new ProgramShrinkRules(system);

    public override string? Validate(RunSettings settings, FaultPlan? plan)
    {
        const int most = ClusterSpec.MaxHosts;
        if (MachineCheck.Result.Obstacle is { } obstacle) return obstacle;
        if (plan?.Faults.Select(FaultKinds.Of).FirstOrDefault(kind => !CanStrike(kind)) is { } impossible)
            return Refusal(impossible);
        if (system.Spec.Clients.Count == 0 && settings.Clients != 0)
            return $"{system.Name} has no clients: name some with {system.Spec.Quote("clients: ...")}";
        if (system.Spec.Clients.Count > 0 && settings.Clients is < 1 or > most)
            return $"{settings.Clients} clients are not possible: a run of programs has 1 to {most}";
        if (!system.NodeCounts.Contains(settings.Nodes))
        {
            return $"{settings.Nodes} nodes are not possible: {system.Name} runs with "
                + string.Join(" or ", system.NodeCounts);
        }

        if (plan?.Faults.OfType<ActionFault>().Select(fault => ActionsIn(settings).Refusal(fault))
            .OfType<string>().FirstOrDefault() is { } unknown)
            return unknown;
        if (plan is { Places.Count: > 0 } && Idle(plan, settings) is { } idle) return idle;
        var taken = system.Defaults with
        {
            Nodes = settings.Nodes,
            Clients = settings.Clients,
            Seed = settings.Seed,
            Duration = settings.Duration,
            Faults = settings.Faults,
            Profile = settings.Profile,
            Swarm = settings.Swarm,
            Latency = settings.Latency,
            Disk = settings.Disk,
            DiskModel = settings.DiskModel,
            Schedule = settings.Schedule,
            Date = settings.Date,
            BootSeed = settings.BootSeed,
            Busy = settings.Busy,
            QuietFrom = settings.QuietFrom,
            Recovery = settings.Recovery,
            Replicas = settings.Replicas,
            ComposeProfiles = settings.ComposeProfiles,
            Check = settings.Check,
            Options = settings.Options,
        };
        var other = RunSettingTable.All.FirstOrDefault(one => !one.Write(settings).SequenceEqual(one.Write(taken)));
        return other is not null
            ? $"{system.Name} has programs, for which --{other.Option} has no meaning: leave it out"
            : ProgramFiles.Missing(system, settings);
    }

    public override bool HasClientHosts(Cluster cluster) => true;

    /// <summary>Leaves out the kinds that cannot strike, and refuses them if the user has named them.</summary>
    /// <remarks>
    /// Few programs promise to survive damage to their data, so no group includes those kinds, nor <c>absent</c>.
    /// </remarks>
    public override IReadOnlyList<FaultKind> KindsOf(RunSettings settings, Cluster cluster)
    {
        var kinds = settings.Profile?.Rated() ?? FaultKinds.OfProfile(settings.Faults);
        string[] named = settings.Profile is { } profile
            ? [.. profile.Kinds.Keys]
            : settings.Faults.Split(',', StringSplitOptions.TrimEntries);
        return kinds.FirstOrDefault(kind => !CanStrike(kind) && named.Contains(kind.Name)) is { } impossible
            ? throw new BadInputException(Refusal(impossible))
            : [
                .. ActionsIn(settings).AddTo(kinds, isProfile: settings.Profile is not null).Where(CanStrike)
                    .Where(kind => named.Contains(kind.Name) || !(kind.DamagesDisks || kind.Name == AbsentFault.Name))
                    .Where(kind => kind.Name != DeployFault.Name || Upgrades(settings) == 0)
                    .Select(ProgramFaults.WithAllForms)
                    .Select(SparedHosts.In(system, settings).Apply)
                    .Select(kind => system.Usual.KnowsLeader ? ProgramFaults.AtTheLeader(kind) : kind),
            ];
    }

    /// <summary>
    /// Each upgrade is a rolling restart of all nodes. Together they take the middle of the time for faults.
    /// </summary>
    public override FaultPlan Complete(FaultPlan drawn, RunSettings settings, Cluster hosts)
    {
        var (count, start) = (Upgrades(settings), settings.Profile?.Calm ?? system.Times.Calm);
        var (time, random) = (system.Times.EndIn(settings) - start, Prng.Stream(settings.Seed, "upgrades"));
        if (count == 0) return drawn;
        if (time <= TimeSpan.Zero)
            throw new BadInputException("the run is too short for an upgrade: give a longer --for");
        var upgrades = Enumerable.Range(0, count).Select(turn =>
        {
            NodeId[] nodes = [.. hosts.Nodes];
            random.Shuffle<NodeId>(nodes);
            var from = start + (time * (turn + 0.2) / count);
            return new DeployFault { Start = from, End = from + (time * 0.7 / count), Nodes = nodes };
        });
        return new FaultPlan([.. drawn.Faults.Concat(upgrades).OrderBy(static fault => fault.Start)]);
    }

    public override HostNaming NamingIn(RunSettings settings) => system.With(settings).Naming;

    public override IEnumerable<string> InstalledFiles(RunSettings settings) => ProgramRun.Guard(() =>
        ProgramFiles.Started(system, settings).Where(static program => program.Image is null)
            .Select(static program => program.FindFile()).ToList());

    public override IReadOnlyList<RecordedImage> ImagesIn(RunSettings settings) =>
        RecordedImage.Of(system.With(settings).Hosts);

    public override IPAddress AddressOf(NodeId host) => system.Usual.Programs.AddressIn(host);

    public override string FileAt(string path) => system.Origin?.Place?.Find(path) ?? path;

    /// <summary>Programs need the time that their file names.</summary>
    public override TimeSpan SearchDuration(RunSettings asked, TimeSpan wanted) => asked.Duration;

    /// <summary>Only <see cref="Searches.ProgramVariation"/> knows which hosts and disks their file allows.</summary>
    public override bool CanVary(RunSettings settings, RunSettings changed) =>
        (changed.Clients, changed.Nodes, changed.Disk) == (settings.Clients, settings.Nodes, settings.Disk);

    public override CompletedRun Run(RunSetup setup, RunOptions options)
    {
        using var programs = new ProgramRun(setup, options);
        programs.SaveOnTheWay(setup.Settings.Duration);
        var run = programs.Finish();
        options.Moments?.Keep(RecordedRun.From(run));
        return run;
    }

    public override void Visit(RunSetup setup, HostVisit visit, RunOptions options)
    {
        using var run = new ProgramRun(setup, options, latest: visit.At - ProgramRun.Lead);
        run.SaveOnTheWay(visit.At);
        run.SaveAt(visit.At - (2 * ProgramRun.Lead));
        run.Visit(visit);
    }

    public override FaultCause? FindCause(CompletedRun run, RunOptions options) =>
        run.Setup.Settings.Probes is null ? ProgramCauseSearch.Find(run, options) : null;

    private OperatorActions ActionsIn(RunSettings settings) => new(system.With(settings));

    private int Upgrades(RunSettings settings) => system.With(settings).Programs.Nodes.Max(Upgrades);

    private static int Upgrades(ProgramOptions node) => node.Upgrade is { } next ? 1 + Upgrades(next) : 0;

    /// <summary>
    /// Says why a fault that a user has listed can never strike, or an upgrade never happen; null if they can.
    /// </summary>
    private string? Idle(FaultPlan plan, RunSettings settings)
    {
        if (system.Spec.Allowed.Has(Allowances.IdleFaults)) return null;
        foreach (var (fault, (file, line, column, _)) in plan.Faults.Zip(plan.Places))
        {
            var reason = fault.When?.Event is Moment.Report or Moment.Timer or Moment.Request
                ? $"programs have no event `{fault.When.Event}`: wait for a line with `when: {{prints: TEXT}}`"
                : system.With(settings) is { KnowsLeader: false, Programs.LeaderCandidates.Count: < 2 }
                    && (fault.When?.Event == Moment.Election || fault.Aim is FaultAim.Leader or FaultAim.Followers)
                    ? "nobody knows the leader: give the nodes a key such as `leader: output TEXT`"
                : null;
            if (reason is not null)
                return FilePlace.Before($"this {fault.Kind} cannot be injected, because {reason}", file, line, column);
        }

        var (deploys, upgrades) = (plan.Faults.Count(static fault => fault is DeployFault), Upgrades(settings));
        return deploys >= upgrades ? null
            : deploys == 0 ? $"{plan.Places[0].File} lists no `deploy`, so no node would be upgraded: add one"
            : $"{plan.Places[0].File} lists {deploys} `deploy` for {upgrades} upgrades, so the last version would "
                + "never run: add one for each";
    }

    private bool CanStrike(FaultKind kind) => kind.CanStrike(Features);

    private string Refusal(FaultKind kind) => $"{kind.Name} cannot be injected into programs: there are "
        + string.Join(", ", FaultKinds.All.Where(CanStrike).Select(static possible => possible.Name));
}
