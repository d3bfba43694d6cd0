using Faultline.Programs.Sessions;

namespace Faultline.Workbench.Judging.Data;

/// <summary>The ways in which the data of a project shows.</summary>
internal enum ViewKind
{
    /// <summary>The requests that a stub or a mock has received.</summary>
    Outside,

    /// <summary>The response to a read.</summary>
    Read,

    /// <summary>The responses for the objects that an operation has created, as far as their ids are known.</summary>
    NewObjects,

    /// <summary>The text of an HTML page.</summary>
    Page,

    /// <summary>The rows of a table. Users do not see those.</summary>
    Table,
}

/// <summary>One place at which data shows.</summary>
/// <param name="Kind">Its kind.</param>
/// <param name="Name">The request, the table, or the service.</param>
internal sealed record DataView(ViewKind Kind, string Name)
{
    /// <summary>Gets whether it shows the written object itself, or the team's own requests look at it.</summary>
    public bool IsDirect { get; init; }

    /// <summary>Gets whether it is named like a log or a feed, or is a table that many operations append to.</summary>
    public bool IsOnTheSide { get; init; }

    /// <summary>Gets whether it is named like statistics, which may count errors and restarts besides data.</summary>
    public bool IsStatistics { get; init; }

    /// <summary>Gets whether it has the mails that a server has received.</summary>
    public bool IsMail { get; init; }

    /// <summary>
    /// Gets the field by which its requests look like repetitions of earlier ones; null if they do not.
    /// </summary>
    public string? RepeatedKey { get; init; }

    /// <summary>Gets whether it belongs to a service that the operation calls.</summary>
    public bool IsOfCallee { get; init; }
}

/// <summary>A row, an object of JSON without its nested ones, a line of text, or a received request.</summary>
/// <param name="View">Where it shows.</param>
/// <param name="Path">Its place in there, without positions.</param>
/// <param name="Fields">Its values.</param>
internal sealed record DataRecord(DataView View, string Path, IReadOnlyList<DataField> Fields)
{
    public const string StatusPath = "status", Null = "null";
}

/// <summary>One value of a record.</summary>
/// <param name="Name">Its name; empty for a line of text, and for a list that is the whole response.</param>
/// <param name="Value">Its text.</param>
/// <param name="Kind">What the text stands for.</param>
internal sealed record DataField(string Name, string Value, FieldKind Kind = FieldKind.Scalar)
{
    /// <summary>Gets the items of a list of scalars, in their order. A masked record has only their text.</summary>
    public IReadOnlyList<string>? Items { get; init; }

    /// <summary>Gets a value of each object in a list that tells it from the others, in their order.</summary>
    public IReadOnlyList<string>? Keys { get; init; }

    public static DataField ListOf(string name, IReadOnlyList<string> items) =>
        new(name, $"[{string.Join(", ", items)}]", FieldKind.Summary) { Items = items };
}

/// <summary>What the text of a <see cref="DataField"/> stands for.</summary>
internal enum FieldKind
{
    Scalar,

    /// <summary>A line of a page or of a text. Its words and each of its numbers are masked separately.</summary>
    Text,

    /// <summary>A list, or the size of a list of objects.</summary>
    Summary,

    /// <summary>A value that differs between references.</summary>
    Masked,

    /// <summary>Such a value, which occurs more than once.</summary>
    Duplicate,
}

/// <summary>The data of a project at one moment.</summary>
internal sealed record Observation(IReadOnlyList<DataRecord> Records)
{
    /// <summary>Gets whether the rows of the written tables are among them.</summary>
    public bool HasRows { get; init; }

    /// <summary>Gets the calls that each read has made.</summary>
    public IReadOnlyList<(DataView View, MadeCall Call)> Calls { get; init; } = [];

    /// <summary>Gets the reads that have got a server error, no response, or a denial.</summary>
    public IReadOnlyList<DataView> Failed { get; init; } = [];
}
