using Faultline.Checking.Linearizability;
using Faultline.Checking.Linearizability.Models;
using Faultline.Model.Operations;
using Faultline.Workbench.Files;

namespace Faultline.Workbench.Checks;

/// <summary>A data model that a history can be checked with, as named by <c>--model</c>.</summary>
public abstract class CheckedModel
{
    private protected CheckedModel(string name, string summary, Func<Operation, bool> fits) =>
        (Name, Summary, Fits) = (name, summary, fits);

    /// <summary>
    /// All data models, ending with those of the program's own systems. If several match a history, the first one is used.
    /// </summary>
    public static IReadOnlyList<CheckedModel> All => GuaranteeRegistry.Models;

    /// <summary>The built-in models.</summary>
    internal static IReadOnlyList<CheckedModel> BuiltIn { get; } =
    [
        Of("register", "a register with read and write", static (_, initial) => new RegisterModel(initial),
            static operation => operation is RegisterRead or RegisterWrite, mayStart: true),
        Of("cas-register", "a register with read, write, and compare and set", static (_, initial) => new RegisterModel(initial),
            static operation => operation is RegisterRead or RegisterWrite or RegisterCas, mayStart: true),
        Of("kv", "a key-value store with get, put, compare and set, and delete", static (_, initial) => new KeyValueModel(initial),
            static operation => operation is KvOperation, mayStart: true),
        Of("key-space", "a key-value store as etcd is one, with revisions, ranges, transactions, leases and watches",
            static (history, _) => new KeySpaceModel(
                isWatched: history.Entries.Any(static entry => entry.Operation is KvWatch or KvRead { Revision: > 0 })),
            static operation => operation is KvOperation || KeySpaceModel.Has(operation)),
        Of("text", "a store of texts with get, put and append, where a missing key reads as nothing", static (_, _) => new TextStoreModel(),
            static operation => operation is KvGet or KvPut or KvAppend),
        new TransactionModel("list-append", "transactions that append to lists and read them", StepKind.Append),
        new TransactionModel("rw-register", "transactions that write registers and read them", StepKind.Write),
        Of("multi-register", "registers of which one operation reads and writes several",
            static (_, initial) => new MultiRegisterModel(initial),
            static operation => operation is Transaction transaction && transaction.Steps.All(static step => step.Kind != StepKind.Append),
            mayStart: true),
        Of("queue", "a queue with enqueue and dequeue", static (_, _) => new QueueModel(),
            static operation => operation is Enqueue or Dequeue),
        Of("unordered-queue", "a queue that gives its values back in any order, with enqueue, dequeue and drain",
            static (_, _) => new UnorderedQueueModel(), static operation => operation is Enqueue or Dequeue or Drain),
        Of("stack", "a stack with push and pop", static (_, _) => new StackModel(), static operation => operation is Push or Pop),
        Of("priority-queue", "a priority queue with insert and delete-min", static (_, _) => new PriorityQueueModel(),
            static operation => operation is Insert or DeleteMin),
        Of("set", "a set with add, remove, contains and read", static (history, _) => SetModel.For(history),
            static operation => operation is SetAdd or SetRemove or SetContains or SetRead),
        Of("counter", "a counter with add and read", static (_, _) => new CounterModel(),
            static operation => operation is CounterAdd or CounterRead),
        Of("mutex", "a mutex with acquire and release, by owners where each operation names one",
            static (history, _) => new MutexModel(history.Entries.All(static entry => OwnerOf(entry.Operation) is not null)), IsOfMutex),
        Of("fenced-mutex", "a mutex with owners and fencing tokens", static (_, _) => new LockModel(isReentrant: false), IsOfMutex),
        Of("reentrant-mutex", "a mutex that its owner can acquire again, with or without fencing tokens",
            static (_, _) => new LockModel(isReentrant: true), IsOfMutex),
        Of("bank", "a bank with transfers and reads of all accounts", static (_, _) => new BankModel(),
            static operation => operation is BankTransfer or BankRead),
        new PropertyModel("unique-ids", "a service that gives out ids", static operation => operation is GenerateId),
        new PropertyModel("broadcast", "messages that everybody gets sooner or later, with broadcast and read",
            static operation => operation is SetAdd or SetRead),
        new PropertyModel("log", "logs with offsets, with send, poll and assign", static operation => operation is LogAccess or LogAssign),
        new PropertyModel("chat", "a chat: rooms with numbered messages", static operation => operation is ChatOperation),
    ];

    /// <summary>The name, such as <c>cas-register</c>.</summary>
    public string Name { get; }

