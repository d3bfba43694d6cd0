using System.Text.Json.Serialization;

namespace Faultline.Simulation.Faults;

/// <summary>A fault and its effect in a run.</summary>
/// <param name="Kind">The kind, such as <c>partition</c>.</param>
/// <param name="Start">When it began.</param>
/// <param name="End">When it healed.</param>
/// <param name="Where">The affected hosts or links, such as <c>n1 n2 | n3 n4 n5</c>.</param>
/// <param name="Effect">The measured effect, such as <c>1,204 messages dropped</c>.</param>
/// <param name="Count">The size of the effect; zero if the fault had none.</param>
public sealed record FaultReport(string Kind, TimeSpan Start, TimeSpan End, string Where, string Effect, long Count)
{
    /// <summary>Whether the fault had no effect.</summary>
    public bool IsInert => Count == 0;

    /// <inheritdoc cref="FaultEffect.Details"/>
    [JsonIgnore]
    public IReadOnlyList<string> Details { get; init; } = [];

    /// <inheritdoc cref="Create"/>
    [Obsolete("Use Create.")]
    public static FaultReport Of(Fault fault, FaultEffect effect, TimeSpan runEnd) => Create(fault, effect, runEnd);

    /// <summary>Creates the report of a fault.</summary>
    /// <param name="fault">The fault.</param>
    /// <param name="effect">Its measured effect.</param>
    /// <param name="runEnd">The end of the run, which is used as the end of a fault that never heals.</param>
    /// <returns>The report.</returns>
    public static FaultReport Create(Fault fault, FaultEffect effect, TimeSpan runEnd)
    {
        ArgumentNullException.ThrowIfNull(fault);
        ArgumentNullException.ThrowIfNull(effect);
        var struck = effect.Struck ?? fault;
        var where = fault.Aim is null ? fault.Where : struck.Where
            + fault.Aim switch
            {
                FaultAim.Leader => ", aimed at the leader",
                FaultAim.Followers => ", the followers",
                _ => "",
            };
        if (fault.When is not null) where += fault.When.After is null ? $", at {fault.When}" : $", {fault.When}";
        return new FaultReport(
            fault.Kind, struck.Start, fault.Forever ? runEnd : struck.End, where, effect.ToString(), effect.Count)
        {
            Details = effect.Details,
        };
    }
}
