using Faultline.Model.Operations;

namespace Faultline.Checking.Formats;

/// <summary>Parses the steps of transactions. The model tells whether a read of nil is a read of a list.</summary>
internal sealed class TransactionWords(string? model)
{
    private readonly Dictionary<string, List<string>> _lists = new(StringComparer.Ordinal);

    /// <summary>The invoked transaction; its reads have no values.</summary>
    public Transaction OperationOf(OperationCall call) => new(Steps(call, read: false));

    public TransactionResult ResultOf(OperationCall call) => new(Steps(call, read: true));

    /// <summary>Whether two transactions have the same steps, in any order, apart from the values that they read.</summary>
    public static bool AreAlike(IReadOnlyList<TransactionStep> asked, IReadOnlyList<TransactionStep> got)
    {
        if (asked.Count != got.Count) return false;
        var same = 0;
        while (same < asked.Count && Asked(asked[same]) == Asked(got[same])) same++;
        if (same == asked.Count) return true;
        var left = asked.Skip(same).Select(Asked).ToList();
        return got.Skip(same).All(step => left.Remove(Asked(step)));
    }

    /// <summary>A step without the value that it reads.</summary>
    public static (StepKind Kind, string Key, string? Value) Asked(TransactionStep step) =>
        (step.Kind, step.Key, step.Kind == StepKind.Read ? null : step.Value);

    private TransactionStep[] Steps(OperationCall call, bool read)
    {
        if (call.Value is not { IsSequence: true } value)
            throw call.Wrong("a transaction needs its steps as a list, such as [[:append x 1] [:r y nil]]");
        var steps = new TransactionStep[value.Items.Count];
        for (var i = 0; i < steps.Length; i++)
        {
            var step = value.Items[i].Untagged;
            if (!step.IsSequence || step.Items.Count is < 2 or > 3)
            {
                throw call.Wrong($"{Quote.Of(step.ToString())} is not a valid transaction step: write [:append key value], [:r key value] "
                    + "or [:w key value]");
            }

            var key = call.Key is null ? step.Items[1].ToString() : $"{call.Key} {step.Items[1]}";
            var what = step.Items.Count == 3 && !step.Items[2].IsNil ? step.Items[2].Untagged : null;
            steps[i] = step.Items[0].Name switch
            {
                "append" => new TransactionStep(StepKind.Append, key, what?.ToString() ?? throw call.Wrong("an append needs a value")),
                "w" or "write" => new TransactionStep(StepKind.Write, key, what?.ToString() ?? throw call.Wrong("a write needs a value")),
                "r" or "read" when !read => new TransactionStep(StepKind.Read, key),
                "r" when model == "list-append" || (what is { IsSequence: true } && model is not ("rw-register" or "multi-register")) =>
                    new TransactionStep(StepKind.Read, key, List: what is null ? [] : ListOf(key, what)),
                "r" or "read" => new TransactionStep(StepKind.Read, key, what?.ToString()),
                _ => throw call.Wrong($"{Quote.Of(step.Items[0].ToString())} is not a valid transaction step: use append, r or w"),
            };
        }

        return steps;
    }

    /// <summary>Shares memory between the successive lists of a key, because most are prefixes of each other.</summary>
    private ListPrefix ListOf(string key, Form list)
    {
        if (!_lists.TryGetValue(key, out var longest)) _lists.Add(key, longest = []);
        var items = list.Items;
        var common = 0;
        while (common < items.Count && common < longest.Count
            && string.Equals(items[common].ToString(), longest[common], StringComparison.Ordinal))
            common++;
        var shared = common == Math.Min(items.Count, longest.Count)
            ? longest
            : longest[..common];
        for (var i = common; i < items.Count; i++) shared.Add(items[i].ToString());
        return new ListPrefix(shared, items.Count);
    }
}
