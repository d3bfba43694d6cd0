namespace Faultline.Programs.Stacks;

/// <summary>A place in a program's source. It never has the value of a variable.</summary>
/// <param name="File">Its file, as the runtime names it.</param>
/// <param name="Line">Its line, counted from 1.</param>
/// <param name="Function">Its function; empty if that has no name.</param>
internal sealed record CodeFrame(string File, int Line, string Function)
{
    /// <summary>Gets its file without the directory of the build; null if that is not known.</summary>
    public string? FileInModule { get; init; }

    /// <summary>Gets whether it may be a library's. It is the application's only if the project has its file.</summary>
    public bool MayBeLibrary { get; init; }

    /// <summary>Gets whether the process runs this very file, and not code that was compiled from it.</summary>
    public bool IsScript { get; init; }
}

/// <summary>The application's frames of a stack, the innermost first, or the reason why there are none.</summary>
internal sealed record StackReading(IReadOnlyList<CodeFrame> Frames, StackGap? Gap)
{
    public static StackReading Of(IEnumerable<CodeFrame> frames) =>
        frames.ToList() is [_, ..] own ? new(own, Gap: null) : Missing(StackGap.OnlyLibraries);

    public static StackReading Missing(StackGap gap) => new([], gap);
}

/// <summary>The reasons why a call has no line.</summary>
internal enum StackGap
{
    /// <summary>The request has not made the call again, or has made others before it.</summary>
    OtherCourse,

    /// <summary>No reader knows the runtime.</summary>
    UnknownRuntime,

    /// <summary>The runtime must be started with its <see cref="IStackReader.Hook"/>.</summary>
    NeedsHook,

    /// <summary>The runtime has not shown the stack.</summary>
    NoStack,

    /// <summary>No frame is the application's.</summary>
    OnlyLibraries,

    /// <summary>A library has sent the call later, and it is not certain for which line.</summary>
    Deferred,

    /// <summary>The application was built or shipped without its line numbers.</summary>
    NoSymbols,
}
