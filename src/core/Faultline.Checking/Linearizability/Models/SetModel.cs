using Faultline.Checking.Properties;
using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;

namespace Faultline.Checking.Linearizability.Models;

/// <summary>A set with add, remove, contains, and reads of the whole set. It is empty at first.</summary>
/// <remarks>
/// Adding an existing value or removing a missing one changes nothing and is allowed; an <see cref="Answer"/> tells which it was.
/// </remarks>
/// <param name="byValue">
/// Whether to check each value separately, which is much faster but impossible if operations read the whole set.
/// </param>
public sealed class SetModel(bool byValue = false) : SequentialModel<ValueSet>
{
    public override string Name => "set";

    public override ValueSet Initial => ValueSet.Empty;

    public override CollectionKind Collection => CollectionKind.Set;

    /// <summary>Creates the model for a history: by value, unless the whole set is read.</summary>
    /// <param name="history">The history.</param>
    /// <returns>The model.</returns>
    public static SetModel For(History history)
    {
        ArgumentNullException.ThrowIfNull(history);
        return new SetModel(!history.Entries.Any(static entry => entry.Operation is SetRead or KeyedOperation { Operation: SetRead }));
    }

    public override bool Apply(in ValueSet state, Operation operation, OperationResult? observed, out ValueSet after)
    {
        after = state;
        switch (operation)
        {
            case SetAdd add:
                after = state.Add(add.Value);
                return AnswerOf(operation, observed) is not { } added || added != state.Contains(add.Value);
            case SetRemove remove:
                after = state.Remove(remove.Value);
                return AnswerOf(operation, observed) is not { } removed || removed == state.Contains(remove.Value);
            case SetContains contains:
                return ModelInput.ResultOf<Answer>(operation, observed) is not { } answer
                    || answer.Yes == state.Contains(contains.Value);
            case SetRead:
                return ModelInput.ResultOf<Elements>(operation, observed) is not { } elements || state.Has(elements.Values);
            default:
                throw ModelInput.Unknown(operation, Name);
        }
    }

    public override UInt128 Digest(in ValueSet state) => state.Digest;

    public override bool AreEqual(in ValueSet left, in ValueSet right) => left.HasSameValues(right);

    public override string? PartOf(Operation operation) => !byValue ? null : ValueOf(operation) ?? throw (operation is SetRead
        ? new ArgumentException("a set whose values are parts cannot be read as a whole")
        : ModelInput.Unknown(operation, Name));

    public override string NameOfPart(string? part) => part is null ? base.NameOfPart(part) : "value " + part;

    public override bool IsReadOnly(Operation operation, OperationResult? observed) =>
        operation is SetContains or SetRead || observed is Answer { Yes: false };

    /// <inheritdoc />
    /// <remarks>Operations on different values commute, except for reads of the whole set.</remarks>
    public override bool Commute(Operation one, Operation other) => (ValueOf(one), ValueOf(other)) switch
    {
        (null, null) => true,
        (null, _) => other is SetContains,
        (_, null) => one is SetContains,
        var (value, second) => value != second || (one is SetContains && other is SetContains),
    };

    public override bool KnowsHelp => true;

    /// <inheritdoc />
    /// <remarks>Only adding a value that is missing can help, or removing one that should be missing.</remarks>
    public override bool CanHelp(in ValueSet state, Operation operation, OperationResult? observed, Operation other)
    {
        if (other is not (SetAdd or SetRemove) || ValueOf(other) is not { } value || state.Contains(value) == other is SetAdd) return false;
        return observed is Elements elements ? elements.Values.Contains(value) == other is SetAdd : value == ValueOf(operation);
    }

    internal override UnansweredHelp UnansweredHelp => UnansweredHelp.AllHelpful;

    internal override CheckResult? Explain(History history) => SetChecker.Check(history);

    public override ValueAccess? AccessOf(Operation operation, OperationResult? observed) => !byValue ? null : operation switch
    {
        SetAdd add => AnswerOf(operation, observed) switch
        {
            null => ValueAccess.Writing(add.Value),
            true => ValueAccess.Swapping(null, add.Value),
            false => ValueAccess.Reading(add.Value),
        },
        SetRemove remove => AnswerOf(operation, observed) switch
        {
            null => ValueAccess.Writing(null),
            true => ValueAccess.Swapping(remove.Value, null),
            false => ValueAccess.Reading(null),
        },
        SetContains contains => AnswerOf(operation, observed) switch
        {
            null => null,
            true => ValueAccess.Reading(contains.Value),
            false => ValueAccess.Reading(null),
        },
        _ => throw ModelInput.Unknown(operation, Name),
    };

    /// <inheritdoc />
    /// <remarks>
    /// Returns null for reads of the whole set, and for removals that do not say whether the value existed, because they may have had no
    /// effect.
    /// </remarks>
    public override CollectionAccess? CollectionAccessOf(Operation operation, OperationResult? observed) =>
        (operation, AnswerOf(operation, observed)) switch
        {
            (SetAdd add, null or true) => new CollectionAccess(CollectionAct.Insert, add.Value),
            (SetAdd add, false) => new CollectionAccess(CollectionAct.Find, add.Value),
            (SetRemove remove, null) when observed is null => new CollectionAccess(CollectionAct.Remove, remove.Value),
            (SetRemove remove, true) => new CollectionAccess(CollectionAct.Remove, remove.Value),
            (SetRemove remove, false) => new CollectionAccess(CollectionAct.Miss, remove.Value),
            (SetContains contains, true) => new CollectionAccess(CollectionAct.Find, contains.Value),
            (SetContains contains, false) => new CollectionAccess(CollectionAct.Miss, contains.Value),
            (SetAdd or SetRemove or SetContains or SetRead, _) => null,
            _ => throw ModelInput.Unknown(operation, Name),
        };

    /// <summary>The value of an operation; null if it reads the whole set.</summary>
    private static string? ValueOf(Operation operation) => operation switch
    {
        SetAdd add => add.Value,
        SetRemove remove => remove.Value,
        SetContains contains => contains.Value,
        _ => null,
    };

    /// <summary>Whether the value was in the set before the operation, according to its result; null if the result does not say.</summary>
    private static bool? AnswerOf(Operation operation, OperationResult? observed) => (operation, observed) switch
    {
        (_, null) => null,
        (SetAdd or SetRemove, Done) => null,
        (SetAdd or SetRemove or SetContains, Answer answer) => answer.Yes,
        (SetRead, Elements) => null,
        (SetAdd or SetRemove or SetContains or SetRead, _) => throw ModelInput.Mistyped(operation, observed),
        _ => null,
    };
}
