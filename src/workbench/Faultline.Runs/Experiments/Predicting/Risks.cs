using Faultline.Programs.Sessions;

namespace Faultline.Workbench.Experiments.Predicting;

/// <summary>What must happen for a risk to do harm.</summary>
internal enum Trigger
{
    SameRequest,
    OtherValues,
    OtherOperation,
    LostRequest,
    RepeatedCall,
}

/// <summary>A way in which the calls of a request suggest that its data can go wrong.</summary>
/// <param name="Weight">How often such a risk is a bug, from 1 to 9.</param>
/// <param name="Trigger">What brings it about.</param>
/// <param name="After">The call after which that must happen; null for any time.</param>
internal sealed record Risk(int Weight, Trigger Trigger, MadeCall? After);

/// <summary>Predicts which experiments can show a difference. It misses some, so it only gives their order.</summary>
internal static class Risks
{
    /// <summary>An update of so many columns writes back some that it has only read.</summary>
    private const int ManyColumns = 5;

    public static List<Risk> Of(OperationModel model)
    {
        var risks = model.Writes.SelectMany(write => OfWrite(model, write)).ToList();
        if (model.Durable is [var first, _, ..])
        {
            // A retry doubles the first part, or is refused because of it.
            var lasts = model.Writes.Any(write => write.Adds && write.Call.Time < model.Durable[^1].Time);
            risks.Add(new Risk(lasts ? 7 : 4, Trigger.LostRequest, first));
        }

        return risks;
    }

    private static IEnumerable<Risk> OfWrite(OperationModel model, Access write)
    {
        // A driver repeats only a statement outside of a transaction.
        if (write.Adds && model.StandsAlone(write)) yield return new Risk(5, Trigger.RepeatedCall, null);

        // A count misses the rows of a transaction that is still open.
        if (write.Derived.Count > 0 && !model.StandsAlone(write))
        {
            yield return new Risk(6, Trigger.SameRequest, write.Call);
            yield return new Risk(6, Trigger.OtherValues, write.Call);
        }

        if (model.GuardOf(write) is not { Call: var check }) yield break;

        if (WeightOfCheck(model, write) is { } weight) yield return new Risk(weight, Trigger.SameRequest, check);
        if (write.Assigned.Count >= ManyColumns) yield return new Risk(6, Trigger.OtherOperation, check);
        if (write.Assigned.Count > 0 && model.Writes.Count > 1) yield return new Risk(5, Trigger.OtherValues, check);
    }

    /// <summary>Weighs that two requests pass the check before a write, and both act; null if harmless.</summary>
    private static int? WeightOfCheck(OperationModel model, Access write)
    {
        if (write.Kind == AccessKind.Insert)
        {
            if (!write.Adds) return null;
            return model.Writes.Any(static other => other.Relative.Count > 0) ? 9 : 8;
        }

        if (write.Relative.Count == 0 && model.Writes.Any(static other => other.Adds)) return 9;
        return write.Kind == AccessKind.Update ? 4 : null;
    }
}
