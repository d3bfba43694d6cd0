using System.Reflection;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Faultline.Programs.Sandboxes;
using Faultline.Workbench.Masking;

namespace Faultline.Workbench.Experiments;

/// <summary>The findings of a test in SARIF 2.1.0, from which CI systems annotate a pull request.</summary>
/// <param name="report">The result.</param>
internal sealed class SarifFile(TestReport report)
{
    private const string Schema =
        "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json";

    private static readonly Rule Race = new("race", "Requests that overlap leave wrong data");
    private static readonly Rule Fault = new("wrong-data", "A fault leaves wrong data");
    private static readonly Rule Recovery = new("no-recovery", "A service fails after a fault or a deployment");

    private readonly string _project = FileView.WithoutLinks(report.Folder);

    /// <summary>Gets the top of the Git checkout, from which paths are given; else the project's directory.</summary>
    private string Root => field ??= RootOf(_project) ?? _project;

    public string Write()
    {
        var version = typeof(SarifFile).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>();
        var results = report.Findings.Select(finding => ResultOf(finding, isNew: true))
            .Concat(report.Baseline?.Known.Select(finding => ResultOf(finding, isNew: false)) ?? []);
        var run = new JsonObject
        {
            ["tool"] = new JsonObject
            {
                ["driver"] = new JsonObject
                {
                    ["name"] = "Faultline",
                    ["version"] = version?.InformationalVersion.Split('+')[0] ?? "0",
                    ["rules"] = new JsonArray(Describe(Race), Describe(Fault), Describe(Recovery)),
                },
            },
            ["results"] = new JsonArray([.. results]),
        };
        var log = new JsonObject { ["$schema"] = Schema, ["version"] = "2.1.0", ["runs"] = new JsonArray(run) };
        var options = new JsonSerializerOptions
        {
            WriteIndented = true,
            Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        };
        return Mask.Json(log.ToJsonString(options)) + "\n";
    }

    private static string? RootOf(string? folder) =>
        folder is null || Path.Exists(Path.Combine(folder, ".git")) ? folder : RootOf(Path.GetDirectoryName(folder));

    private static JsonObject Describe(Rule rule) =>
        new() { ["id"] = rule.Id, ["shortDescription"] = Message(rule.Description) };

    /// <summary>Braces enclose a placeholder, and brackets a link. Secrets are masked before they change.</summary>
    private static JsonObject Message(string text) => new()
    {
        ["text"] = Printable.Lines(Mask.Text(text)).Replace("{", "{{", StringComparison.Ordinal)
            .Replace("}", "}}", StringComparison.Ordinal).Replace("](", "] (", StringComparison.Ordinal),
    };

    private static Rule RuleOf(TestFinding finding)
    {
        if (finding.Victim.Harm != HarmKind.WrongData) return Recovery;
        return finding.IsRace ? Race : Fault;
    }

    private JsonObject ResultOf(TestFinding finding, bool isNew)
    {
        // The write is where most fixes go. Without a line in the checkout, the project's file stands for it.
        var lines = finding.Lines.Where(line => line.At.InProject && UriOf(line.At.File) is not null)
            .OrderBy(static line => line.Role != LineRole.Write).ToList();
        var place = lines is [var first, ..] ? first.At : new SourceLine(Path.GetFileName(report.FirstFile), 1, "");
        var facts = finding.LineFacts.Concat(finding.Facts).Select(static fact => $"\n{fact.Label}: {fact.Text}");
        var result = new JsonObject
        {
            ["ruleId"] = RuleOf(finding).Id,
            ["level"] = isNew ? "error" : "note",
            ["message"] = Message(
                $"{char.ToUpperInvariant(finding.Sentence[0])}{finding.Sentence[1..]}.{string.Concat(facts)}"
                + $"\nseen in: {finding.Experiments[0]}"),
            ["locations"] = new JsonArray(LocationOf(place)),
            ["relatedLocations"] = new JsonArray([.. lines.Skip(1).Select(RelatedLocationOf)]),
            ["partialFingerprints"] = new JsonObject { ["faultline/v1"] = finding.Id },
        };
        if (report.Baseline is not null) result["baselineState"] = isNew ? "new" : "unchanged";
        return result;
    }

    private JsonObject RelatedLocationOf(FindingLine line)
    {
        var location = LocationOf(line.At);
        location["message"] = Message($"{line.Label}: {line.Call}");
        return location;
    }

    private JsonObject LocationOf(SourceLine line) => new()
    {
        ["physicalLocation"] = new JsonObject
        {
            ["artifactLocation"] = new JsonObject { ["uri"] = UriOf(line.File), ["uriBaseId"] = "%SRCROOT%" },
            ["region"] = new JsonObject { ["startLine"] = line.Line },
        },
    };

    /// <summary>Gets the URI of a file of the project; null if it is outside the checkout.</summary>
    private string? UriOf(string file)
    {
        var path = Path.GetFullPath(file, _project);
        return SandboxFiles.IsIn(path, Root)
            ? string.Join('/', Path.GetRelativePath(Root, path).Split('/').Select(Uri.EscapeDataString))
            : null;
    }

    private sealed record Rule(string Id, string Description);
}
