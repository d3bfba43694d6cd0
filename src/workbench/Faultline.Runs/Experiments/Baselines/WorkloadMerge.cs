using Faultline.Workbench.Workloads;

namespace Faultline.Workbench.Experiments.Baselines;

/// <summary>Extends the workload of a baseline with that of today, and creates no object twice.</summary>
/// <remarks>
/// Two steps correspond if each is the first, second or a later one of its kind. The baseline's is then sent, so that
/// a new operation changes neither the values nor the objects of the old ones.
/// </remarks>
internal static class WorkloadMerge
{
    /// <param name="earlier">The workload of the baseline.</param>
    /// <param name="today">That of today. The user's own steps and variables in it always stay.</param>
    /// <param name="hasChanged">Says whether the operation with a key makes other calls than in the baseline.</param>
    public static RequestList Of(RequestList earlier, RequestList today, Func<string, bool> hasChanged)
    {
        var names = NamesOf(earlier, today);
        var steps = today.Steps.ToList();
        var next = 0;
        foreach (var step in earlier.Steps.Select(step => Rename(step, names)))
        {
            var index = steps.FindIndex(other => other.Name == step.Name);
            if (index < 0) steps.Insert(index = next, step);
            else if (steps[index].IsGenerated && !hasChanged(step.Key) && HasSourcesBefore(step, steps, index))
                steps[index] = step;
            next = Math.Max(next, index + 1);
        }

        var variables = today.Variables.UnionBy(earlier.Variables, static variable => variable.Name);
        return new RequestList(steps) { Variables = [.. variables], IsComplete = true };
    }

    /// <summary>Gets today's name for each step of the baseline, or else one that no step of today has.</summary>
    private static Dictionary<string, string> NamesOf(RequestList earlier, RequestList today)
    {
        var ofToday = today.Steps.ToLookup(KindOf);
        var taken = today.Steps.Select(static step => step.Name).ToHashSet();
        var names = new Dictionary<string, string>();
        foreach (var kind in earlier.Steps.GroupBy(KindOf))
        {
            foreach (var (index, step) in kind.Index())
                names[step.Name] = ofToday[kind.Key].ElementAtOrDefault(index)?.Name ?? Reserve(step.Name);
        }

        return names;

        string Reserve(string name) => taken.Add(name) ? name : Reserve($"{name}_baseline");
    }

    private static (string, string, bool, StepVariant?) KindOf(Step step) =>
        (step.Key, step.User, step.IsAlone, step.Variant);

    private static bool HasSourcesBefore(Step step, List<Step> steps, int index) =>
        !steps.Skip(index).Any(later => step.Sources.Contains(later.Name));

    private static Step Rename(Step step, Dictionary<string, string> names)
    {
        return step.Map(text => Expressions.Replace(text, InExpression)) with
        {
            Name = names[step.Name],
            Operation = step.Operation,
        };

        string? InExpression(string content) =>
            content.Split(Expressions.Response, 2) is [var source, var path] && names.TryGetValue(source, out var name)
                ? Expressions.Of(name + Expressions.Response + path)
                : null;
    }
}
