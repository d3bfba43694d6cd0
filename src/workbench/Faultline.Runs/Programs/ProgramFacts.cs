using Faultline.Programs;
using Faultline.Workbench.Files;
using Faultline.Workbench.Masking;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Programs;

/// <summary>What exactly a run of programs has tested.</summary>
/// <param name="Programs">The programs that the run has started, and those that have listened.</param>
/// <param name="Configurations">The files with settings that nodes have read.</param>
/// <param name="Packages">Debian's packages of all files that programs have used, each with its version.</param>
public sealed record ProgramFacts(
    IReadOnlyList<ProgramFact> Programs, IReadOnlyList<ConfigurationFact> Configurations,
    IReadOnlyList<string> Packages)
{
    /// <summary>So many programs without a package are asked for their versions.</summary>
    private const int MaxAsked = 4;

    /// <summary>Collects the facts; null for a run without programs.</summary>
    internal static ProgramFacts? Of(CompletedRun run, CancellationToken cancellation)
    {
        var (inputs, naming) = (run.Inputs, run.Setup.Naming);
        if (inputs.Programs.Count == 0) return null;
        var (engine, place) = (run.Setup.Engine, (run.Setup.System as ProgramSystem)?.Origin?.Place);
        var (packages, asked) = (DebianPackages.Of(inputs.Paths), 0);
        ProgramFact[] programs =
        [
            .. inputs.Programs.GroupBy(static one => (one.File, one.Image)).Select(same =>
            {
                var (path, image) = same.Key;
                var file = image is null ? engine.FileAt(path) : image.Find(path);
                var version = image is not null ? $"image {image.Name}, {image.Digest}"
                    : packages.GetValueOrDefault(path)
                        ?? (asked++ < MaxAsked ? AskVersion(file!, place, cancellation) : null);
                return new ProgramFact(
                    path, version, file is null ? null : FileHash.Sha256(file),
                    [.. same.OrderBy(static one => (one.Host.IsClient, Math.Abs(one.Host.Number)))
                        .Select(one => $"{naming.NameOf(one.Host)}: {LineOf(one)}")]);
            }),
        ];
        return new ProgramFacts(
            programs,
            [.. inputs.Configurations.GroupBy(static one => (one.Path, one.Text)).Select(same => new ConfigurationFact(
                same.Key.Path, string.Join(' ', same.Select(static one => one.Host).Order().Select(naming.NameOf)),
                Mask.Text(same.Key.Text)))],
            [.. packages.Values.Distinct().Order(StringComparer.Ordinal)]);
    }

    private static string LineOf(StartedProgram program) => Mask.Values.AsWritten(CommandWords.Join(program.Words));

    /// <summary>
    /// Runs a program with <c>--version</c> in the simulator, where it can do no harm if it does not know that.
    /// </summary>
    private static string? AskVersion(string file, RecordedPlace? place, CancellationToken cancellation)
    {
        const int longest = 200;
        var (lines, all) = (new List<string>(), new OutputLines());
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        patience.CancelAfter(TimeSpan.FromSeconds(20));
        var cluster = new ProgramCluster
        {
            Clients = [new ProgramOptions(file) { Arguments = ["--version"] }],
            Place = place,
            Limit = TimeSpan.FromSeconds(2),
            Output = output => lines.AddRange(lines.Count < longest ? all.Add(output) : []),
        };
        try
        {
            var line = ProgramRunner.Run(cluster, patience.Token).ExitCode == 0
                ? lines.Find(static one => one.Any(char.IsDigit)) : null;
            return line?[..Math.Min(line.Length, longest)].Trim();
        }
        catch (Exception error) when (error is ProgramException or OperationCanceledException
            && !cancellation.IsCancellationRequested)
        {
            return null;
        }
    }
}

/// <summary>A program of a run.</summary>
/// <param name="File">Its path.</param>
/// <param name="Version">
/// Its image, its package with the version, or its answer to <c>--version</c>; null if unknown.
/// </param>
/// <param name="Sha256">The hash of its file; null if that cannot be read.</param>
/// <param name="Commands">Its first command line on each host, after the name of the host.</param>
public sealed record ProgramFact(string File, string? Version, string? Sha256, IReadOnlyList<string> Commands);

/// <summary>A file with settings.</summary>
/// <param name="Path">Its path.</param>
/// <param name="Hosts">The names of the hosts that have read it with this content.</param>
/// <param name="Text">The content.</param>
public sealed record ConfigurationFact(string Path, string Hosts, string Text);
