using System.Text.Json;
using Faultline.Workbench.Files;
using Faultline.Workbench.Workloads;
using Faultline.Workbench.Workloads.Sources.Files;

namespace Faultline.Workbench.Experiments.Baselines;

/// <summary>Reads the JSON of an earlier test. It needs only fields that all releases have written.</summary>
/// <param name="path">The file.</param>
internal sealed class BaselineFile(string path)
{
    private BadInputException Invalid => new($"{path} is no result of `faultline test`: {EarlierTest.Remedy}");

    /// <exception cref="BadInputException">There is no such file, or it is no result of a test.</exception>
    public EarlierTest Read() => Path.Exists(path)
        ? InputFile.ReadRecorded(path, Parse)
        : throw new BadInputException($"there is no baseline {path}: {EarlierTest.Remedy}");

    /// <inheritdoc cref="Read"/>
    public EarlierTest Parse(string text)
    {
        var root = JsonFile.Parse(text, path, EarlierTest.Remedy);
        if (Field(root, "findings") is null || Field(root, "experiments") is null) throw Invalid;
        var findings = ListOf(root, "findings");
        if (Field(root, "baseline") is { } own)
            findings = [.. findings, .. ListOf(own, "known"), .. ListOf(own, "notTested")];

        var calls = new Dictionary<string, HashSet<string>>();
        var writes = new HashSet<string>();
        foreach (var operation in ListOf(root, "operations").Where(operation => Field(operation, "error") is null))
        {
            var key = Step.KeyOf(TextOf(operation, "name"));
            calls.TryAdd(key, [.. TextsOf(operation, "calls")]);
            if (Field(operation, "writes") is { ValueKind: JsonValueKind.True }) writes.Add(key);
        }

        var passed = ListOf(root, "experiments").Where(experiment => TextOf(experiment, "outcome") == "recovered");
        return new EarlierTest(path, findings.ConvertAll(FindingOf))
        {
            Services = TextsOf(root, "services"),
            Passed = passed.Select(experiment => TextOf(experiment, "name")).ToHashSet(),
            Calls = calls,
            Writes = writes,
        };
    }

    private EarlierFinding FindingOf(JsonElement finding)
    {
        var subject = Field(finding, "victim") is { } victim ? TextOf(victim, "name") : TextOf(finding, "subject");
        var (keys, experiments) = (TextsOf(finding, "keys"), TextsOf(finding, "experiments"));
        if (experiments is []) throw Invalid;
        var id = Field(finding, "id") is null ? TestFinding.IdOf(experiments[0]) : TextOf(finding, "id");
        return new EarlierFinding(id, TextOf(finding, "sentence"), subject, keys, experiments);
    }

    private JsonElement? Field(JsonElement parent, string name)
    {
        if (parent.ValueKind != JsonValueKind.Object) throw Invalid;
        return parent.TryGetProperty(name, out var value) && value.ValueKind != JsonValueKind.Null ? value : null;
    }

    private List<JsonElement> ListOf(JsonElement parent, string name) => Field(parent, name) switch
    {
        null => [],
        { ValueKind: JsonValueKind.Array } list => [.. list.EnumerateArray()],
        _ => throw Invalid,
    };

    private List<string> TextsOf(JsonElement parent, string name) =>
        ListOf(parent, name).ConvertAll(item => TextIn(item));

    private string TextOf(JsonElement parent, string name) => TextIn(Field(parent, name));

    private string TextIn(JsonElement? value) =>
        value is { ValueKind: JsonValueKind.String } text && text.GetString() is [_, ..] content
            ? content
            : throw Invalid;
}
