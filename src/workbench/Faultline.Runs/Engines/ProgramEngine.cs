using System.Globalization;
using Faultline.Programs;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Files;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Shrinking;
using Faultline.Workbench.Stepping;
using Faultline.Workbench.Traces;

namespace Faultline.Workbench.Engines;

/// <summary>Runs a system whose nodes and clients are unmodified programs.</summary>
internal sealed class ProgramEngine(ProgramSystem system) : RunEngine
{
    public override HostFeatures Features => HostFeatures.OfPrograms;

    public override RunSettings Defaults => Scenario.Read(system.Path).Settings with { System = system.Name };

    public override string Build =>
        string.Create(CultureInfo.InvariantCulture, $"{BuildIdentity.Current}.{system.Digest:x16}");

    public override bool IsRecorded => true;

    public override FaultFreeTimes Times => system.Times;

    /// <summary>None: programs take seconds to repeat, which only the cause of a failure is worth.</summary>
    public override long MaxTrialEvents => 0;

    public override ShrinkRules Shrinking => new ProgramShrinkRules(system);

    public override string? Validate(RunSettings settings, FaultPlan? plan)
    {
        const int most = ProgramSystemReader.MaxPrograms;
        if (MachineCheck.Result.Obstacle is { } obstacle) return obstacle;
        if (plan?.Faults.Select(FaultKinds.Of).FirstOrDefault(kind => !CanStrike(kind)) is { } impossible)
            return Refusal(impossible);
        if (settings.Clients is < 1 or > most)
            return $"{settings.Clients} clients are not possible: a run of programs has 1 to {most}";
        var taken = system.Defaults with
        {
            Clients = settings.Clients,
            Seed = settings.Seed,
            Duration = settings.Duration,
            Faults = settings.Faults,
            Profile = settings.Profile,
            Swarm = settings.Swarm,
            Latency = settings.Latency,
            DiskModel = settings.DiskModel,
            Check = settings.Check,
            Options = settings.Options,
        };
        var other = RunSettingTable.All.FirstOrDefault(one => !one.Write(settings).SequenceEqual(one.Write(taken)));
        return other is not null
            ? $"{system.Name} has programs, for which --{other.Option} has no meaning: leave it out"
            : ProgramFiles.Missing(system.With(settings), settings);
    }

    public override bool HasClientHosts(Cluster cluster) => true;

    /// <summary>Leaves out the kinds that cannot strike, and refuses them if the user has named them.</summary>
    /// <remarks>Few programs promise to survive damage to their data, so no group includes those kinds.</remarks>
    public override IReadOnlyList<FaultKind> KindsOf(RunSettings settings, Cluster cluster)
    {
        var kinds = settings.Profile?.Rated() ?? FaultKinds.OfProfile(settings.Faults);
        string[] named = settings.Profile is { } profile
            ? [.. profile.Kinds.Keys]
            : settings.Faults.Split(',', StringSplitOptions.TrimEntries);
        return kinds.FirstOrDefault(kind => !CanStrike(kind) && named.Contains(kind.Name)) is { } impossible
            ? throw new BadInputException(Refusal(impossible))
            : [.. kinds.Where(kind => CanStrike(kind) && (!kind.DamagesDisks || named.Contains(kind.Name)))
                .Select(ProgramFaults.WithAllForms)];
    }

    public override IEnumerable<string> InstalledFiles(RunSettings settings) => ProgramRun.Guard(() =>
        ProgramFiles.Started(system.With(settings), settings).Select(static program => program.FindFile()).ToList());

    /// <summary>Programs need the time that their file names.</summary>
    public override TimeSpan SearchDuration(RunSettings asked, TimeSpan wanted) => asked.Duration;

    /// <summary>The commands of client programs may fit only the number in their file.</summary>
    public override bool CanVary(RunSettings settings, RunSettings changed) => changed.Clients == settings.Clients;

    public override CompletedRun Run(RunSetup setup, RunOptions options)
    {
        var run = ProgramRun.Run(system, setup, options);
        options.Moments?.Keep(RecordedRun.From(run));
        return run;
    }

    public override FaultCause? FindCause(CompletedRun run, RunOptions options) =>
        ProgramCauseSearch.Find(run, options);

    private bool CanStrike(FaultKind kind) => kind.CanStrike(Features);

    private string Refusal(FaultKind kind) => $"{kind.Name} cannot strike programs: there are "
        + string.Join(", ", FaultKinds.All.Where(CanStrike).Select(static possible => possible.Name));
}
