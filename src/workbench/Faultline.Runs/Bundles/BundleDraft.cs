using System.Text.Json;
using Faultline.Checking.Verdicts;
using Faultline.Programs;
using Faultline.Workbench.Confirming;
using Faultline.Workbench.Files;
using Faultline.Workbench.Images;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scripts;

namespace Faultline.Workbench.Bundles;

/// <summary>A bundle that is being put together in a temporary folder.</summary>
/// <remarks>
/// Its run is made anew, with only the files and variables of the bundle. That proves that they are enough, and the
/// hash is the one that another machine gets.
/// </remarks>
public sealed class BundleDraft : IDisposable
{
    /// <summary>
    /// With other variables a seed can take another course, so the same faults are tried with some others.
    /// </summary>
    private const int MaxSeeds = 6;

    private BundleManifest _manifest = new() { Format = BundleManifest.CurrentFormat, Build = BuildIdentity.Current };

    /// <summary>Gets the folder that becomes the archive. The run and its report belong there.</summary>
    public RunFolder Folder { get; } = new(OpenedRun.NewScratch());

    /// <summary>Gets the full paths of the user's files that it holds.</summary>
    public IReadOnlyList<string> Files => Directory.Exists(Copy)
        ? [.. Directory.GetFiles(Copy, "*", SearchOption.AllDirectories).Select(path => path[Copy.Length..])
            .Order(StringComparer.Ordinal)]
        : [];

    /// <summary>Gets the names of the variables that it holds.</summary>
    public IReadOnlyCollection<string> Variables => _manifest.Variables.Keys;

    /// <summary>Gets the images that its receiver needs. Those without an origin must be sent along.</summary>
    public IReadOnlyList<RecordedImage> Images { get; private set; } = [];

    /// <summary>Gets or sets what the real kernel has shown of its failure; null if nobody has tried.</summary>
    public Confirmation? Confirmation { get; set; }

    /// <summary>Gets a few words about its shell script, or why it has none; null if its run cannot have one.</summary>
    public string? Script { get; private set; }

    private string Copy => Path.Combine(Folder.Path, BundleManifest.FilesFolder);

    /// <summary>Takes what a run needs, and repeats the run with only that.</summary>
    /// <param name="run">The run.</param>
    /// <param name="options">Progress and cancellation.</param>
    /// <returns>A run with the same result.</returns>
    /// <exception cref="BadInputException">The result is another one then, or the files cannot be copied.</exception>
    public CompletedRun Take(CompletedRun run, RunOptions options)
    {
        ArgumentNullException.ThrowIfNull(run);
        if (run.Setup.System is not ProgramSystem system) return run;
        if (system.Origin is not null) throw new BadInputException("this run is from a bundle already: hand that on");
        Images = run.Setup.Engine.ImagesIn(run.Setup.Settings);
        var files = new BundledFiles(system, run);
        try
        {
            _manifest = files.CopyTo(Copy);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new BadInputException($"the files of {system.Name} cannot be copied: {error.Message}", error);
        }

        var (settings, named) = (files.Settings, files.NamedVariables(Copy).ToList());
        var repeated = Repeat(run, settings, options);
        if (repeated is null && named.Count > 0)
        {
            foreach (var name in named) _manifest.Variables[name] = ProgramOptions.ShellVariables[name];
            repeated = Repeat(run, settings, options);
            foreach (var name in repeated is null ? [] : named)
            {
                _manifest.Variables.Remove(name, out var value);
                if (Repeat(run, settings, options) is { } without) repeated = without;
                else _manifest.Variables[name] = value!;
            }
        }

        for (var more = 1UL; repeated is null && more < MaxSeeds; more++)
            repeated = Repeat(run, settings with { Seed = settings.Seed + more }, options);
        return repeated ?? throw new BadInputException(
            $"{system.Name} has another result with only the files that it uses and without your shell's variables: "
            + "give it `variables: fixed` and the `environment` that it needs, and run it again");
    }

    /// <summary>Adds a script that shows the failure of a run of programs without Faultline, if one can.</summary>
    /// <param name="run">The run.</param>
    /// <param name="original">The hash of the recorded run that it repeats; null if it has been shrunk since.</param>
    /// <param name="options">Progress and cancellation.</param>
    /// <exception cref="BadInputException">It cannot be written.</exception>
    public void AddScript(CompletedRun run, string? original, RunOptions options)
    {
        ArgumentNullException.ThrowIfNull(run);
        ArgumentNullException.ThrowIfNull(options);
        if (run is not { Setup.System: ProgramSystem, Report.Verdict: Verdict.Broken }) return;
        if (Confirmation is { Script: MaintainerScript.Fails } real && real.TraceHash == original)
        {
            Script = "none: it has not shown the failure on the real kernel";
            return;
        }

        var transcript = new Transcript();
        if (run.Setup.Settings.Nodes == 1) Runner.Run(run.Setup, options with { Sent = transcript.Take });
        var script = MaintainerScript.Of(run, transcript, run.Setup.Settings);
        var works = Confirmation is { Script: MaintainerScript.Works } && Confirmation.TraceHash == original;
        Script = script.Text is null ? $"none: {script.Obstacle}"
            : $"{MaintainerScript.FileName}, which {(works ? "has shown the failure" : "has not been tried")}";
        if (script.Text is not null) Folder.WriteText(MaintainerScript.FileName, output => output.Write(script.Text));
    }

    /// <summary>Adds the manifest and the page for a bug tracker, and writes the archive.</summary>
    /// <param name="run">The run in <see cref="Folder"/>, with its explanation.</param>
    /// <param name="path">The archive.</param>
    /// <exception cref="BadInputException">It cannot be written.</exception>
    public void Write(CompletedRun run, string path)
    {
        ArgumentNullException.ThrowIfNull(run);
        foreach (var used in run.Inputs.Paths.Except(Files)
            .Where(used => !used.StartsWith(Copy, StringComparison.Ordinal)))
        {
            if (used is not ("/etc/hosts" or "/etc/resolv.conf") && FileHash.Sha256(used) is { } hash)
                _manifest.Needs[used] = hash;
        }

        Folder.WriteText(BundleManifest.Name,
            output => output.Write(JsonSerializer.Serialize(_manifest, BundleJson.Default.BundleManifest)));
        if (Confirmation is { } real) Folder.WriteText(Confirmation.FileName, output => output.Write(real.ToJson()));
        Folder.WriteText(IssuePage.Name, output => output.Write(IssuePage.Of(run, this, Path.GetFileName(path))));
        RunFolder.WriteFile(path, output => BundleArchive.Write(Folder.Path, output));
    }

    /// <summary>Removes the folder.</summary>
    public void Dispose() => Directory.Delete(Folder.Path, recursive: true);

    private static IEnumerable<FindingId> Failures(RunReport report) => report.Promises
        .Where(static one => one.Result.Verdict == Verdict.Broken).Take(1)
        .Select(static one => one.Id with { Evidence = "" });

    private CompletedRun? Repeat(CompletedRun original, RunSettings settings, RunOptions options)
    {
        try
        {
            var run = Runner.Run(OpenedRun.SetupIn(Folder.Path, _manifest, settings, original.Plan, Images), options);
            return run.Report.Verdict == original.Report.Verdict
                && Failures(run.Report).SequenceEqual(Failures(original.Report)) ? run : null;
        }
        catch (BadInputException)
        {
            return null;
        }
    }
}
