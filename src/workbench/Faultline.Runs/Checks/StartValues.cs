using Faultline.Model.Operations;

namespace Faultline.Workbench.Checks;

/// <summary>
/// Infers the initial values of registers if none are given: the values that were read before any write can have produced them.
/// </summary>
internal static class StartValues
{
    private const string Start = "start";

    /// <summary>The same history with an initial write for each register that must have had a value.</summary>
    /// <param name="history">A history in which no read says that a register is empty.</param>
    /// <param name="found">The registers with their initial values.</param>
    public static History Add(History history, out IReadOnlyList<(string? Key, string Value)> found)
    {
        var starts = new OrderedDictionary<string, (string Value, Operation Write)?>(StringComparer.Ordinal);
        var writes = new Dictionary<string, (HistoryMoment FirstOver, Dictionary<string, HistoryMoment> Begun)>(StringComparer.Ordinal);
        foreach (var entry in history.Entries)
        {
            // The value of a failed write was not there at the start either.
            if (AccessOf(entry.Operation) is not { Written: { } written } access) continue;
            if (!writes.TryGetValue(access.Key, out var ofKey)) ofKey = (HistoryMoment.Never, new(StringComparer.Ordinal));
            ofKey.Begun.TryAdd(written, entry.Invoked);
            var over = entry.Outcome == OperationOutcome.Ok && entry.Completed < ofKey.FirstOver ? entry.Completed : ofKey.FirstOver;
            writes[access.Key] = (over, ofKey.Begun);
        }

        foreach (var entry in history.Entries)
        {
            if (entry.Outcome != OperationOutcome.Ok || AccessOf(entry.Operation) is not { } access) continue;
            if ((access.Expected ?? ValueOf(entry.Result)) is not { } value) continue;
            if (writes.TryGetValue(access.Key, out var ofKey) && (ofKey.FirstOver < entry.Invoked
                || (ofKey.Begun.TryGetValue(value, out var begun) && begun < entry.Completed))) continue;

            // If there are two candidates, neither can be the initial value.
            if (starts.TryGetValue(access.Key, out var other)) starts[access.Key] = other?.Value == value ? other : null;
            else starts.Add(access.Key, (value, access.Write(value)));
        }

        var all = starts.Where(static start => start.Value is not null).Select(static start => (start.Key, start.Value!.Value)).ToList();
        found = [.. all.Select(static start => (start.Key.Length == 0 ? null : start.Key, start.Value.Value))];
        if (all.Count == 0) return history;
        return new History([.. all.Select(static (start, i) => new HistoryEntry
        {
            Process = int.MinValue + i,
            ProcessName = Start,
            Operation = start.Value.Write,
            Scheduled = TimeSpan.Zero,
            Invoked = new HistoryMoment(0, TimeSpan.Zero),
            Completed = new HistoryMoment(1, TimeSpan.Zero),
            Outcome = OperationOutcome.Ok,
            Result = start.Value.Write is KvPut ? KvResult.Done : RegisterResult.Done,
        }), .. history.Entries])
        { HasRealTime = history.HasRealTime };
    }

    /// <summary>Describes the assumed initial values, to append to the finding; empty for none.</summary>
    public static string Words(IReadOnlyList<(string? Key, string Value)> starts) => starts.Count switch
    {
        0 => "",
        1 when starts[0].Key is null => $"; the first value is taken to be {starts[0].Value}, as it was read before any write",
        1 => $"; the first value of {starts[0].Key} is taken to be {starts[0].Value}, as it was read before any write",
        _ => $"; the first values of {starts.Count} keys are taken to be what was read before any write, such as {starts[0].Value} in "
            + starts[0].Key,
    };

    /// <summary>Suggests <c>--initial</c> if a register returned a value that no operation wrote; empty otherwise.</summary>
    public static string Hint(History history)
    {
        var written = new HashSet<(string Key, string? Value)>();
        foreach (var entry in history.Entries)
            foreach (var (key, value, _) in ValuesOf(entry).Where(static one => one.IsWritten)) written.Add((key, value));
        var unwritten = history.Entries.SelectMany(ValuesOf)
            .FirstOrDefault(one => one.Value is not null && !written.Contains((one.Key, one.Value)));
        return unwritten.Value is { } found
            ? $"; if registers held {found} before the first write, add --initial {found}"
            : "";
    }

    /// <summary>The values that an operation wrote or read.</summary>
    private static IEnumerable<(string Key, string? Value, bool IsWritten)> ValuesOf(HistoryEntry entry)
    {
        if (entry.Operation is Transaction transaction)
        {
            var steps = (entry.Result as TransactionResult)?.Steps ?? transaction.Steps;
            return steps.Select(static step => (step.Key, step.Value, step.Kind == StepKind.Write));
        }

        return AccessOf(entry.Operation) is { } access
            ? [(access.Key, access.Written, true), (access.Key, access.Written is null ? ValueOf(entry.Result) : null, false)]
            : [];
    }

    private static string? ValueOf(OperationResult? result) => result switch
    {
        RegisterResult { Applied: true } register => register.Value,
        KvResult { Applied: true } kv => kv.Value,
        _ => null,
    };

    private static Access? AccessOf(Operation operation) => operation switch
    {
        RegisterRead => new Access("", null, null, static value => new RegisterWrite(value)),
        RegisterWrite write => new Access("", null, write.Value, static value => new RegisterWrite(value)),
        RegisterCas cas => new Access("", cas.Expected, cas.Value, static value => new RegisterWrite(value)),
        KvGet get => new Access(get.Key, null, null, value => new KvPut(get.Key, value)),
        KvPut put => new Access(put.Key, null, put.Value, value => new KvPut(put.Key, value)),
        KvCas cas => new Access(cas.Key, cas.Expected, cas.Value, value => new KvPut(cas.Key, value)),
        _ => null,
    };

    private sealed record Access(string Key, string? Expected, string? Written, Func<string, Operation> Write);
}
