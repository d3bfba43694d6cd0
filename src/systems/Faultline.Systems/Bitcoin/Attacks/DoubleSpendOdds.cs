namespace Faultline.Systems.Bitcoin.Attacks;

/// <summary>
/// Formulas for the probability that a confirmed payment is reversed, depending on the attacker's share of the hash rate.
/// </summary>
/// <remarks>For reports. Nothing in a run depends on them.</remarks>
public static class DoubleSpendOdds
{
    /// <summary>The maximum number of confirmations to consider.</summary>
    public const int MaxConfirmations = 1_000;

    /// <inheritdoc cref="MaxConfirmations"/>
    [Obsolete("Use MaxConfirmations.")]
    public const int MostConfirmations = MaxConfirmations;

    /// <summary>Gets Nakamoto's estimate (Bitcoin, section 11), which assumes that honest blocks come at their average rate.</summary>
    /// <param name="share">The attacker's share of the hash rate: 0 to 1.</param>
    /// <param name="confirmations">The number of confirmations, from 0.</param>
    /// <returns>The probability: 0 to 1.</returns>
    public static double Nakamoto(double share, int confirmations)
    {
        Check(share, confirmations);
        if (share >= 0.5) return 1;
        var ratio = share / (1 - share);
        var expected = confirmations * ratio;

        // Each term of the Poisson distribution is computed from the previous one, as a logarithm to avoid overflow and underflow.
        var logTerm = -expected;
        var odds = 1.0;
        for (var found = 0; found <= confirmations; found++)
        {
            odds -= Math.Exp(logTerm) * (1 - Math.Pow(ratio, confirmations - found));
            logTerm += Math.Log(expected / (found + 1));
        }

        return Math.Clamp(odds, 0, 1);
    }

    /// <summary>
    /// Gets the exact probability for an attacker who has mined one block in advance (Rosenfeld, "Analysis of Hashrate-Based Double
    /// Spending", 2014, section 4).
    /// </summary>
    /// <param name="share">The attacker's share of the hash rate: 0 to 1.</param>
    /// <param name="confirmations">The number of confirmations, from 0.</param>
    /// <returns>The probability: 0 to 1.</returns>
    public static double Rosenfeld(double share, int confirmations)
    {
        Check(share, confirmations);
        if (share >= 0.5 || confirmations == 0) return 1;
        if (share <= 0) return 0;
        var (logHonest, logShare, n) = (Math.Log(1 - share), Math.Log(share), confirmations);

        // The attacker finds m blocks while honest miners find n. From n - m - 1 blocks behind, it catches up with probability (q/p)^(n-m).
        // The binomial coefficients exceed the range of floating point, so logarithms are used.
        var odds = 1.0;
        var logWays = 0.0;
        for (var found = 0; found <= n; found++)
        {
            odds -= Math.Exp(logWays + (n * logHonest) + (found * logShare)) - Math.Exp(logWays + (found * logHonest) + (n * logShare));
            logWays += Math.Log((double)(found + n) / (found + 1));
        }

        return Math.Clamp(odds, 0, 1);
    }

    /// <summary>Gets the number of confirmations after which a payment is safe, according to <see cref="Rosenfeld"/>.</summary>
    /// <param name="share">The attacker's share of the hash rate: 0 to 1.</param>
    /// <param name="risk">The maximum acceptable probability of a reversal.</param>
    /// <returns>The number of confirmations; null if <see cref="MaxConfirmations"/> are not enough.</returns>
    public static int? ConfirmationsFor(double share, double risk)
    {
        for (var confirmations = 1; confirmations <= MaxConfirmations; confirmations++)
            if (Rosenfeld(share, confirmations) <= risk)
                return confirmations;
        return null;
    }

    private static void Check(double share, int confirmations)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(share, 0);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(share, 1);
        ArgumentOutOfRangeException.ThrowIfNegative(confirmations);
    }
}
