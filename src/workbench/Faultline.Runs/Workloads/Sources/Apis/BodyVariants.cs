using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Generating;
using Faultline.Workbench.Workloads.Sending;
using Microsoft.OpenApi;

namespace Faultline.Workbench.Workloads.Sources.Apis;

/// <summary>Adds each <see cref="StepVariant"/> of the writes that work, where it may show more than they do.</summary>
internal sealed class BodyVariants(Api api)
{
    /// <summary>The share of the time after which no variant is tried.</summary>
    private const double End = 0.9;

    private const int Tries = 3;

    private bool _isChanged;

    private Explorer Explorer => api.Explorer;

    public void Add(List<WorkingWrite> writes)
    {
        foreach (var write in writes.Where(IsHarmless).TakeWhile(_ => !Explorer.IsPast(End)))
        {
            var widest = WithAllFields(write) ?? write;
            AddOtherFields(widest);
            AddSwapped(write.Found.Step);
        }

        if (_isChanged) Explorer.Undo();
    }

    private static bool IsHarmless(WorkingWrite write) => !write.Found.Step.IsDeletion
        && !OperationNames.IsHazard(write.Operation.Address) && !Transitions.IsOnlyTransition(write.Operation);

    private static HashSet<string> WritesOf(SentStep sent) =>
        [.. sent.Calls.Where(CallEffects.IsWrite).Select(static call => call.Name)];

    /// <returns>The write with all its fields, if that takes the place of the usual one.</returns>
    private WorkingWrite? WithAllFields(WorkingWrite write)
    {
        var omitted = write.Found.Fields.Where(static input => input.Value is null).Select(static input => input.Name);
        if (!omitted.Intersect(write.Operation.Fields().Select(static input => input.Name)).Any()) return null;
        var attempt = write.Attempt.In(BodyStyle.All);
        if (Find(write.Operation, attempt) is not { } found) return null;

        var (usual, all) = (WritesOf(write.Found.Sent), WritesOf(found.Sent));
        if (all.IsSubsetOf(usual)) return null;
        if (all.IsSupersetOf(usual)) return Replace(write, attempt, found);
        Explorer.Add(found.Step with { IsAlone = true, Variant = StepVariant.AllFields });
        return null;
    }

    /// <summary>An update that writes back its whole row loses a change to a field that it was not given.</summary>
    private void AddOtherFields(WorkingWrite write)
    {
        var operation = write.Operation;
        if (operation.Method != "PATCH" && !OperationNames.IsUpdate(operation.Procedure ?? "")) return;
        var optional = operation.Fields().Where(input => !input.IsRequired && input.Name != operation.OwnId).ToList();
        var sent = write.Found.Fields.Where(static input => input.Value is not null).Select(static input => input.Name);
        var present = optional.Select(static input => input.Name).Intersect(sent).ToList();
        var other =
            optional.Where(input => IsText(input.Name, input.Schema) && present.Exists(name => name != input.Name))
            .Select(static input => input.Name).LastOrDefault();
        if (other is null) return;

        var only = write.Attempt.Copy();
        foreach (var input in optional.Where(static input => !FieldNames.IsVersion(input.Name)))
            only.Fixed[input.Name] = null;
        only.Fixed[other] = ApiValue.Of(Explorer.Values.Typical(other, null) ?? Explorer.Values.Next());
        if (Find(operation, only) is not { } partner || partner.Path.Seen != write.Found.Path.Seen) return;

        if (present.Contains(other))
        {
            var rest = write.Attempt.Copy();
            rest.Fixed[other] = null;
            var narrower = Find(operation, rest);
            if (narrower is null || !WritesOf(narrower.Sent).IsSupersetOf(WritesOf(write.Found.Sent))) return;
            Replace(write, rest, narrower);
        }

        Explorer.Add(partner.Step with { IsAlone = true, Variant = StepVariant.OtherFields });
    }

    private static bool IsText(string name, ApiSchema schema) =>
        schema is { Type: JsonSchemaType.String, IsReadOnly: false }
        && !schema.Choices.Any() && !Nouns.IsId(name) && !FormNames.IsKey(name) && !FieldNames.IsVersion(name)
        && (SampleValues.IsFreeText(name) || schema.Format is null) && !AccountNames.IsPassword(name);

    private void AddSwapped(Step step)
    {
        var ofOneKind = api.Objects.NamedBy(step).GroupBy(static known => known.Collection)
            .Select(static same => same.Select(static known => known.Id!.Text).Distinct().ToList());
        if (ofOneKind.FirstOrDefault(static ids => ids.Count > 1) is not [var first, var second, ..]) return;

        var swapped =
            step.Map(text => string.Join(second, text.Split(first).Select(part => part.Replace(second, first))));
        swapped =
            swapped with { Name = Explorer.NameFor(step.Operation), IsAlone = true, Variant = StepVariant.Swapped };
        Reset();

        // It may need what the usual request has moved, such as the money on an account.
        if (Works(swapped) || (Works(step with { Name = "check" }) && Works(swapped))) Explorer.Add(swapped);

        bool Works(Step request) => Explorer.Send(request).HasWorked;
    }

    private WorkingWrite Replace(WorkingWrite write, Attempt attempt, Found found)
    {
        var step = found.Step with { Name = write.Found.Step.Name, IsAlone = true };
        Explorer.Replace(step, found.Sent);
        return write with { Attempt = attempt, Found = found with { Sent = found.Sent with { Step = step } } };
    }

    private Found? Find(ApiOperation operation, Attempt attempt)
    {
        Reset();
        var style = attempt.Style;
        var found = api.Search(operation, attempt, Tries).FirstOrDefault();
        if (found is null || !api.Site.IsSpoiled(found.Path.Proofs)) return attempt.Style == style ? found : null;
        Explorer.Undo();
        return null;
    }

    /// <summary>Returns to the kept state before a request, if that is cheap.</summary>
    private void Reset()
    {
        if (_isChanged && api.IsSmall) Explorer.Undo();
        _isChanged = true;
    }
}
