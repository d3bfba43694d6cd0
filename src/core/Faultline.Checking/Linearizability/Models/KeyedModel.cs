using Faultline.Checking.Linearizability.Unambiguous;
using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;

namespace Faultline.Checking.Linearizability.Models;

/// <summary>Several objects of one kind, each identified by the key of a <see cref="KeyedOperation"/>.</summary>
/// <typeparam name="TState">The state type of one part of one object.</typeparam>
/// <param name="model">The model of one object.</param>
public sealed class KeyedModel<TState>(SequentialModel<TState> model) : SequentialModel<TState>
{
    private const char Separator = '\n';

    public override string Name => model.Name;

    /// <summary>The model of the object that each key has.</summary>
    internal SequentialModel<TState> OfKey => model;

    public override TState Initial => model.Initial;

    public override bool KnowsHelp => model.KnowsHelp;

    public override string? InitialValue => model.InitialValue;

    internal override LockRules? Lock => model.Lock;

    public override CollectionKind Collection => model.Collection;

    public override bool Apply(in TState state, Operation operation, OperationResult? observed, out TState after) =>
        model.Apply(state, Inner(operation), observed, out after);

    public override UInt128 Digest(in TState state) => model.Digest(state);

    public override bool AreEqual(in TState left, in TState right) => model.AreEqual(left, right);

    public override string? PartOf(Operation operation)
    {
        var part = model.PartOf(Inner(operation));
        return operation is KeyedOperation { Key: var key } ? key + Separator + part : part;
    }

    public override string NameOfPart(string? part)
    {
        if (part?.IndexOf(Separator, StringComparison.Ordinal) is not (>= 0 and var end)) return model.NameOfPart(part);
        return end + 1 == part.Length ? "key " + part[..end] : $"{model.NameOfPart(part[(end + 1)..])} of key {part[..end]}";
    }

    public override bool IsReadOnly(Operation operation, OperationResult? observed) => model.IsReadOnly(Inner(operation), observed);

    public override bool Commute(Operation one, Operation other) => model.Commute(Inner(one), Inner(other));

    public override bool CanHelp(in TState state, Operation operation, OperationResult? observed, Operation other) =>
        model.CanHelp(state, Inner(operation), observed, Inner(other));

    public override ValueAccess? AccessOf(Operation operation, OperationResult? observed) => model.AccessOf(Inner(operation), observed);

    public override CollectionAccess? CollectionAccessOf(Operation operation, OperationResult? observed) =>
        model.CollectionAccessOf(Inner(operation), observed);

    internal override ValueSequence? QueueOf(in TState state) => model.QueueOf(state);

    internal override bool GoesFirst(Operation operation, OperationResult? observed) => model.GoesFirst(Inner(operation), observed);

    internal override bool IsStack => model.IsStack;

    internal override UnansweredHelp UnansweredHelp => model.UnansweredHelp;

    internal override bool CanNeed(Operation operation, OperationResult? observed, Operation unanswered) =>
        model.CanNeed(Inner(operation), observed, Inner(unanswered));

    internal override CheckResult? Explain(History history)
    {
        var entries = history.Entries.ToDictionary(static entry => entry.Invoked);
        return model.Explain(new History([.. history.Entries.Select(static entry => entry.With(Inner(entry.Operation)))])) is { } found
            ? found with { Evidence = [.. found.Evidence.Select(entry => entries[entry.Invoked])] }
            : null;
    }

    internal override bool CanBeLeftOut(Operation operation, OperationResult? observed) => model.CanBeLeftOut(Inner(operation), observed);

    private static Operation Inner(Operation operation) => KeyedOperation.WithoutKey(operation);
}
