namespace Faultline.Checking.Linearizability.Search;

/// <summary>A part that holds a single value, with its values represented as numbers.</summary>
/// <remarks>
/// Only values in the result or condition of some operation get their own number. No operation can distinguish the others, so all of them
/// have number 0. Writes of values that were never observed are therefore equivalent.
/// </remarks>
internal sealed record RegisterPart(HistoryPart Part, RegisterOperation[] Operations, ValueAccess[] Accesses, int Initial)
{
    private const int Unnamed = 0;

    public Timeline Timeline { get; } = Part.ToTimeline();

    /// <summary>Converts a part to accesses to a single value; null if the model does not support this.</summary>
    public static RegisterPart? Create<TState>(HistoryPart part, SequentialModel<TState> model)
    {
        var accesses = new ValueAccess[part.Entries.Count];
        var numbers = new Dictionary<string, int>(StringComparer.Ordinal);
        var absent = Unnamed;
        var last = Unnamed;
        for (var i = 0; i < accesses.Length; i++)
        {
            if (model.AccessOf(part.Entries[i].Operation, part.Entries[i].Observed()) is not { } access) return null;
            accesses[i] = access;
            if (access.Rule == ReadRule.None) continue;
            if (access.Read is not null)
            {
                if (numbers.TryAdd(access.Read, last + 1)) last++;
            }
            else if (absent == Unnamed)
            {
                absent = ++last;
            }
        }

        var operations = new RegisterOperation[accesses.Length];
        for (var i = 0; i < accesses.Length; i++)
        {
            operations[i] = new RegisterOperation(
                accesses[i].Rule,
                accesses[i].Rule == ReadRule.None ? Unnamed : NumberOf(accesses[i].Read),
                accesses[i].Writes ? NumberOf(accesses[i].Written) : RegisterOperation.Nothing);
        }

        return new RegisterPart(part, operations, accesses, NumberOf(model.InitialValue));

        int NumberOf(string? value) => value is null ? absent : numbers.GetValueOrDefault(value, Unnamed);
    }
}
