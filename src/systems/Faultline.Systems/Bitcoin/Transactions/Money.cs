namespace Faultline.Systems.Bitcoin.Transactions;

/// <summary>Amounts in satoshi.</summary>
public static class Money
{
    /// <summary>The number of satoshi in a bitcoin.</summary>
    public const long Bitcoin = 100_000_000;

    /// <summary>The maximum valid amount, which protects against overflow (CVE-2010-5139). It is not the supply.</summary>
    public const long Max = 21_000_000 * Bitcoin;

    /// <inheritdoc cref="Max"/>
    [Obsolete("Use Max.")]
    public const long Most = Max;

    /// <summary>Whether an amount is valid.</summary>
    /// <param name="amount">In satoshi.</param>
    /// <returns>True if it is between 0 and <see cref="Max"/>.</returns>
    public static bool IsInRange(long amount) => amount is >= 0 and <= Max;
}
