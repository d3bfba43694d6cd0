using Faultline.Workbench.Judging.Oracles;

namespace Faultline.Workbench.Judging;

/// <summary>What a scripted experiment knows about its finding.</summary>
/// <param name="Cause">What it has in common with other findings of the same bug, such as a column.</param>
/// <param name="Advice">The likely fix; empty if the evidence fits none.</param>
internal sealed record FindingStory(string Cause, string Advice)
{
    /// <summary>Gets the operations of a race, sorted. They have one bug, wherever their requests overlap.</summary>
    public IReadOnlyList<string> Rivals { get; init; } = [];

    /// <summary>
    /// Gets what users see of wrong data. Unlike its cause in the rows, that is the same on any kernel.
    /// </summary>
    public DataSymptom? Symptom { get; init; }

    /// <summary>Gets the operations that its sentence names.</summary>
    public IReadOnlyList<string> Operations { get; init; } = [];

    public Harm Harm { get; init; }

    /// <summary>Gets whether all its requests were acknowledged. Of equal harms, these are listed first.</summary>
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

/// <summary>Identifies wrong data without its values.</summary>
/// <param name="Bug">How it has come about.</param>
/// <param name="Operation">The method and the route of the write.</param>
/// <param name="Place">The read and the field that show it; null if only the statuses do.</param>
internal sealed record DataSymptom(DataBug Bug, string Operation, string? Place);

/// <summary>Tells bugs apart that spoil the same data in different ways.</summary>
internal enum DataBug
{
    Race,
    Fault,

    /// <summary>A failed request keeps its retry from working.</summary>
    Blocked,

    /// <summary>A request gets a server error, although nothing has failed.</summary>
    Error,

    /// <summary>Later jobs no longer finish.</summary>
    Stuck,

    /// <summary>A list shows an object that cannot be opened.</summary>
    Unreadable,

    /// <summary>Each replica does the work, or each delivery of an event.</summary>
    Repeated,

    /// <summary>Refused requests use something up.</summary>
    Leak,
}

/// <summary>What a bug costs, with the worst first.</summary>
internal enum Harm
{
    /// <summary>Money or other work is lost or doubled.</summary>
    Work,

    /// <summary>Work no longer gets done.</summary>
    Stuck,
    Error,

    /// <summary>Only a number is wrong that counts other data.</summary>
    Counter,

    /// <summary>The same, until a daily job counts again.</summary>
    CounterForADay,
}
