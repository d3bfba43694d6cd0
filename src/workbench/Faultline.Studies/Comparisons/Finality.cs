using Faultline.Systems.Bitcoin.Attacks;

namespace Faultline.Workbench.Comparisons;

/// <summary>Defines when an answer of a proof-of-work chain counts as final: when a reversal is sufficiently unlikely.</summary>
/// <param name="Risk">The maximum probability that a final answer is reversed, 0 to 1.</param>
/// <param name="AttackerShare">The attacker's share of the hash rate, 0 to 1.</param>
public sealed record Finality(double Risk, double AttackerShare)
{
    /// <summary>The default: a risk of 0.1% with an attacker who has 10% of the hash rate.</summary>
    public static Finality Default { get; } = new(0.001, 0.1);

    /// <summary>The required number of confirmations, 1 for the last block; null if no number is enough.</summary>
    public int? Confirmations => DoubleSpendOdds.ConfirmationsFor(AttackerShare, Risk);
}
