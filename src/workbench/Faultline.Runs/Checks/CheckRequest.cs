namespace Faultline.Workbench.Checks;

/// <summary>A request to check a file.</summary>
/// <param name="File">The file.</param>
public sealed record CheckRequest(string File)
{
    /// <summary>The name of the format; null to detect it.</summary>
    public string? Format { get; init; }

    /// <summary>The data model; null to detect it.</summary>
    public string? Model { get; init; }

    /// <summary>The consistency model; null for the default of the data model.</summary>
    public string? Consistency { get; init; }

    /// <summary>The initial value of each register; null for the default of the model and format.</summary>
    public string? Initial { get; init; }

    /// <summary>The time limit for reading and checking; null for none.</summary>
    public TimeSpan? TimeLimit { get; init; }

    /// <summary>The number of threads. The result does not depend on it. Default: 1.</summary>
    /// <value>1 by default.</value>
    public int Threads { get; init; } = 1;

    /// <summary>Called regularly with a description of the progress.</summary>
    public Action<string>? Progress { get; init; }
}
