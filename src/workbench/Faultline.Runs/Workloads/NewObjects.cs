namespace Faultline.Workbench.Workloads;

/// <summary>Turns a step for an old object into the same request for the one that an operation has just made.</summary>
internal static class NewObjects
{
    /// <summary>Gets the last expression by which a step names an object of an operation; null for none.</summary>
    /// <param name="step">The step.</param>
    /// <param name="creator">A step of that operation.</param>
    /// <param name="requests">Their workload.</param>
    public static string? IdIn(Step step, Step creator, RequestList requests)
    {
        var creators = requests.Steps.Where(other => other.Key == creator.Key).Select(static other => other.Name);
        return Expressions.Split(step.Url + step.Body).Where(static part => part.IsExpression)
            .Select(static part => part.Text.Trim()).LastOrDefault(id => creators.Contains(SourceOf(id)));
    }

    /// <summary>Gets the request for the object of a creator; null if the step names no such object.</summary>
    public static Step? Redirect(Step step, Step creator, RequestList requests) =>
        IdIn(step, creator, requests) is { } id
            ? step.Map(text => Expressions.Redirect(text, SourceOf(id), creator.Name))
            : null;

    private static string SourceOf(string expression) => expression.Split(Expressions.Response)[0];
}
