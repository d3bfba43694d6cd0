using Faultline.Systems.Bitcoin.Attacks;
using Faultline.Systems.KeyValue;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Comparisons;

/// <summary>A system in a comparison: its settings, and the time of the faults.</summary>
internal sealed class ComparedSystem(string name, SystemDefinition definition, RunSetup prepared)
{
    /// <summary>The option that says how deep a block must be.</summary>
    private const string Depth = "confirmations";

    private static readonly TimeSpan UsualDuration = TimeSpan.FromMinutes(5);

    private const decimal UsualRate = 100;

    /// <summary>The name of the system with the options that the user has set.</summary>
    public string Name => name;

    public SystemDefinition System => definition;

    /// <summary>The settings that all runs of the system share: everything except the seed.</summary>
    public RunSettings Settings => Setup.Settings;

    public RunSetup Setup => prepared;

    public FaultTolerance Tolerance => System.Tolerates(Setup.Cluster);

    /// <summary>
    /// The time window for faults: the first quarter of the run has none, and neither has more than half of it afterwards.
    /// </summary>
    public (TimeSpan Start, TimeSpan End) Window => (Settings.Duration / 4, (Settings.Duration / 4) + (Settings.Duration / 6));

    /// <summary>The system's confirmations, where its answers are never certain; else null.</summary>
    public int? Confirmations => System.Options.Any(static option => option.Name == Depth) ? Setup.Cluster.Options.Number(Depth) : null;

    /// <summary>Prepares a system, perhaps with options, as in <c>etcd:pre-vote=true</c>.</summary>
    public static ComparedSystem Create(string argument, ComparisonRequest request)
    {
        var variant = SystemVariant.Parse(argument);
        var system = SystemRegistry.Find(variant.System);
        var setup = SystemRegistry.IsOfPrograms(system)
            ? SetupOfPrograms(variant, system, request)
            : SetupOf(variant, system, request);
        return new ComparedSystem(variant.ToString(), system, setup);
    }

    /// <summary>The clients are programs, too: they and their load are as their file says.</summary>
    private static RunSetup SetupOfPrograms(SystemVariant variant, SystemDefinition system, ComparisonRequest request)
    {
        var usual = RunSetup.DefaultsOf(system);
        return RunSetup.Create(usual with
        {
            Duration = request.ProgramDuration ?? usual.Duration,
            Faults = "none",
            Profile = null,
            Options = variant.Options,
        });
    }

    private static RunSetup SetupOf(SystemVariant variant, SystemDefinition system, ComparisonRequest request)
    {
        var settings = RunSetup.WithFixedMembers(new RunSettings
        {
            System = variant.System,
            Nodes = Math.Min(request.Nodes ?? system.DefaultNodes, system.MostNodes),
            Clients = request.Clients,
            Rate = request.Rate is { } rate ? rate * system.DefaultRate / UsualRate : system.DefaultRate,
            Duration = Whole(request.Duration * (system.DefaultDuration / UsualDuration)),
            Faults = "none",
            Options = OptionsOf(variant, system, request.Finality),
        });
        var setup = RunSetup.Create(settings);
        if (system.CreateWorkload(setup.Cluster) is not KvWorkload)
        {
            throw new BadInputException(
                $"{variant.System} is not a key-value store: compare systems such as kv-paxos");
        }

        // A run must be long enough to show progress within its bound.
        var least = 3 * setup.Promises.Max(static guarantee => guarantee.Bound);
        return settings.Duration >= least ? setup : RunSetup.Create(settings with { Duration = least });
    }

    private static SortedDictionary<string, string> OptionsOf(SystemVariant variant, SystemDefinition system, Finality finality)
    {
        var options = new SortedDictionary<string, string>(variant.Options.ToDictionary(), StringComparer.Ordinal);
        if (options.ContainsKey(Depth) || system.Options.All(static option => option.Name != Depth)) return options;
        options[Depth] = (finality.Confirmations ?? throw new BadInputException(
            $"no {DoubleSpendOdds.MaxConfirmations} blocks make an answer of {system.Name} as final as that: "
            + "give a higher --final or a lower --attacker")).ToString(global::System.Globalization.CultureInfo.InvariantCulture);
        return options;
    }

    private static TimeSpan Whole(TimeSpan time) => TimeSpan.FromSeconds(Math.Ceiling(time.TotalSeconds));
}
