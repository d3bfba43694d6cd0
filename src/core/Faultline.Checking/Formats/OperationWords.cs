using Faultline.Model.Operations;

namespace Faultline.Checking.Formats;

/// <summary>Converts operation maps to operations of a data model.</summary>
/// <param name="model">
/// The data model, such as <c>register</c> or <c>set</c>, which resolves ambiguous reads; null if none is needed.
/// </param>
/// <param name="isKeyed">Whether values are written as <c>[key value]</c>.</param>
internal sealed class OperationWords(string? model, bool isKeyed)
{
    /// <summary>The model of an object that the user defines in a script, which defines its own operations.</summary>
    public const string ScriptName = "script";

    private readonly TransactionWords _transactions = new(model);

    /// <summary>Whether the history has operations that explicitly report a missing value.</summary>
    public bool SawAbsence { get; private set; }

    /// <summary>Whether completions without an invocation are allowed.</summary>
    public bool MayLackInvocations => model is "list-append" or "rw-register";

    /// <summary>The call with its key, wherever the history writes keys.</summary>
    public OperationCall Unwrapped(OperationCall call) => isKeyed ? call.Unwrapped : call;

    public Operation OperationOf(OperationCall call)
    {
        call = Unwrapped(call);
        if (model == ScriptName) return Keyed(
            call, new ScriptOperation(call.F?.Name ?? throw call.Wrong("the operation needs an :f"), call.Value?.ToJson()));
        if (IsOfLog(call)) return LogWords.OperationOf(call);
        if (call.IsTransaction) return _transactions.OperationOf(call);
        if (MayLackInvocations)
        {
            throw call.Wrong(
                $"{Quote.Of(call.Name ?? "this")} has no steps, unlike the transactions of this history: name one model with --model");
        }

        if (OnValue(call) is { } onValue) return onValue;
        return Keyed(call, OnObject(call));
    }

    private static Operation Keyed(OperationCall call, Operation operation) =>
        call.Key is null ? operation : new KeyedOperation(call.Key.ToString(), operation);

    /// <summary>The result of a completed operation; null if the completion does not contain it.</summary>
    public OperationResult? ResultOf(OperationCall call, Operation operation, int line)
    {
        call = Unwrapped(call);
        if (operation is Transaction asked)
        {
            var result = _transactions.ResultOf(call);
            return TransactionWords.AreAlike(asked.Steps, result.Steps)
                ? result
                : throw call.Wrong($"this completion does not match its invocation in line {line}: {Quote.Of(asked.ToString())}");
        }

        var value = call.Value;
        return operation switch
        {
            LogAccess or LogAssign => LogWords.ResultOf(call, operation, line),
            ScriptOperation => new ScriptResult(value?.ToJson()),
            GenerateId => new GeneratedId(Needed(call)),
            Acquire when Field(value, "fence") is { Kind: FormKind.Integer } fence => new FencingToken(fence.Integer),
            RegisterWrite or RegisterCas => RegisterResult.Done,
            KvGet when call.Name == "get" => new KvResult(true, value?.ToString()),
            KvOperation and not KvGet or KvAppend => KvResult.Done,
            KeyedOperation { Operation: var inner } => ResultOf(call, inner, line),
            Dequeue or Pop or DeleteMin => new Taken(value?.ToString()),
            Drain => new Elements([.. (value?.Items ?? []).Select(static item => item.ToString())]),
            _ when value is null && operation is RegisterRead or KvGet or SetRead or CounterRead or BankRead => null,
            RegisterRead => new RegisterResult(true, value!.ToString()),
            KvGet => new KvResult(true, value!.ToString()),
            SetContains => new Answer(value is { Kind: FormKind.Boolean, Text: "true" }),
            SetRead when model == "broadcast" =>
                new Elements([.. value!.Items.Select(static item => $"{item}").Distinct()]),
            SetRead => new Elements([.. value!.Items.Select(static item => item.ToString())]),
            CounterRead => new CounterValue(Number(call)),
            BankRead => new Balances(AccountsOf(call)),
            _ => Done.Instance,
        };
    }

    private bool IsOfLog(OperationCall call) => model == "log" && call.Name is "send" or "poll" or "txn" or "assign" or "subscribe";

    /// <summary>An operation on a single value, or on a key-value store if there is a key; null for any other.</summary>
    private Operation? OnValue(OperationCall call)
    {
        var key = call.Key?.ToString();
        switch (call.Name)
        {
            case "read" when model is not ("set" or "counter" or "bank" or "broadcast"):
                return key is null ? new RegisterRead() : new KvGet(key);
            case "write" when model != "set":
                return key is null ? new RegisterWrite(Needed(call)) : new KvPut(key, Needed(call));
            case "cas":
                var cas = CasOf(call);
                return key is null ? cas : new KvCas(key, cas.Expected, cas.Value);
            case "get":
                SawAbsence = true;
                return new KvGet(KeyOf(call));
            case "put": return new KvPut(KeyOf(call), Needed(call));
            case "append": return new KvAppend(KeyOf(call), Needed(call));
            case "delete": return new KvDelete(KeyOf(call));
            default: return null;
        }
    }

