using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Faultline.Programs;
using Faultline.Workbench.Experiments.Planning;
using Faultline.Workbench.Files;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Workloads.Sources.Browsing;
using Faultline.Workbench.Workloads.Sources.Files;

namespace Faultline.Workbench.Experiments.Caching;

/// <summary>Names all on which a workload depends: the tool, the browser, the options, and the files.</summary>
/// <remarks>
/// The trace of the run without faults covers what the project does at its start. Code that only a request loads does
/// not show there, so each file that a service could load counts too, by its size and its time.
/// </remarks>
internal static class WorkloadKey
{
    private const int MaxFiles = 300_000;

    private static readonly EnumerationOptions Everything = new() { AttributesToSkip = 0 };

    /// <returns>The key; null if the project has too many files, or they cannot be read.</returns>
    public static string? Of(RunSetup setup, ProjectOutline project, GivenRequests given)
    {
        try
        {
            var found = new ProjectFiles(project.Cluster.Spec.Folder, given.Paths);
            var sources = given.Paths.Concat(found.Used).Order(StringComparer.Ordinal).SelectMany(WithReferences);
            var files = FilesOfPrograms(project).Concat(sources).Take(MaxFiles).ToList();
            if (files.Count == MaxFiles) return null;
            string[] parts =
            [
                setup.Engine.Build, JsonSerializer.Serialize(setup.Settings, RunJson.Default.RunSettings),
                project.Control.TraceHash, HttpFileWriter.Write(given.Requests), $"{given.IsComplete}", .. given.Urls,
                .. given.Headers.Select(static header => $"{header}"), .. ProgramsOf(project).Select(Describe),
                .. found.MentionedPaths, .. files.Select(Describe), BrowserFile.Find().Identity,
            ];
            return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\0', parts))));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>Gets the files below a directory in a fixed order, without logs, history and results.</summary>
    private static IEnumerable<FileInfo> FilesBelow(DirectoryInfo folder, bool isTop = true)
    {
        var entries = folder.GetFileSystemInfos("*", Everything);
        if (!isTop && entries.Any(static entry => entry.Name is "test.json" or "run.json")) yield break;
        foreach (var entry in entries.OrderBy(static entry => entry.Name, StringComparer.Ordinal))
        {
            if (entry is FileInfo { Extension: not ".log" } file) yield return file;
            if (entry is not DirectoryInfo { LinkTarget: null, Name: not (".git" or "faultline-out") } inner) continue;
            foreach (var below in FilesBelow(inner, isTop: false)) yield return below;
        }
    }

    /// <summary>A document may refer to any other of its format in its directory.</summary>
    private static IEnumerable<FileInfo> WithReferences(string source)
    {
        var file = new FileInfo(source);
        return file.Extension is ".json" or ".yaml" or ".yml"
            ? FilesBelow(file.Directory!).Where(other => other.Extension == file.Extension)
            : [file];
    }

    private static IEnumerable<ProgramOptions> ProgramsOf(ProjectOutline project) =>
        project.Cluster.Programs.Nodes.Concat(project.Cluster.Programs.Clients);

    private static IEnumerable<FileInfo> FilesOfPrograms(ProjectOutline project)
    {
        var mounted = ProgramsOf(project).SelectMany(static program => program.Mounts)
            .Where(static mount => mount.Kind == MountKind.Bind).Select(static mount => mount.Source).OfType<string>();
        var own = ProgramsOf(project).Where(static program => program is { Image: null, BuiltIn: null })
            .Select(static program => program.Folder);
        var opened = project.Control.OpenedFiles.Where(File.Exists);
        var paths = mounted.Concat(own).Concat(opened).Distinct().Order(StringComparer.Ordinal);
        return paths.SelectMany(static path => Directory.Exists(path) ? FilesBelow(new(path)) : [new FileInfo(path)]);
    }

    private static string Describe(ProgramOptions program) => string.Join(
        ' ', [program.Image?.Digest, .. program.Words, .. program.Variables().Order(StringComparer.Ordinal)]);

    private static string Describe(FileInfo file) => file.Exists
        ? FormattableString.Invariant($"{file.FullName} {file.Length} {file.LastWriteTimeUtc.Ticks}")
        : file.FullName;
}
