using Faultline.Programs.Stacks;

namespace Faultline.Workbench.Experiments.Locating;

/// <summary>The lines of one finding.</summary>
/// <param name="Lines">Those that are certain.</param>
/// <param name="Gap">Why some or all are missing; null if none is.</param>
internal sealed record FoundLines(IReadOnlyList<FindingLine> Lines, string? Gap)
{
    public static FoundLines Stopped { get; } = new([], "the test stopped before it had looked for them");

    public static FoundLines WithoutCalls { get; } =
        new([], "the request makes no call to another service that is known to write");

    public static FoundLines OfLocalCall { get; } = new([], "calls to SQLite and to files are not traced to lines");

    public static FoundLines WithoutDecisiveCall { get; } = new([], "the finding is not about one call");

    public static FoundLines WithoutError { get; } =
        new([], "the log has no stack trace with a file of the application");

    public static string Describe(StackGap gap, string service) => gap switch
    {
        StackGap.OtherCourse => $"{service} makes other calls when the request is sent alone",
        StackGap.UnknownRuntime => $"{service} does not run on Go, the JVM, .NET, Node.js, PHP, Python or Ruby",
        StackGap.OnlyLibraries => $"the stack of {service} has only libraries, and no file of the project",
        StackGap.Deferred => $"a library of {service} sends the call later, so its line is not certain",
        StackGap.NoSymbols => $"{service} has no PDB file: ship it beside the assembly",
        _ => $"the runtime of {service} does not show its stack",
    };

    /// <summary>Gets whether two findings have the same calls at the same lines, and so are one bug.</summary>
    public bool AreSameAs(FoundLines? other) => Gap is null && other is { Gap: null }
        && Lines.Select(PlaceOf).ToHashSet().SetEquals(other.Lines.Select(PlaceOf));

    private static (LineRole, string?, string, int) PlaceOf(FindingLine line) =>
        (line.Role, line.Call, line.At.File, line.At.Line);
}
