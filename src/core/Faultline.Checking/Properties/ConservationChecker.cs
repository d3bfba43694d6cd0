using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;

namespace Faultline.Checking.Properties;

/// <summary>Checks conservation: every read of a bank finds the same total, whatever is transferred.</summary>
/// <remarks>
/// Every read must contain exactly the existing accounts, each once, with the initial total. This finds transfers that are only partly
/// visible. The check is necessary but not sufficient: it does not verify which transfers a read includes.
/// </remarks>
public static class ConservationChecker
{
    /// <summary>Checks a history.</summary>
    /// <param name="history">The history.</param>
    /// <param name="accounts">The accounts with their initial balances.</param>
    /// <param name="mayOverdraw">Whether balances may be negative.</param>
    /// <returns>The result, with the first wrong read as evidence.</returns>
    public static CheckResult Check(History history, IReadOnlyList<Account> accounts, bool mayOverdraw = false)
    {
        ArgumentNullException.ThrowIfNull(history);
        ArgumentNullException.ThrowIfNull(accounts);
        var known = accounts.Select(static account => account.Name).ToHashSet(StringComparer.Ordinal);
        var total = Sum(accounts);
        var (reads, wrong) = (0L, 0L);
        (HistoryEntry Entry, string Complaint)? first = null;
        foreach (var entry in history.Entries)
        {
            if (entry is { Operation: BankTransfer transfer, Outcome: OperationOutcome.Ok })
            {
                foreach (var name in (string[])[transfer.From, transfer.To])
                {
                    if (!known.Contains(name)) return Broken(entry, $"succeeded, but account {name} does not exist");
                }
            }

            if (entry is not { Operation: BankRead, Outcome: OperationOutcome.Ok, Result: Balances balances }) continue;
            reads++;
            if (Validate(balances.Accounts) is not { } complaint) continue;
            wrong++;
            first ??= (entry, complaint);
        }

        if (first is var (broken, what)) return Broken(
            broken, wrong == 1 ? what : $"{what}; {Figures.Count(wrong)} of {Figures.Count(reads, "read")} are wrong");

        return new CheckResult(Verdict.Held,
            $"{Figures.Count(reads, "read")} of {Figures.Count(known.Count, "account")}, each with a total of {total}");

        string? Validate(IReadOnlyList<Account> found)
        {
            var seen = new HashSet<string>(StringComparer.Ordinal);
            foreach (var (name, balance) in found)
            {
                if (!known.Contains(name)) return $"found account {name}, which does not exist";
                if (!seen.Add(name)) return $"found account {name} twice";
                if (balance < 0 && !mayOverdraw) return $"found {balance} in account {name}";
            }

            var missing = accounts.FirstOrDefault(account => !seen.Contains(account.Name)).Name;
            if (missing is not null) return $"did not find account {missing}";
            return Sum(found) == total ? null : $"found a total of {Sum(found)} instead of {total}";
        }
    }

    private static Int128 Sum(IReadOnlyList<Account> accounts) =>
        accounts.Aggregate(Int128.Zero, static (sum, account) => sum + account.Balance);

    private static CheckResult Broken(HistoryEntry entry, string what) => new(
        Verdict.Broken, $"`{entry.Operation}` by {entry.Who} at {Words.Seconds(entry.Completed.Time)} {what}", entry)
    {
        ShownAt = entry.Completed.Time,
    };
}
