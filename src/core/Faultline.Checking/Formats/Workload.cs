namespace Faultline.Checking.Formats;

/// <summary>Detects the data model of operation maps from the first unambiguous ones.</summary>
/// <remarks>
/// A read alone may be one of a register, a set, a counter or a bank. And <c>[1 2]</c> may be a value, or a key with a value as
/// <c>jepsen.independent</c> writes them.
/// </remarks>
internal sealed class Workload
{
    private bool _isAdded, _isWritten, _isCollectionWritten, _isDecided;

    /// <summary>Whether some value looks like a key with a value, whether that is certain, and whether an operation has no key.</summary>
    private bool _isWrapped, _isSurelyWrapped, _isPlain;

    /// <summary>Whether registers hold collections, so that a read of one is not a read of a set or a bank.</summary>
    private bool HoldsCollections => _isCollectionWritten || (_isWritten && _isWrapped && _isPlain);

    /// <summary>The model, such as <c>set</c>; null if it is unknown.</summary>
    public string? Model
    {
        get => IsKeyed && field is "register" or "cas-register" ? "kv" : field;
        private set;
    }

    /// <summary>Whether all values have the form <c>[key value]</c>. One operation without a key is enough to prove the opposite.</summary>
    public bool IsKeyed => _isWrapped && !_isPlain;

    /// <summary>Whether further operations cannot change the result.</summary>
    public bool IsCertain => _isDecided && (!_isWrapped || _isPlain || _isSurelyWrapped);

    public void Add(in OperationMap map)
    {
        var call = map.Call;
        if (map.IsOfNemesis || IsCertain || LogWords.HasNoRecords(call.Name)) return;
        if (IsWrapped(call))
        {
            _isWrapped = true;
            _isSurelyWrapped |= map.TypeName == "invoke" && !TakesAnyValue(call.Name);
        }
        else if (map.TypeName == "invoke" || call is { Name: "read", Value: { IsSequence: true, Items.Count: not 2 } })
        {
            _isPlain = true;
        }

        if (_isDecided) return;
        if (IsKeyed) call = call.Unwrapped;
        if (call.IsTransaction) AddSteps(call.Value);
        else if (call.Name is "read") AddRead(call.Value);
        else if (call.Name is "acquire" or "release") AddLock(call, call.Name is "acquire" && map.TypeName == "ok");
        else AddOther(call);
    }

    private void AddSteps(Form? steps)
    {
        foreach (var step in steps is { IsSequence: true } ? steps.Items : [])
        {
            var kind = step.Untagged.Items.ElementAtOrDefault(0)?.Name;
            var what = step.Untagged.Items.ElementAtOrDefault(2);
            if (kind is "append" || (kind is "r" && what is { IsSequence: true })) Decide("list-append");
            else if (kind is "w") Decide("rw-register");
            else if (kind is "read" or "write") Decide("multi-register");
            else if (kind is "send" or "poll") Decide("log");
            else if (kind is "r" && what is { IsNil: false }) Model ??= "rw-register";
        }
    }

    private void AddRead(Form? value)
    {
        switch (value?.Kind)
        {
            case FormKind.Map or FormKind.Set or FormKind.List or FormKind.Vector when HoldsCollections: Decide("register"); break;
            case FormKind.Map: Decide("bank"); break;
            case FormKind.Set: Decide("set"); break;
            case FormKind.List or FormKind.Vector when _isAdded || _isWritten: Decide("set"); break;

            // If no read ever returns, a set is more likely than a counter, and a register has no additions.
            case null or FormKind.Nil when _isAdded && !_isWritten: Model ??= "set"; break;
            case null or FormKind.Nil or FormKind.List or FormKind.Vector: break;
            default:
                if (_isAdded) Decide("counter");
                else if (_isWritten) Decide("register");
                else Model ??= "register";
                break;
        }
    }

    private void AddLock(OperationCall call, bool isOk)
    {
        // Only a completed acquire can contain a token.
        var hasToken = call.Value is { Kind: FormKind.Map } value
            && value.Items.Index().Any(static item => (item.Index & 1) == 0 && item.Item.Name == "fence");
        if (hasToken || isOk) Decide(hasToken ? "fenced-mutex" : null);
    }

    private void AddOther(OperationCall call)
    {
        switch (call.Name)
        {
            case "send" or "poll" or "assign" or "subscribe": Decide("log"); break;
            case "transfer": Decide("bank"); break;
            case "remove" or "contains": Decide("set"); break;
            case "broadcast": Decide("broadcast"); break;
            case "cas": Decide("cas-register"); break;
            case "add":
                _isAdded = true;
                break;
            case "write":
                _isWritten = true;
                _isCollectionWritten |= call.Value is { Kind: FormKind.Map or FormKind.Set or FormKind.List or FormKind.Vector };
                Model ??= "register";
                break;
            case not null: Decide(null); break;
        }
    }

    private void Decide(string? model) => (Model, _isDecided) = (model, true);

    /// <summary>Whether <c>[1 2]</c> may be the argument of an operation, and not only a key with a value.</summary>
    private static bool TakesAnyValue(string? name) =>
        name is "write" or "add" or "remove" or "contains" or "enqueue" or "push" or "acquire" or "release";

    /// <summary>Whether an operation is written with its key. A list that a read returned is ambiguous and does not count.</summary>
    private static bool IsWrapped(OperationCall call) =>
        call is { Key: null, Value: { IsSequence: true, Items: [var key, var value] } } && !key.IsSequence && call.Name switch
        {
            var name when TakesAnyValue(name) => true,
            "read" or "drain" or "dequeue" =>
                value.Untagged.Kind is FormKind.Nil or FormKind.List or FormKind.Vector or FormKind.Set or FormKind.Map,
            "cas" or "insert" => value.Untagged.IsSequence,
            "transfer" => value.Untagged.Kind == FormKind.Map,
            _ => OperationCall.IsSteps(value.Untagged),
        };
}
