using System.Text.Json;
using Faultline.Programs;
using Faultline.Workbench.Files;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;

namespace Faultline.Workbench.Bundles;

/// <summary>
/// A recorded run that can be repeated: a <c>run.json</c>, or a bundle, which is unpacked until this is disposed.
/// </summary>
/// <remarks>A bundle comes from a stranger. It gets only what its <see cref="BundleTerms"/> allow.</remarks>
public sealed class OpenedRun : IDisposable
{
    private const int MaxNamed = 8;

    private readonly string? _scratch;
    private readonly BundleManifest? _manifest;
    private readonly BundleTerms _terms;
    private readonly List<BundlePlace> _places = [];

    private OpenedRun(string name, string path, string? scratch, BundleManifest? manifest, BundleTerms terms)
    {
        (Name, Path, File, _scratch, _manifest, _terms) = (name, path, RunFile.Read(path), scratch, manifest, terms);
        if (manifest is { System: null } && File.HasPrograms)
        {
            throw new BadInputException($"{name} runs {File.Settings.System}, but its {BundleManifest.Name} names no "
                + "system: give a file that `faultline bundle` wrote");
        }
    }

    /// <summary>Gets the path by which it was opened.</summary>
    public string Name { get; }

    /// <summary>Gets the path of its <c>run.json</c>.</summary>
    public string Path { get; }

    /// <summary>Gets the content of that file.</summary>
    public RunFile File { get; }

    /// <summary>Gets whether it is a bundle that has the files of programs.</summary>
    public bool HasOwnFiles => _manifest?.System is not null;

    /// <summary>Gets whether it is a bundle whose programs run without the namespaces that this machine has.</summary>
    public bool GivesUpNamespaces => _manifest is { System: not null, HadNamespaces: false }
        && MachineCheck.Result.RemedyForNamespaces is null && Setup.System is ProgramSystem { HasNamespaces: false };

    /// <summary>Gets the run to repeat.</summary>
    /// <exception cref="BadInputException">The run is not possible here, or its terms do not allow it.</exception>
    public RunSetup Setup => field ??= _manifest is null ? File.Setup() : Approved(HasOwnFiles
        ? SetupOfPrograms(CompleteTerms())
        : File.Setup(SystemRegistry.Of(File.Settings)));

    /// <summary>Gets the hosts of the run. Nothing runs for that, so a bundle needs no secret.</summary>
    /// <exception cref="BadInputException">Its file or its images cannot be read here.</exception>
    public (Cluster Hosts, HostNaming Naming) Hosts
    {
        get
        {
            var standIns = _manifest?.Missing.ToDictionary(
                static name => name, name => _terms.Secrets.GetValueOrDefault(name) ?? "1"u8.ToArray());
            var setup = HasOwnFiles ? SetupOfPrograms(_terms with { Secrets = standIns! }) : Setup;
            return (setup.Cluster, setup.Naming);
        }
    }

    private string Folder => System.IO.Path.GetDirectoryName(System.IO.Path.GetFullPath(Path))!;

    /// <summary>Opens a run. A bundle gets no secret, and runs only in namespaces.</summary>
    /// <param name="path">A <c>run.json</c>, a bundle, or the <c>run.json</c> of an unpacked bundle.</param>
    /// <returns>The run.</returns>
    /// <exception cref="BadInputException">The file is neither.</exception>
    public static OpenedRun Open(string path) => Open(path, new BundleTerms());

    /// <summary>Opens a run.</summary>
    /// <param name="path">A <c>run.json</c>, a bundle, or the <c>run.json</c> of an unpacked bundle.</param>
    /// <param name="terms">What a bundle gets and may do.</param>
    /// <returns>The run.</returns>
    /// <exception cref="BadInputException">The file is neither.</exception>
    public static OpenedRun Open(string path, BundleTerms terms)
    {
        if (!BundleArchive.IsOne(path)) return new OpenedRun(path, path, null, ManifestBeside(path), terms);
        var scratch = NewScratch();
        try
        {
            BundleArchive.Read(path, scratch);
            var run = System.IO.Path.Combine(scratch, RunFolder.RunName);
            var manifest = ManifestBeside(run) ?? throw new BadInputException(
                $"{path} has no {BundleManifest.Name}: give a file that `faultline bundle` wrote");
            return new OpenedRun(path, run, scratch, manifest, terms);
        }
        catch (BadInputException)
        {
            Directory.Delete(scratch, recursive: true);
            throw;
        }
    }

    /// <summary>Says how this machine differs from the one that made a bundle.</summary>
    /// <returns>A sentence for each difference that can change the run, programs and libraries first.</returns>
    public IReadOnlyList<string> Differences()
    {
        if (_manifest is not { System: not null } bundle) return [];
        var files = bundle.Needs.Select(static one => (Path: one.Key, Now: FileHash.Sha256(one.Key), Then: one.Value))
            .Where(static one => one.Now != one.Then).OrderBy(static one => !IsCode(one.Path))
            .Select(static one => $"{one.Path} {(one.Now is null ? "is missing here" : "differs here")}").ToList();
        if (files.Count > MaxNamed)
            files = [.. files[..MaxNamed], $"and {Figures.Count(files.Count - MaxNamed, "more file")}"];
        if (bundle.Build != BuildIdentity.Current)
            files.Add($"Faultline was {bundle.Build}, and is {BuildIdentity.Current} here");
        if (bundle.HadNamespaces && MachineCheck.Result.RemedyForNamespaces is not null)
            files.Add(RunMachine.LackOfNamespaces);
        return files;
    }

