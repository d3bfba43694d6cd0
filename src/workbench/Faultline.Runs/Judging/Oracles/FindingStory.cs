namespace Faultline.Workbench.Judging.Oracles;

/// <summary>What a scripted experiment knows about its finding.</summary>
/// <param name="Cause">What it has in common with other findings of the same bug, such as a column.</param>
/// <param name="Advice">The likely fix.</param>
internal sealed record FindingStory(string Cause, string Advice)
{
    /// <summary>Gets the operations of a race, sorted. They have one bug, wherever their requests overlap.</summary>
    public IReadOnlyList<string> Rivals { get; init; } = [];

    /// <summary>Gets whether acknowledged work is lost or doubled. Such findings are listed first.</summary>
    public bool IsOfAcknowledged { get; init; }

    /// <summary>Gets lists of names. A file that accepts all names of one list accepts the finding.</summary>
    public IReadOnlyList<IReadOnlyList<string>> Subjects { get; init; } = [];

    /// <summary>Gets the step that reads the wrong data; null for none.</summary>
    public string? Read { get; init; }

    /// <summary>Gets the field that is wrong in its response; null or empty if only a count is.</summary>
    public string? Field { get; init; }

    /// <summary>Gets the requests and their calls, in the order in which they happened.</summary>
    public IReadOnlyList<StoryLine> Lines { get; init; } = [];

    public bool HasSameCause(FindingStory other) =>
        Cause == other.Cause || (Rivals.Count > 0 && Rivals.SequenceEqual(other.Rivals));
}
