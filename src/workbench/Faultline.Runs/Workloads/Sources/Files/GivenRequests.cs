using System.Text.RegularExpressions;
using Faultline.Workbench.Files;
using Faultline.Workbench.Masking;
using Faultline.Workbench.Workloads.Sources.OpenApi;

namespace Faultline.Workbench.Workloads.Sources.Files;

/// <summary>What the user has given with <c>--requests</c> and <c>--header</c>.</summary>
/// <param name="Requests">The requests of an <c>.http</c> or HAR file.</param>
/// <param name="Headers">The headers of all requests.</param>
internal sealed partial record GivenRequests(RequestList Requests, IReadOnlyList<(string Name, string Value)> Headers)
{
    public const int MaxSteps = 2_000;

    private const string Remedy = "give --requests a complete .http file, HAR file or OpenAPI document";

    public string? Path { get; init; }

    /// <summary>Gets the file if it is an OpenAPI document.</summary>
    public ApiDocument? Document { get; init; }

    /// <summary>Reads them, and tells the mask of their secrets.</summary>
    /// <param name="path">The file; null for none.</param>
    /// <param name="headers">The lines of the headers.</param>
    /// <param name="values">Takes the secrets; null for the <see cref="Mask"/>.</param>
    /// <exception cref="BadInputException">The file or a header is invalid.</exception>
    public static GivenRequests Read(string? path, IEnumerable<string> headers, KnownValues? values = null)
    {
        values ??= Mask.Values;
        var given = new GivenRequests(new([]), [.. headers.Select(ReadHeader)]) { Path = path };
        var ofOption = new Step("", "", "") { Headers = given.Headers, Place = "--header" };
        new RequestSecrets(values, RequestOrigin.Private, file: null).Add([ofOption]);
        return path is null ? given : InputFile.ReadRecorded(path, text => given.With(text, path, values));
    }

    /// <summary>Takes the requests that an earlier test has written, in place of the user's own.</summary>
    /// <exception cref="BadInputException">The file is missing or invalid.</exception>
    public GivenRequests Reusing(string path, bool isComplete) =>
        this with { Path = path, Requests = Read(path, []).Requests with { IsComplete = isComplete } };

    private static (string, string) ReadHeader(string text, int index) => Header.Match(text) is { Success: true } header
        ? (header.Groups[1].Value, header.Groups[2].Value.Trim())
        : throw new BadInputException($"--header number {index + 1} is invalid: write one line such as 'Name: value'");

    private GivenRequests With(string text, string path, KnownValues values)
    {
        var recorded = HarFile.Parse(text, path);
        if (recorded is null && ApiDocument.Parse(text) is { } document)
        {
            return document.Operations.Count > 0 ? this with { Document = document } : throw new BadInputException(
                $"{path} has no operation that can be read{FirstOf(document.Skipped)}: correct the document");
        }

        if (recorded is null && Json.IsMatch(text))
        {
            JsonFile.Parse(text, path, remedy: "correct it");
            throw new BadInputException($"{path} is JSON without `log` or `openapi`: {Remedy}");
        }

        var requests = recorded ?? HttpFile.Parse(text, new RequestFolder(path, values));
        if (requests.Steps.Count == 0)
            throw new BadInputException($"{path} has no request that can be sent{FirstOf(requests.Skipped)}: {Remedy}");
        if (requests.Steps.Count > MaxSteps)
        {
            throw new BadInputException(
                $"{path} has more than {Figures.Count(MaxSteps)} requests: remove those that repeat others");
        }

        var origin = recorded is null ? RequestOrigin.Project : RequestOrigin.Browser;
        new RequestSecrets(values, origin, path).Add(requests.Steps);
        return this with { Requests = requests };

        static string FirstOf(IReadOnlyList<string> reasons) => reasons.Count > 0 ? $" ({reasons[0]})" : "";
    }

    [GeneratedRegex(@"^([A-Za-z0-9_.-]+):([^\r\n]*)\z")]
    private static partial Regex Header { get; }

    /// <summary>An <c>.http</c> file can begin with an expression in two braces.</summary>
    [GeneratedRegex(@"^\s*(\[|\{(?!\{))")]
    private static partial Regex Json { get; }
}