    private Operation OnObject(OperationCall call) => call.Name switch
    {
        "read" => model switch
        {
            "counter" => new CounterRead(),
            "bank" => new BankRead(),
            _ => new SetRead(),
        },
        "add" when model == "counter" => new CounterAdd(Number(call)),
        "add" or "write" or "broadcast" => new SetAdd(Needed(call)),
        "generate" => new GenerateId(),
        "remove" => new SetRemove(Needed(call)),
        "contains" => new SetContains(Needed(call)),
        "enqueue" => new Enqueue(Needed(call)),
        "dequeue" => new Dequeue(),
        "drain" => new Drain(),
        "push" => new Push(Needed(call)),
        "pop" => new Pop(),
        "insert" => call.Value is { Items: [var item, { Kind: FormKind.Integer } priority] }
            ? new Insert(item.ToString(), priority.Integer)
            : throw call.Wrong("an insert needs a value and a priority, such as [a 3]"),
        "delete-min" => new DeleteMin(),
        "acquire" => new Acquire { Owner = OwnerOf(call.Value) },
        "release" => new Release { Owner = OwnerOf(call.Value) },
        "transfer" => TransferOf(call),
        _ => throw call.Wrong((call.F is null ? "the operation needs an :f" : $"{Quote.Of(call.F.ToString())} is not a known operation")
            + "; known are read, write, cas, get, put, append, delete, enqueue, dequeue, drain, push, pop, insert, delete-min, "
            + "add, remove, contains, broadcast, generate, acquire, release, transfer, txn, send, poll and assign; "
            + "other operations need a script with --model"),
    };

    /// <summary>The owner of a lock: the value itself, or the client or owner named in its map.</summary>
    private static string? OwnerOf(Form? value) =>
        (value is { Kind: FormKind.Map } ? Field(value, "client") ?? Field(value, "owner") : value)?.ToString();

    private static Form? Field(Form? map, string name)
    {
        for (var i = 0; map is { Kind: FormKind.Map } && i < map.Items.Count; i += 2)
            if (map.Items[i].Name == name && !map.Items[i + 1].IsNil) return map.Items[i + 1];
        return null;
    }

    private static RegisterCas CasOf(OperationCall call) => call.Value is { IsSequence: true, Items: [var from, var to] }
        ? new RegisterCas(from.IsNil ? null : from.ToString(), to.ToString())
        : throw call.Wrong("a cas needs the expected and the new value, such as [1 2]");

    private static BankTransfer TransferOf(OperationCall call)
    {
        string? from = null, to = null;
        long? amount = null;
        for (var i = 0; call.Value is { Kind: FormKind.Map } value && i < value.Items.Count; i += 2)
        {
            var item = value.Items[i + 1];
            if (value.Items[i].Name == "from") from = item.ToString();
            else if (value.Items[i].Name == "to") to = item.ToString();
            else if (value.Items[i].Name == "amount" && item.Kind == FormKind.Integer) amount = item.Integer;
        }

        return from is not null && to is not null && amount is { } sum
            ? new BankTransfer(from, to, sum)
            : throw call.Wrong("a transfer needs :from, :to and a whole :amount");
    }

    private static Account[] AccountsOf(OperationCall call)
    {
        if (call.Value is not { Kind: FormKind.Map } value) throw call.Wrong("a bank read must return a map of accounts to balances");
        var accounts = new Account[value.Items.Count / 2];
        for (var i = 0; i < accounts.Length; i++)
        {
            var balance = value.Items[(2 * i) + 1];
            if (balance.Kind != FormKind.Integer)
                throw call.Wrong($"{Quote.Of(balance.ToString())} is not a valid balance: write whole numbers");
            accounts[i] = new Account(value.Items[2 * i].ToString(), balance.Integer);
        }

        return accounts;
    }

    private static string KeyOf(OperationCall call) => call.Key?.ToString() ?? throw call.Wrong("the operation needs a :key");

    private static string Needed(OperationCall call) => call.Value?.ToString() ?? throw call.Wrong("the operation needs a :value");

    private static long Number(OperationCall call) => call.Value is { Kind: FormKind.Integer } value
        ? value.Integer
        : throw call.Wrong("the operation needs a whole number as its :value");
}
