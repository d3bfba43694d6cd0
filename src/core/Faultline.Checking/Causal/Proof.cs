using Faultline.Checking.Verdicts;

namespace Faultline.Checking.Causal;

/// <summary>A minimal part of a history that already violates the model, with the reason.</summary>
/// <param name="Pattern">The bad pattern.</param>
/// <param name="Why">The reason as text.</param>
/// <param name="History">The part.</param>
internal sealed record Proof(CausalPattern Pattern, string Why, ReadsFrom History)
{
    /// <summary>Looks for a contradiction in a history.</summary>
    internal delegate Contradiction? Finder(ReadsFrom history, CancellationToken stop, out Precedence precedence);

    /// <summary>The proof as a check result.</summary>
    public CheckResult Result => new(Verdict.Broken, $"{Pattern}: {Why}", History.Order.Entries);

    /// <summary>The proof, or null if no contradiction is found.</summary>
    /// <remarks>Cancelling after a contradiction was found returns the proof as far as it has been shrunk.</remarks>
    public static Proof? TryFind(ReadsFrom history, Finder find, CancellationToken stop)
    {
        if (find(history, stop, out var precedence) is not { } contradiction) return null;
        var part = history.Shrink(contradiction.Operations(history, precedence), some => find(some, stop, out _) is not null);
        contradiction = find(part, CancellationToken.None, out precedence)!;
        return new Proof(contradiction.Pattern, new CausalWords(part, precedence).Why(contradiction), part);
    }
}
