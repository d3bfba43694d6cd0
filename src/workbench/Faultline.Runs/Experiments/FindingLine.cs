using System.Text.Json.Serialization;

namespace Faultline.Workbench.Experiments;

/// <summary>The place in the application's code that makes a decisive call of a finding, or that has failed.</summary>
/// <param name="Role">Its part in the finding.</param>
/// <param name="Service">The service that runs it.</param>
/// <param name="At">The frame of its stack that says most.</param>
public sealed record FindingLine(LineRole Role, string Service, SourceLine At)
{
    /// <summary>The name of the call, such as <c>UPDATE items</c>; null for an error.</summary>
    public string? Call { get; init; }

    /// <summary>The application's frame that has called <see cref="At"/>; null for none.</summary>
    public SourceLine? From { get; init; }

    /// <summary>All frames of the application, the innermost first.</summary>
    public IReadOnlyList<SourceLine> Stack { get; init; } = [];

    /// <inheritdoc cref="Judging.Oracles.StoryLine.Course"/>
    internal string? Course { get; init; }

    internal string Label => Role switch
    {
        LineRole.Read => "read",
        LineRole.Write => "write",
        LineRole.OtherWrite => "other write",
        LineRole.Fault => "fault at",
        LineRole.Wait => "waits at",
        _ => "error at",
    };

    /// <summary>Its place, its function and its caller.</summary>
    /// <returns>Words such as <c>store.go:54 in Star, from api.go:205</c>.</returns>
    public override string ToString() =>
        $"{At}{(At.Function is "" ? "" : $" in {At.Function}")}{(From is null ? "" : $", from {From}")}";
}

/// <summary>A line of the application's source.</summary>
/// <param name="File">Its path from the project's directory, or else as its runtime names it.</param>
/// <param name="Line">Its number, counted from 1.</param>
/// <param name="Function">Its function; empty if that has no name.</param>
public sealed record SourceLine(string File, int Line, string Function)
{
    /// <summary>Whether <see cref="File"/> is a file of the project, and not only of an image.</summary>
    public bool InProject { get; init; }

    /// <summary>Its text without the indentation; null if neither the project nor the image has the file.</summary>
    public string? Text => Excerpt.FirstOrDefault(line => line.Number == Line).Text?.Trim();

    /// <summary>The line with its neighbours.</summary>
    internal IReadOnlyList<(int Number, string Text)> Excerpt { get; init; } = [];

    /// <summary>Its place.</summary>
    /// <returns>The file and the number, such as <c>store.go:54</c>.</returns>
    public override string ToString() => FormattableString.Invariant($"{File}:{Line}");
}

/// <summary>The parts that a line can have in a finding.</summary>
[JsonConverter(typeof(CamelCaseConverter<LineRole>))]
public enum LineRole
{
    /// <summary>It reads what a race changes before the write.</summary>
    Read,

    /// <summary>It writes in a race, or makes a change that a fault leaves behind.</summary>
    Write,

    /// <summary>It writes for the other request of a race, which is another operation.</summary>
    OtherWrite,

    /// <summary>It makes the call that the fault has met.</summary>
    Fault,

    /// <summary>It has raised the error that the service has logged.</summary>
    Error,

    /// <summary>It makes the call whose response the service awaits forever.</summary>
    Wait,
}
