using Faultline.Simulation.Searches;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Programs;

/// <summary>Draws runs from one item of the key <c>search</c>. Shrinking stays within its values.</summary>
/// <param name="spec">The item.</param>
/// <param name="declared">All options of its file.</param>
internal sealed class SearchedWorkload(WorkloadSpec spec, IReadOnlyList<DeclaredOption> declared)
{
    /// <inheritdoc cref="WorkloadSpec.Weight"/>
    public int Weight => spec.Weight;

    /// <inheritdoc cref="WorkloadSpec.Nodes"/>
    public IReadOnlyList<int> Nodes => spec.Nodes;

    /// <inheritdoc cref="WorkloadSpec.StrikesFirstStart"/>
    public bool StrikesFirstStart => spec.StrikesFirstStart;

    /// <summary>Gets whether it agrees with what the user has chosen: a script, nodes, or one of some values.</summary>
    /// <param name="asked">The user's settings.</param>
    /// <param name="usual">Those of the file.</param>
    public bool Suits(RunSettings asked, RunSettings usual) =>
        (asked.Nodes == usual.Nodes || Nodes.Contains(asked.Nodes)) && declared.All(option =>
            option.Values.Count == 0 || !asked.Options.ContainsKey(option.Option.Name) || Has(option, asked));

    /// <summary>Gets whether it can have drawn a run, apart from its script.</summary>
    public bool Has(RunSettings run) => Nodes.Contains(run.Nodes)
        && declared.All(option => option.IsScript || option.Values.Count == 0 || Has(option, run));

    /// <summary>Draws all that the user has not set.</summary>
    public RunSettings Draw(RunSettings asked, RunSettings usual, Prng random)
    {
        var drawn = Open(asked).Aggregate(
            Frame(asked, usual, random.Pick(Nodes)), (run, option) => Redraw(run, option, random));
        if (spec.Clients.Count > 0 && asked.Clients == usual.Clients)
            drawn = drawn with { Clients = random.Pick(spec.Clients) };
        return spec.Durations.Count > 0 && asked.Duration == usual.Duration
            ? drawn with { Duration = FaultVariation.Shorter(random.Pick(spec.Durations), asked.Duration) }
            : drawn;
    }

    /// <summary>Draws one option of a run again.</summary>
    public RunSettings Change(RunSettings asked, RunSettings run, Prng random) =>
        Open(asked).ToList() is [_, ..] open ? Redraw(run, random.Pick(open), random) : run;

    /// <summary>Takes from an earlier run all that the user has not set, as far as it is still listed.</summary>
    public RunSettings Adopt(RunSettings asked, RunSettings usual, RunSettings earlier) => Open(asked).Aggregate(
        Frame(asked, usual, earlier.Nodes),
        (run, option) => option.Set(run, Has(option, earlier) ? option.WrittenIn(earlier) : spec.Values[option][0]));

    /// <summary>Gets a run with one option at its first value, or with one item fewer in a list.</summary>
    public IEnumerable<RunSettings> Simpler(RunSettings run) => spec.Values.Where(of => Has(of.Key, run))
        .SelectMany(one => Simpler(run, one));

    private static IEnumerable<RunSettings> Simpler(
        RunSettings run, KeyValuePair<DeclaredOption, IReadOnlyList<string>> one)
    {
        var (option, items) = (one.Key, one.Key.WrittenIn(run).Split(','));
        var simpler = option.Type != OptionType.List ? [one.Value[0]]
            : items.Where(_ => items.Length > 1).Select(item => string.Join(',', items.Where(other => other != item)));
        return simpler.Where(value => value != option.WrittenIn(run)).Select(value => option.Set(run, value));
    }

    private IEnumerable<DeclaredOption> Open(RunSettings asked) =>
        spec.Values.Keys.Where(option => !asked.Options.ContainsKey(option.Option.Name));

    private bool Has(DeclaredOption option, RunSettings run) =>
        !spec.Values.TryGetValue(option, out var values) ? option.WrittenIn(run) == option.Option.Default
        : option.Type == OptionType.List ? option.WrittenIn(run).Split(',').All(values.Contains)
        : values.Contains(option.WrittenIn(run));

    private RunSettings Frame(RunSettings asked, RunSettings usual, int nodes)
    {
        var run = asked with { Nodes = asked.Nodes == usual.Nodes ? nodes : asked.Nodes };
        return spec.Faults is { } own && asked.Faults == usual.Faults ? run with { Faults = own, Profile = null } : run;
    }

    /// <summary>A list gets only some of its items: one kind of operation can hide what another shows.</summary>
    private RunSettings Redraw(RunSettings run, DeclaredOption option, Prng random)
    {
        var values = spec.Values[option];
        if (option.Type != OptionType.List) return option.Set(run, random.Pick(values));
        var (sure, quarters) = (random.Pick(values), 1 + random.Below(3));
        var some = values.Where(value => random.Below(4) < quarters || value == sure);
        return option.Set(run, string.Join(',', some.Distinct()));
    }
}