    /// <summary>A short description.</summary>
    public string Summary { get; }

    /// <summary>Whether the model supports an operation.</summary>
    public Func<Operation, bool> Fits { get; }

    /// <summary>Whether it is a model of transactions.</summary>
    public bool IsOfTransactions => this is TransactionModel;

    /// <summary>Whether <c>--initial</c> can set its initial value.</summary>
    public virtual bool MayStart => false;

    /// <summary>Whether it is an object with states, which operations change.</summary>
    internal virtual bool IsObject => false;

    /// <summary>Whether it supports all operations of a history.</summary>
    internal bool FitsAll(History history) => history.Entries.All(entry => Fits(entry.Operation));

    /// <summary>The histories of a program's own system.</summary>
    internal static CheckedModel OfSystem(SystemDefinition system) => new SystemModel(system);

    /// <summary>The model of a name.</summary>
    /// <exception cref="BadInputException">There is none.</exception>
    internal static CheckedModel Named(string name) => All.FirstOrDefault(model => model.Name == name)
        ?? (name.EndsWith(".js", StringComparison.OrdinalIgnoreCase) ? OfScript(name) : throw new BadInputException(
            $"--model cannot be \"{name}\": write one of {string.Join(", ", All.Select(static model => model.Name))}, or a script such as "
            + "model.js"));

    /// <summary>The format that a history must be read as; null if its operations determine it.</summary>
    internal virtual string? ReadAs => Name;

    private static ScriptedModel OfScript(string path) => new(new ScriptModel(InputFile.ReadText(path), path));

    /// <summary>Runs a check of an object with the model of a history.</summary>
    internal virtual CheckAnswer Run(History history, IObjectCheck check, string? initial) =>
        throw new InvalidOperationException($"a {Name} has no states");

    private static bool IsOfMutex(Operation operation) => operation is Acquire or Release;

    private static string? OwnerOf(Operation operation) => KeyedOperation.WithoutKey(operation) switch
    {
        Acquire acquire => acquire.Owner,
        Release release => release.Owner,
        _ => null,
    };

    private static ObjectModel<TState> Of<TState>(
        string name, string summary, Func<History, string?, SequentialModel<TState>> model,
        Func<Operation, bool> fits, bool mayStart = false) =>
        new(name, summary, model, operation => fits(KeyedOperation.WithoutKey(operation)), mayStart);

    private sealed class ObjectModel<TState>(
        string name, string summary, Func<History, string?, SequentialModel<TState>> model, Func<Operation, bool> fits, bool mayStart)
        : CheckedModel(name, summary, fits)
    {
        public override bool MayStart => mayStart;

        internal override bool IsObject => true;

        internal override CheckAnswer Run(History history, IObjectCheck check, string? initial)
        {
            var spread = QueueDrains.Spread(KeySpaceExpiries.Add(history));
            var one = model(spread, initial);
            if (one is LockModel) spread = LockOwners.Name(spread);
            return check.Run(spread,
                spread.Entries.Any(static entry => entry.Operation is KeyedOperation) ? new KeyedModel<TState>(one) : one);
        }
    }

    /// <summary>An object that its users describe.</summary>
    private sealed class ScriptedModel(ScriptModel model) : CheckedModel(
        model.Name, "what a script says", static operation => KeyedOperation.WithoutKey(operation) is ScriptOperation)
    {
        internal override bool IsObject => true;

        internal override string ReadAs => "script";

        internal override CheckAnswer Run(History history, IObjectCheck check, string? initial) =>
            check.Run(history, new KeyedModel<string>(model));
    }

    private sealed class TransactionModel(string name, string summary, StepKind write)
        : CheckedModel(name, summary, operation => operation is Transaction transaction
            && transaction.Steps.All(step => step.Kind == write || step.Kind == StepKind.Read))
    {
        public override bool MayStart => write == StepKind.Write;
    }

    /// <summary>A program's own system, judged by the guarantees that it brings along.</summary>
    private sealed class SystemModel(SystemDefinition system) : CheckedModel(system.Name, system.Summary, new OwnKinds(system).Has)
    {
        internal override string? ReadAs => null;
    }

    /// <summary>A model that is checked by what users see, whatever its state is.</summary>
    private sealed class PropertyModel(string name, string summary, Func<Operation, bool> fits) : CheckedModel(name, summary, fits);
}

/// <summary>A check of a history of an object, whatever the object's states are.</summary>
internal interface IObjectCheck
{
    CheckAnswer Run<TState>(History history, SequentialModel<TState> model);
}
