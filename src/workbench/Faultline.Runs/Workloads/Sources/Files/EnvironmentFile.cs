using System.Text.Json;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Files;

namespace Faultline.Workbench.Workloads.Sources.Files;

/// <summary>The variables that an editor keeps beside <c>.http</c> files, in one object for each environment.</summary>
internal sealed class EnvironmentFile
{
    /// <summary>The settings of VS Code, which have the environments of its REST Client.</summary>
    public const string Settings = ".vscode/settings.json";

    private const string Shared = "$shared";

    private readonly OrderedDictionary<string, string> _values = [];

    /// <summary>Gets the names of the files that JetBrains' editors and Visual Studio keep out of Git.</summary>
    public static IReadOnlyList<string> PrivateNames { get; } =
        ["http-client.private.env.json", "rest-client.private.env.json", "http-client.env.json.user"];

    public static IReadOnlyList<string> PublicNames { get; } =
        ["http-client.env.json", "rest-client.env.json", Settings, $"../{Settings}", $"../../{Settings}"];

    /// <summary>Gets the texts of all variables.</summary>
    public List<RequestField> Fields => [.. _values.Keys.SelectMany(FieldsOf)];

    /// <summary>Reads a file. One that is missing or empty has no variables.</summary>
    /// <exception cref="BadInputException">It is invalid.</exception>
    public static EnvironmentFile Read(string path)
    {
        var file = new EnvironmentFile();
        var text = File.Exists(path) ? InputFile.ReadText(path) : "";
        if (string.IsNullOrWhiteSpace(text)) return file;

        var root = JsonFile.Parse(text, path, remedy: "correct it");
        if (root.ValueKind != JsonValueKind.Object)
            throw new BadInputException($$"""{{path}} has no environments: write { "dev": { "NAME": "VALUE" } }""");
        var isSettings = path.EndsWith(Settings, StringComparison.Ordinal);
        var all = (isSettings ? root.Member("rest-client.environmentVariables") : root)?.Members().ToList() ?? [];
        var local = all.FindAll(static environment => EnvironmentNames.IsLocal(environment.Name));
        var chosen = local.Count > 0 ? local : all.FindAll(static environment => environment.Name != Shared);
        chosen.AddRange(all.Where(static environment => environment.Name == Shared));
        foreach (var variable in chosen.SelectMany(static environment => environment.Value.Members()))
        {
            // An environment of VS Code can refer to a shared variable, also of the same name.
            var value = variable.Value.Text().Replace("{{$shared ", "{{", StringComparison.Ordinal);
            if (value != Expressions.Of(variable.Name)) file._values.TryAdd(variable.Name, value);
        }

        return file;
    }

    /// <summary>Gets the value in a local environment, or in any if there is none such; null for none.</summary>
    public string? ValueOf(string name) => _values.GetValueOrDefault(name);

    /// <summary>Gets the texts of a variable, without its expressions.</summary>
    public List<RequestField> FieldsOf(string name) =>
        RequestField.Numbered([new(FieldKind.Variable, name, ValueOf(name) ?? "")]);
}
