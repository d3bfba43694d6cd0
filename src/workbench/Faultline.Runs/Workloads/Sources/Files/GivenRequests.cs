using System.Text.RegularExpressions;
using Faultline.Programs.Http;
using Faultline.Workbench.Files;
using Faultline.Workbench.Masking;
using Faultline.Workbench.Workloads.Sources.GraphQl;
using Faultline.Workbench.Workloads.Sources.OpenApi;

namespace Faultline.Workbench.Workloads.Sources.Files;

/// <summary>What the user has given with <c>--requests</c>, the key <c>requests</c>, and <c>--header</c>.</summary>
internal sealed partial class GivenRequests
{
    public const int MaxSteps = 2_000;

    private const string Remedy = "give --requests a complete .http file, HAR file, OpenAPI document or GraphQL schema";

    private readonly KnownValues _values;

    private GivenRequests(KnownValues values) => _values = values;

    /// <summary>Gets the headers of all requests.</summary>
    public IReadOnlyList<(string Name, string Value)> Headers { get; private init; } = [];

    /// <summary>Gets the <c>.http</c> and HAR files. No two have a step or a variable of one name.</summary>
    public List<(string Path, RequestList Requests)> Files { get; } = [];

    public List<(string Path, ApiDocument Document)> Documents { get; } = [];

    public List<(string Path, GraphTypes Types)> Schemas { get; } = [];

    /// <summary>Gets the URLs of documents, GraphQL endpoints and start pages.</summary>
    public List<string> Urls { get; } = [];

    /// <summary>Gets the full paths of all files.</summary>
    public HashSet<string> Paths { get; } = [];

    public bool IsEmpty => Headers.Count + Paths.Count + Urls.Count == 0;

    /// <summary>Gets whether a file says that nothing is generated, and nothing else asks for that.</summary>
    public bool IsComplete =>
        Files.Exists(static file => file.Requests.IsComplete) && Documents.Count + Schemas.Count + Urls.Count == 0;

    /// <summary>Gets the requests of all files.</summary>
    public RequestList Requests => new([.. Files.SelectMany(static file => file.Requests.Steps)])
    {
        Variables = [.. Files.SelectMany(static file => file.Requests.Variables)],
        Skipped = [.. Files.SelectMany(static file => file.Requests.Skipped)],
    };

    /// <summary>Reads them, and tells the mask of their secrets.</summary>
    /// <param name="sources">The files and URLs, in order.</param>
    /// <param name="headers">The lines of the headers.</param>
    /// <param name="values">Takes the secrets; null for the <see cref="Mask"/>.</param>
    /// <exception cref="BadInputException">A source or a header is invalid.</exception>
    public static GivenRequests Read(
        IEnumerable<string> sources, IEnumerable<string> headers, KnownValues? values = null)
    {
        var given = new GivenRequests(values ?? Mask.Values) { Headers = [.. headers.Select(ReadHeader)] };
        var ofOption = new Step("", "", "") { Headers = given.Headers, Place = "--header" };
        new RequestSecrets(given._values, RequestOrigin.Private, file: null).Add([ofOption]);
        foreach (var source in sources) given.Add(source);
        return given;
    }

    /// <summary>Takes the requests of a file in place of all sources, and keeps the headers.</summary>
    public GivenRequests Replace(string path, RequestList requests)
    {
        var replaced = new GivenRequests(_values) { Headers = Headers };
        replaced.Files.Add((path, requests));
        return replaced;
    }

    public static bool IsUrl(string source) => source.Contains("://", StringComparison.Ordinal);

    /// <summary>Parses a file that may be an OpenAPI document, with the files to which it refers.</summary>
    public static ApiDocument? DocumentIn(string text, string path) =>
        ApiDocument.Parse(text, new RequestFolder(path, new KnownValues()).Read);

    private static (string, string) ReadHeader(string text, int index) => Header.Match(text) is { Success: true } header
        ? (header.Groups[1].Value, header.Groups[2].Value.Trim())
        : throw new BadInputException($"--header number {index + 1} is invalid: write one line such as 'Name: value'");

    private static string FirstOf(IReadOnlyList<string> reasons) => reasons.Count > 0 ? $" ({reasons[0]})" : "";

    private static GraphTypes? SchemaIn(string text, string path)
    {
        if (!ProjectFiles.IsSchema(path)) return Json.IsMatch(text) ? GraphTypes.OfIntrospection(text) : null;
        var types = new GraphTypes();
        try
        {
            types.Read(text);
        }
        catch (FormatException error)
        {
            throw new BadInputException($"{path}: {error.Message}, so correct it");
        }

        return types.HasOperations
            ? types
            : throw new BadInputException($"{path} has no type Query or Mutation: give --requests the whole schema");
    }

    private void Add(string source)
    {
        if (!IsUrl(source))
        {
            if (source is "" || Paths.Add(Path.GetFullPath(source)))
                InputFile.ReadRecorded(source, text => AddFile(text, source));
            return;
        }

        if (HttpRequest.UrlOf(source) is null)
        {
            throw new BadInputException(
                $"--requests cannot be {Printable.Line(source)}: give a file, or a URL with http:// or https://");
        }

        if (!Urls.Contains(source)) Urls.Add(source);
    }

    private GivenRequests AddFile(string text, string path)
    {
        var recorded = HarFile.Parse(text, path);
        if (recorded is not null) AddRequests(recorded, path, RequestOrigin.Browser);
        else if (DocumentIn(text, path) is { } document) AddDocument(document, path);
        else if (SchemaIn(text, path) is { } types) Schemas.Add((path, types));
        else if (!Json.IsMatch(text))
            AddRequests(HttpFile.Parse(text, new RequestFolder(path, _values)), path, RequestOrigin.Project);
        else
        {
            JsonFile.Parse(text, path, remedy: "correct it");
            throw new BadInputException($"{path} is JSON without `log` or `openapi`: {Remedy}");
        }

        return this;
    }

    private void AddDocument(ApiDocument document, string path)
    {
        if (document.Operations.Count == 0)
        {
            throw new BadInputException(
                $"{path} has no operation that can be read{FirstOf(document.Skipped)}: correct the document");
        }

        Documents.Add((path, document));
    }

    private void AddRequests(RequestList requests, string path, RequestOrigin origin)
    {
        if (requests.Steps.Count == 0)
            throw new BadInputException($"{path} has no request that can be sent{FirstOf(requests.Skipped)}: {Remedy}");
        if (requests.Steps.Count > MaxSteps)
        {
            throw new BadInputException(
                $"{path} has more than {Figures.Count(MaxSteps)} requests: remove those that repeat others");
        }

        new RequestSecrets(_values, origin, path).Add(requests.Steps);
        Files.Add((path, requests.WithoutNamesOf(Requests, FormattableString.Invariant($"_file{Files.Count + 1}"))));
    }

    [GeneratedRegex(@"^([A-Za-z0-9_.-]+):([^\r\n]*)\z")]
    private static partial Regex Header { get; }

    /// <summary>An <c>.http</c> file can begin with an expression in two braces.</summary>
    [GeneratedRegex(@"^\s*(\[|\{(?!\{))")]
    private static partial Regex Json { get; }
}
