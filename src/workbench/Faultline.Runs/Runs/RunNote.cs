namespace Faultline.Workbench.Runs;

/// <summary>Something that a user should know about a verdict, and that does not change it.</summary>
/// <param name="Kind">What it says.</param>
/// <param name="Text">A phrase, such as <c>3 nodes are ready at the end</c>.</param>
public sealed record RunNote(NoteKind Kind, string Text)
{
    /// <summary>Gets the label of a kind on screens and pages, such as <c>not checked</c>.</summary>
    /// <param name="kind">The kind.</param>
    /// <returns>The label.</returns>
    public static string LabelOf(NoteKind kind) => kind switch
    {
        NoteKind.Checked => "checked",
        NoteKind.NotChecked => "not checked",
        NoteKind.Ignored => "ignored",
        NoteKind.RealKernel => "real kernel",
        NoteKind.ServerError => "server error",
        _ => "happened",
    };

    /// <summary>Gets the note about the keys of a compose file that have no effect; none if there are none.</summary>
    internal static RunNote[] OfIgnored(IReadOnlyList<string> keys) => keys is []
        ? []
        : [new(NoteKind.Ignored, $"{string.Join(", ", keys)}, so the verdict may not apply to Docker")];

    /// <summary>Gets the texts of one kind; null for none.</summary>
    internal static string[]? TextsOf(IEnumerable<RunNote> notes, NoteKind kind) =>
        notes.Where(one => one.Kind == kind).Select(static one => one.Text).ToArray() is [_, ..] texts ? texts : null;
}

/// <summary>The kinds of <see cref="RunNote"/>.</summary>
public enum NoteKind
{
    /// <summary>Evidence on which the verdict rests.</summary>
    Checked,

    /// <summary>Something about which the verdict says nothing.</summary>
    NotChecked,

    /// <summary>A problem that was cured, or that the file allows.</summary>
    Happened,

    /// <summary>Settings of the system that the run lacks, and with which its verdict could differ.</summary>
    Ignored,

    /// <summary>Whether <c>faultline confirm</c> has seen the failure.</summary>
    RealKernel,

    /// <summary>A request of the workload that gets 500 without any fault.</summary>
    ServerError,
}
