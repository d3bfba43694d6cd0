using Faultline.Checking.Verdicts;
using Faultline.Internet.Shared;
using Faultline.Model.Operations;

namespace Faultline.Internet.Gossip.Checks;

/// <summary>Checks the values that users read from the hash table.</summary>
internal abstract class ValueCheck : RunCheck
{
    public override CheckResult Conclude(History history)
    {
        var reads = 0;
        foreach (var entry in history.Entries)
        {
            if (entry is { Operation: KvPut put, Outcome: OperationOutcome.Ok }) OnStored(entry, put.Key);
            if (entry is not { Operation: KvGet get, Result: KvResult result }) continue;
            reads++;
            OnRead(entry, get.Key, result.Value);
        }

        return Violations.Conclude(reads, "values read");
    }

    protected virtual void OnStored(HistoryEntry entry, string key)
    {
    }

    protected abstract void OnRead(HistoryEntry entry, string key, string? value);
}

/// <summary>A value that is found is the one that was stored.</summary>
internal sealed class RightValues : ValueCheck
{
    protected override void OnRead(HistoryEntry entry, string key, string? value)
    {
        if (value is not null && value != ValueWorkload.ValueOf(key))
            Violations.Add(entry.Completed.Time, () => $"a user read \"{value}\" under {key}, which nobody stored there", entry);
    }
}

/// <summary>Values that were stored after the last fault are found.</summary>
internal sealed class FoundValues(FaultTimes times) : ValueCheck
{
    private readonly Dictionary<string, HistoryEntry> _stored = [];

    protected override void OnStored(HistoryEntry entry, string key)
    {
        if (entry.Invoked.Time >= times.Healed) _stored.TryAdd(key, entry);
    }

    protected override void OnRead(HistoryEntry entry, string key, string? value)
    {
        if (value is null && entry.Invoked.Time >= times.Healed + ViewCheck.Bound && _stored.TryGetValue(key, out var stored)
            && stored.Completed.Time < entry.Invoked.Time)
            Violations.Add(entry.Completed.Time, () => $"a user did not find {key}, which had been stored", stored, entry);
    }
}
