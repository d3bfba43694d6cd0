using Faultline.Workbench.Files;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Replays;

/// <summary>Repeats a recorded run and compares every event.</summary>
public static class Replay
{
    /// <summary>Repeats a run.</summary>
    /// <param name="path">The <c>run.json</c> file.</param>
    /// <param name="options">The options.</param>
    /// <returns>The new run and the comparison.</returns>
    /// <exception cref="BadInputException">The file is invalid.</exception>
    public static ReplayResult Run(string path, RunOptions options)
    {
        var file = RunFile.Read(path);
        return Run(path, file, file.Setup(), options);
    }

    /// <summary>Repeats a run whose file was read already.</summary>
    /// <param name="path">The <c>run.json</c> file.</param>
    /// <param name="file">Its content.</param>
    /// <param name="setup">The run, as <see cref="RunFile.Setup()"/> creates it.</param>
    /// <param name="options">The options.</param>
    /// <returns>The new run and the comparison.</returns>
    public static ReplayResult Run(string path, RunFile file, RunSetup setup, RunOptions options)
    {
        ArgumentNullException.ThrowIfNull(file);
        ArgumentNullException.ThrowIfNull(setup);
        ArgumentNullException.ThrowIfNull(options);
        var expected = file.Build == BuildIdentity.Of(setup.System) ? RunFolder.ReadFingerprints(path) : null;
        var folder = Path.GetDirectoryName(Path.GetFullPath(path));
        var run = Runner.Run(setup, options with { Expected = expected, Results = folder });
        return new ReplayResult(file, run, expected is not null);
    }
}

/// <summary>A replayed run.</summary>
/// <param name="Recorded">The recorded run.</param>
/// <param name="Run">The new run.</param>
/// <param name="HasFingerprints">Whether single events could be compared.</param>
public sealed record ReplayResult(RunFile Recorded, CompletedRun Run, bool HasFingerprints)
{
    /// <summary>
    /// Whether the same build, with the same files, has recorded the run. Only then must both be identical.
    /// </summary>
    public bool IsOfThisBuild => Recorded.Build == Run.Report.Build;

    /// <summary>A sentence for each known difference between the machines that can change a run of programs.</summary>
    public IReadOnlyList<string> Differences =>
        RunMachine.Of(Run) is { } now ? [.. Recorded.Machine?.Differences(now) ?? []] : [];

    /// <summary>Whether both runs are identical.</summary>
    public bool IsSame => Run.Report.TraceHash == Recorded.Result.TraceHash && Run.Divergence is null;
}
