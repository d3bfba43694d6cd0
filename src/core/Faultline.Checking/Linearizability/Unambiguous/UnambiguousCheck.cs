using Faultline.Checking.Linearizability.Search;

namespace Faultline.Checking.Linearizability.Unambiguous;

/// <summary>Decides parts of histories in O(n log n) if it is clear which operation wrote or inserted each value.</summary>
/// <remarks>
/// A null result means that this is not clear, or that the algorithms do not support some operation. The search must then decide.
/// </remarks>
internal static class UnambiguousCheck
{
    /// <summary>Decides a part that holds a single value.</summary>
    /// <param name="part">The part.</param>
    /// <returns>The result; null if the search must decide.</returns>
    public static UnambiguousOutcome? Of(RegisterPart part)
    {
        if (RegisterClusters.From(part) is not { } clusters) return null;
        return RegisterProof.OfFinding(part, clusters) ?? new RegisterZones(part, clusters).Check();
    }

    /// <summary>Decides a part that is a collection.</summary>
    /// <typeparam name="TState">The state of the model.</typeparam>
    /// <param name="part">The part.</param>
    /// <param name="model">The expected behaviour.</param>
    /// <returns>The result; null if the search must decide.</returns>
    public static UnambiguousOutcome? Of<TState>(HistoryPart part, SequentialModel<TState> model) =>
        CollectionPart.Create(part, model) switch
        {
            null => null,
            { Kind: CollectionKind.Set } set => new SetValues(set).Decide(),
            var other => TakenValues.Decide(other),
        };
}
