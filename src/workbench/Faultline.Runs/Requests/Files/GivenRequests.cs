using System.Text.RegularExpressions;
using Faultline.Programs;
using Faultline.Workbench.Files;
using Faultline.Workbench.Masking;
using Faultline.Workbench.Readers;
using Faultline.Workbench.Requests.Apis;
using Faultline.Workbench.Requests.Recording;

namespace Faultline.Workbench.Requests.Files;

/// <summary>What the user has given with <c>--requests</c> and <c>--header</c>.</summary>
/// <param name="Requests">The requests of an <c>.http</c> or HAR file.</param>
/// <param name="Headers">The headers of all requests.</param>
internal sealed partial record GivenRequests(RequestList Requests, IReadOnlyList<(string Name, string Value)> Headers)
{
    public const int MaxSteps = 2_000;

    public string? Path { get; init; }

    /// <summary>Gets the file if it is an OpenAPI document.</summary>
    public ApiDocument? Document { get; init; }

    /// <exception cref="BadInputException">The file or a header is invalid.</exception>
    public static GivenRequests Read(string? path, IEnumerable<string> headers)
    {
        var given = new GivenRequests(new([]), [.. headers.Select(ReadHeader)]) { Path = path };
        RequestSecrets.Add(new Step("", "", "") { Headers = given.Headers });
        return path is null ? given : InputFile.ReadRecorded(path, text => given.With(text, path));
    }

    private static (string, string) ReadHeader(string text, int index) => Header.Match(text) is { Success: true } header
        ? (header.Groups[1].Value, header.Groups[2].Value.Trim())
        : throw new BadInputException($"--header number {index + 1} is invalid: write one line such as 'Name: value'");

    private GivenRequests With(string text, string path)
    {
        var recorded = HarFile.Parse(text);
        if (recorded is null && ApiDocument.Parse(text) is { } document)
        {
            return document.Operations.Count > 0 ? this with { Document = document } : throw new BadInputException(
                $"{path} has no operation that can be read{FirstOf(document.Skipped)}: correct the document");
        }

        var requests = recorded is null ? HttpFile.Parse(text, new Folder(path)) : new Recorder("har").Read(recorded);
        if (requests.Steps.Count == 0)
        {
            throw new BadInputException($"{path} has no request that can be sent{FirstOf(requests.Skipped)}: "
                + "give --requests a complete .http file, HAR file or OpenAPI document");
        }

        return requests.Steps.Count <= MaxSteps ? this with { Requests = requests } : throw new BadInputException(
            $"{path} has more than {Figures.Count(MaxSteps)} requests: remove those that repeat others");

        static string FirstOf(IReadOnlyList<string> reasons) => reasons.Count > 0 ? $" ({reasons[0]})" : "";
    }

    [GeneratedRegex(@"^([A-Za-z0-9_.-]+):([^\r\n]*)\z")]
    private static partial Regex Header { get; }

    private sealed class Folder(string file) : IRequestFolder
    {
        private readonly string _folder = System.IO.Path.GetDirectoryName(System.IO.Path.GetFullPath(file))!;

        public string? ValueOf(string expression)
        {
            if (expression.Split([' ', '.'], 2) is not ["$processEnv" or "$dotenv" or "$env", var name])
                return InEnvironment("http-client.private.env.json") ?? InEnvironment("http-client.env.json");

            var shell = ProgramOptions.ShellVariables;
            var value = shell.GetValueOrDefault(name)
                ?? ClusterSecrets.AddEnvFile(_folder, shell).FindLast(entry => entry.Name == name)?.Value
                ?? Mask.Values.ValueOf(name);
            if (value is not null) Mask.Values.AddSetting(name, value);
            return value;

            string? InEnvironment(string path) => JsonText.Parse(Read(path) ?? "")?.Members()
                .Select(environment => environment.Value.Member(expression)?.Text()).OfType<string>().FirstOrDefault();
        }

        public string? Read(string path)
        {
            try
            {
                path = System.IO.Path.Combine(_folder, path);
                return File.Exists(path) ? InputFile.ReadText(path) : null;
            }
            catch (BadInputException)
            {
                return null;
            }
        }
    }
}