    /// <summary>Adds the <see cref="Differences"/> to an error, since they are its most likely reason.</summary>
    /// <typeparam name="T">The type of the result.</typeparam>
    /// <param name="act">Prepares or runs the programs.</param>
    /// <returns>Its result.</returns>
    public T Explaining<T>(Func<T> act)
    {
        ArgumentNullException.ThrowIfNull(act);
        try
        {
            return act();
        }
        catch (BadInputException error) when (Differences() is [_, ..] differences)
        {
            var lines = string.Join("\n  ", differences);
            throw new BadInputException($"{error.Message}\nUnlike the machine that made the bundle:\n  {lines}", error);
        }
    }

    /// <summary>Makes the folder of a run that is derived from a bundle an unpacked bundle too.</summary>
    /// <remarks>Otherwise its programs would be taken for the user's own. For other runs this does nothing.</remarks>
    /// <param name="target">The folder.</param>
    /// <exception cref="BadInputException">It cannot be written.</exception>
    public void HandDown(RunFolder target)
    {
        ArgumentNullException.ThrowIfNull(target);
        if (_manifest is null || BundleCommands.Of(Setup) is null
            || System.IO.Path.GetFullPath(target.Path).TrimEnd('/') == Folder)
            return;
        if (HasOwnFiles) BundlePlace.CopyFiles(Folder, target.Path);
        _manifest.WriteTo(target);
    }

    /// <summary>Removes what was unpacked.</summary>
    public void Dispose()
    {
        foreach (var place in _places) place.Dispose();
        if (_scratch is not null) Directory.Delete(_scratch, recursive: true);
    }

    /// <summary>
    /// Makes a folder whose path has the same length each time, since programs without namespaces see it.
    /// </summary>
    internal static string NewScratch() => Directory.CreateTempSubdirectory("faultline-bundle-").FullName;

    private static bool IsCode(string path) => path.Contains("bin/", StringComparison.Ordinal)
        || path.Contains(".so", StringComparison.Ordinal) || path.EndsWith(".jar", StringComparison.Ordinal);

    private static BundleManifest? ManifestBeside(string run)
    {
        var path = System.IO.Path.Combine(System.IO.Path.GetDirectoryName(run) ?? "", BundleManifest.Name);
        if (!System.IO.File.Exists(path)) return null;
        try
        {
            var bundle = InputFile.ReadRecorded(
                path, static text => JsonSerializer.Deserialize(text, BundleJson.Default.BundleManifest));
            if (bundle?.Format != BundleManifest.CurrentFormat)
                throw new JsonException($"its format is not {BundleManifest.CurrentFormat}");
            if (bundle is not { Paths: not null, Needs: not null, Variables: not null } || bundle.Paths.Contains(null)
                || bundle.Variables.ContainsValue(null!))
                throw new JsonException("a value is missing");
            return bundle.Paths.Concat(FileList.Split(bundle.System ?? "/none")).Concat(bundle.Needs.Keys)
                .FirstOrDefault(IsOdd) is { } odd
                ? throw new JsonException($"{odd} is no full path")
                : bundle;
        }
        catch (JsonException error)
        {
            throw new BadInputException(
                $"{BundleManifest.Name} cannot be read: {JsonWords.Of(error)}; give a file that `faultline bundle` wrote", error);
        }

        static bool IsOdd(string? path) => path?.Split('/') is not ["", _, ..] names
            || names[1..].Any(
                static name => name is "" or "." or ".." || name.Contains('\0', StringComparison.Ordinal));
    }

    private BundleTerms CompleteTerms()
    {
        if (_manifest!.Missing.Except(_terms.Secrets.Keys).ToList() is [_, ..] missing)
        {
            throw new BadInputException($"{Name} lacks {Figures.Count(missing.Count, "secret")}: add "
                + $"`{_manifest.OptionsFor(missing)}`, where a name alone takes the value from your shell");
        }

        return _manifest.NeedsHome && !_terms.SharesHome
            ? throw new BadInputException(
                $"{Name} needs programs or files in a home directory: add --share-home if it may read yours")
            : _terms;
    }

    private RunSetup SetupOfPrograms(BundleTerms terms)
    {
        _places.Add(new BundlePlace(Folder, _manifest!, terms));
        var settings = File.Settings with { Experiment = File.Experiment };
        var setup = Explaining(() => _places[^1].Setup(settings, File.Plan, File.Images));
        setup.RecordedMissingFaults = File.Result.Missing;
        return setup;
    }

    private RunSetup Approved(RunSetup setup)
    {
        if (BundleCommands.Of(setup) is not { } notice || _terms.Approves(notice)) return setup;
        var other = HasOwnFiles && MachineCheck.Result.RemedyForNamespaces is null
            ? $", or set FAULTLINE_SANDBOX={RunMachine.Namespaces}"
            : "";
        throw new BadInputException($"{Name} would run its programs {notice.Risk}, so they could harm this machine: "
            + $"add --yes if you trust it{other}");
    }
}
