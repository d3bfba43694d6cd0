using Faultline.Workbench.Conventions;
using Faultline.Workbench.Files;
using Faultline.Workbench.Workloads.Sources.GraphQl;
using Faultline.Workbench.Workloads.Sources.OpenApi;

namespace Faultline.Workbench.Workloads.Sources.Files;

/// <summary>What the directory of a project says about its API: documents, a schema, and paths in its source.</summary>
internal sealed class ProjectFiles
{
    private const int MaxDepth = 6, MaxEntries = 20_000, MaxSources = 2_000, MaxDocuments = 8, MaxPaths = 12;
    private const int LongestSource = 256 << 10, LongestDocument = 32 << 20;

    private readonly string _folder;
    private readonly GraphTypes _types = new();
    private int _sources;

    /// <param name="folder">The directory.</param>
    /// <param name="given">The full paths of the files that the user has given.</param>
    public ProjectFiles(string folder, IReadOnlySet<string> given)
    {
        _folder = folder;
        foreach (var file in FilesIn(folder).Where(file => !given.Contains(file.FullName))) Read(file);
    }

    public List<(string Path, ApiDocument Document)> Documents { get; } = [];

    /// <summary>Gets the types of all GraphQL files together; null if they have no operation.</summary>
    public GraphTypes? Schema => _types.HasOperations ? _types : null;

    /// <summary>Gets the paths in the source that may have a document or an endpoint.</summary>
    public List<string> MentionedPaths { get; } = [];

    /// <summary>Gets the full paths of the documents and the schemas.</summary>
    public List<string> Used { get; } = [];

    /// <summary>Gets the files that cannot be read, each with its reason.</summary>
    public List<string> Skipped { get; } = [];

    public static bool IsSchema(string path) =>
        Path.GetExtension(path).ToLowerInvariant() is ".graphql" or ".graphqls" or ".gql";

    /// <summary>Lists the files level by level and by name, without links, libraries and earlier results.</summary>
    private static IEnumerable<FileInfo> FilesIn(string folder)
    {
        var options = new EnumerationOptions { AttributesToSkip = FileAttributes.Hidden | FileAttributes.ReparsePoint };
        var due = new Queue<(DirectoryInfo Directory, int Depth)>([(new DirectoryInfo(folder), 0)]);
        for (var count = 0; count < MaxEntries && due.TryDequeue(out var next);)
        {
            var entries = next.Directory.Exists ? next.Directory.GetFileSystemInfos("*", options) : [];
            if (next.Depth > 0 && entries.Any(static entry => entry.Name is "test.json" or "run.json")) continue;
            count += entries.Length;
            foreach (var entry in entries.OrderBy(static entry => entry.Name, StringComparer.Ordinal))
            {
                if (entry is FileInfo { Length: > 0 } file) yield return file;
                else if (entry is DirectoryInfo inner && next.Depth < MaxDepth && !FileNames.IsForeign(inner.Name))
                    due.Enqueue((inner, next.Depth + 1));
            }
        }
    }

    private static string TextOf(FileInfo file)
    {
        try
        {
            return InputFile.ReadText(file.FullName);
        }
        catch (BadInputException)
        {
            return "";
        }
    }

    private void Read(FileInfo file)
    {
        var name = Path.GetRelativePath(_folder, file.FullName);
        var isData = file.Extension is ".json" or ".yaml" or ".yml";
        var isSmall = file.Length <= LongestSource && (isData || FileNames.IsSource(name)) && _sources++ < MaxSources;
        var isNamed = FileNames.MayBeDocument(name) && file.Length <= LongestDocument;
        if (IsSchema(name) && file.Length <= LongestDocument) ReadSchema(name, TextOf(file));
        else if (isData && (isSmall || isNamed)) ReadDocument(name, file);
        else if (isSmall) ReadSource(TextOf(file));
    }

    private void ReadSource(string text)
    {
        foreach (var path in PathNames.ApisIn(text))
            if (MentionedPaths.Count < MaxPaths && !MentionedPaths.Contains(path))
                MentionedPaths.Add(path);
    }

    private void ReadDocument(string name, FileInfo file)
    {
        if (GivenRequests.DocumentIn(TextOf(file), file.FullName) is not { } document) return;
        Used.Add(file.FullName);
        if (Documents.Count < MaxDocuments) Documents.Add((name, document));
        else Skipped.Add($"{Printable.Line(name)} is beyond the limit of {MaxDocuments} documents");
    }

    private void ReadSchema(string name, string text)
    {
        Used.Add(Path.Combine(_folder, name));
        try
        {
            _types.Read(text);
        }
        catch (FormatException error)
        {
            Skipped.Add($"in {Printable.Line(name)}, {error.Message}");
        }
    }
}
