namespace Faultline.Checking.Formats;

/// <summary>The fields of an operation map; null for missing fields.</summary>
internal readonly record struct OperationMap(
    Form Map, Form? Process, Form? Type, Form? F, Form? Key, Form? Value, Form? Time, Form? Index, Form? Error)
{
    /// <summary>Whether the operation is not a client's, but for example the nemesis'.</summary>
    public bool IsOfNemesis => Process is { Kind: not (FormKind.Integer or FormKind.Nil or FormKind.Text) } or { Name: "nemesis" };

    /// <summary>The type in lower case: invoke, ok, fail or info.</summary>
    public string? TypeName => LowerCase.Of(Type?.Name);

    public OperationCall Call => new(Map, F, Key, Value is { IsNil: true } ? null : Value);

    /// <exception cref="Faultline.Model.Histories.HistoryFormatException">The form is not a map.</exception>
    public static OperationMap From(Form form)
    {
        if (form.Kind != FormKind.Map)
            throw form.Wrong($"{Quote.Of(form.ToString())} is not a valid operation: an operation is a map");
        var map = new OperationMap(form, null, null, null, null, null, null, null, null);
        for (var i = 0; i < form.Items.Count; i += 2)
        {
            var item = form.Items[i + 1].Untagged;
            map = LowerCase.Of(form.Items[i].Name) switch
            {
                "process" => map with { Process = item },
                "type" => map with { Type = item },
                "f" => map with { F = item },
                "key" => map with { Key = item },
                "value" => map with { Value = item },
                "time" => map with { Time = item },
                "index" => map with { Index = item },
                "error" => map with { Error = item },
                _ => map,
            };
        }

        return map;
    }
}

/// <summary>Names that some programs write with capitals, such as <c>PUT</c>, or <c>Process</c> for an exported field in Go.</summary>
internal static class LowerCase
{
    public static string? Of(string? name) => name is [>= 'A' and <= 'Z' or ' ', ..] or [.., ' '] ? name.Trim().ToLowerInvariant() : name;
}

/// <summary>The function, key and value of an operation map.</summary>
/// <param name="Map">The whole map.</param>
/// <param name="F">The function; null if missing.</param>
/// <param name="Key">The key; null if missing.</param>
/// <param name="Value">The argument or the result; null for nil.</param>
internal readonly record struct OperationCall(Form Map, Form? F, Form? Key, Form? Value)
{
    public string? Name { get; } = LowerCase.Of(F?.Name);

    public bool IsTransaction => Name is "txn" || (F is null or { IsNil: true } && Value is { IsSequence: true }) || IsSteps(Value);

    /// <summary>The same call with a <c>[key value]</c> pair split into its key and its value.</summary>
    public OperationCall Unwrapped => Key is null && Value is { IsSequence: true, Items: [var key, var value] }
        ? this with { Key = key, Value = value.Untagged is { IsNil: false } inner ? inner : null }
        : this;

    public HistoryFormatException Wrong(string message) => Map.Wrong(message);

    /// <summary>Whether a value is a list of steps of a transaction, such as <c>[[:r 0 nil] [:w 1 2]]</c>.</summary>
    public static bool IsSteps(Form? value) => value is { IsSequence: true, Items.Count: > 0 } && value.Items.All(
        static step => step.Untagged is { IsSequence: true, Items: [{ Name: "r" or "w" or "append" or "read" or "write" }, _, ..] });
}
