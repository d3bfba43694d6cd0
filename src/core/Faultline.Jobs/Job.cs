namespace Faultline.Jobs;

/// <summary>The work of a campaign: a program, and the number of runs that it performs.</summary>
/// <remarks>
/// Runs are numbered from 0. The result of a run depends only on the program, <see cref="Order"/>, its number and the lessons that it
/// may see (<see cref="Lesson.SeenBefore"/>). So it does not matter which worker performs it, or how often.
/// </remarks>
public sealed record Job
{
    /// <summary>The version of all messages between programs, the coordinator and workers.</summary>
    public const string CurrentFormat = "faultline-job-1";

    /// <summary>The folder of the program among the <see cref="Files"/>.</summary>
    public const string ProgramFolder = "program";

    /// <summary>The folder among the <see cref="Files"/> that a worker mounts at <see cref="MountAt"/>.</summary>
    public const string MountedFolder = "mounted";

    /// <summary>The version of the sender.</summary>
    public required string Format { get; init; }

    /// <summary>The name for people, such as <c>run kv-paxos --seeds 1..1000</c>. Campaigns with the same title share a history.</summary>
    public required string Title { get; init; }

    /// <summary>The identity of the build. The copy on each worker must report the same one.</summary>
    public required string Build { get; init; }

    /// <summary>The arguments of <c>dotnet</c> that start the program in the folder of the files. It calls <see cref="JobHost"/>.</summary>
    public required IReadOnlyList<string> Arguments { get; init; }

    /// <summary>The files that are sent along.</summary>
    public required IReadOnlyList<JobFile> Files { get; init; }

    /// <summary>The settings of the runs, in the program's own form.</summary>
    public required string Order { get; init; }

    /// <summary>The maximum number of runs.</summary>
    public required int Runs { get; init; }

    /// <summary>The time limit, counted from the first run; null for none.</summary>
    public TimeSpan? TimeLimit { get; init; }

    /// <summary>Whether to continue after a run that fails.</summary>
    public bool KeepGoing { get; init; }

    /// <summary>Whether runs learn from earlier ones.</summary>
    public bool IsSearch { get; init; }

    /// <summary>The Git commit of the sender's folder; null if it has none.</summary>
    public string? Commit { get; init; }

    /// <summary>The full path at which the program must see <see cref="MountedFolder"/>; null if there is no such folder.</summary>
    public string? MountAt { get; init; }
}

/// <summary>A file that is sent along.</summary>
/// <param name="Name">The relative path on a worker, with slashes.</param>
/// <param name="Source">The full path at the sender.</param>
public sealed record JobFile(string Name, string Source)
{
    private static readonly string[] LeftOut = [".git", "faultline-out", "TestResults"];

    /// <summary>The SHA-256 of the content. The link sets it.</summary>
    public string? Hash { get; init; }

    /// <summary>The size in bytes. The link sets it.</summary>
    public long Size { get; init; }

    /// <summary>Whether it may be executed. The link sets it.</summary>
    public bool IsExecutable { get; init; }

    /// <summary>The time of the last change, which programs can see. The link sets it.</summary>
    public DateTime Changed { get; init; }

    /// <summary>Lists the files in a folder and below it, without Git's files and earlier results.</summary>
    /// <param name="folder">The folder.</param>
    /// <param name="name">The name of the folder on a worker.</param>
    /// <returns>The files, in a fixed order.</returns>
    public static IEnumerable<JobFile> In(string folder, string name) => new DirectoryInfo(folder).EnumerateFileSystemInfos()
        .Where(static entry => !LeftOut.Contains(entry.Name)).OrderBy(static entry => entry.Name, StringComparer.Ordinal)
        .SelectMany(entry => entry switch
        {
            // A link may lead to a folder above it.
            DirectoryInfo { LinkTarget: not null } => [],
            DirectoryInfo => In(entry.FullName, $"{name}/{entry.Name}"),
            _ => [new JobFile($"{name}/{entry.Name}", entry.FullName)],
        });
}
