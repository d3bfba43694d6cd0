using Faultline.Workbench.Workloads.Entering;

namespace Faultline.Workbench.Workloads.Sources.Browsing;

/// <summary>Chooses the account for each try at a form with a password.</summary>
/// <remarks>Nothing need say whether the form logs in or signs up: the account that fits is among its tries.</remarks>
/// <param name="known">The accounts that probably exist.</param>
/// <param name="defaults">The accounts with which applications often come.</param>
/// <param name="invented">A new account.</param>
internal sealed class KeyRing(IReadOnlyList<Account> known, IReadOnlyList<Account> defaults, Account invented)
{
    /// <summary>A login has a name and a password. A form with more fields makes an account.</summary>
    public const int FieldsOfLogin = 2;

    private readonly Tally _tries = new();

    /// <summary>Gets the account that a form has accepted last; null for none.</summary>
    public Account? Accepted { get; private set; }

    /// <summary>Gets the account for a form that asks for a name before the password.</summary>
    public Account Likeliest => Accepted ?? (known is [var first, ..] ? first : invented);

    /// <summary>Gets the next account for a form; null if it has had them all.</summary>
    /// <param name="form">What tells the form from others.</param>
    /// <param name="fields">The number of its fields.</param>
    public Account? Next(string form, int fields)
    {
        IEnumerable<Account> accounts = fields > FieldsOfLogin
            ? [invented, .. known.Take(1)]
            : Accepted is null ? [.. known.SelectMany(BothWays), invented, .. defaults] : BothWays(Accepted);
        return accounts.Distinct().ElementAtOrDefault(_tries.Add(form) - 1);
    }

    /// <summary>The account exists now, so each form is worth another try.</summary>
    public void Accept(Account account)
    {
        if (Accepted?.Email != account.Email) _tries.Clear();
        Accepted = account;
    }

    /// <summary>A form has let the walk in, and may do so again.</summary>
    public void Reuse(string form) => _tries.Remove(form);

    private static IEnumerable<Account> BothWays(Account account) => [account, account with { User = account.Email }];
}
