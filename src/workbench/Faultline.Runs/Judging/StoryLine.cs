namespace Faultline.Workbench.Judging.Oracles;

/// <summary>A request, a call or a response in the course of a finding.</summary>
/// <param name="Request">The request that it belongs to: 1, or 2 for a concurrent or repeated one.</param>
/// <param name="Text">What happens, such as <c>app → db: COMMIT (held)</c>.</param>
public sealed record StoryLine(int Request, string Text)
{
    /// <summary>Gets the operation and the names of its calls up to this one; null if it is no call.</summary>
    internal string? Course { get; init; }
}
