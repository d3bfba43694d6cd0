using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Faultline.Web.Labs;

/// <summary>Puts styles and scripts into a page that has no server.</summary>
internal static partial class InlineAssets
{
    [GeneratedRegex("""(?<= from ")\./(?<name>[\w-]+\.js)(?=";)""")]
    private static partial Regex Import { get; }

    public static string Read(string name)
    {
        using var reader = new StreamReader(typeof(InlineAssets).Assembly.GetManifestResourceStream(name)!);
        return reader.ReadToEnd();
    }

    /// <summary>Gets the elements that run a module, with all modules that it imports.</summary>
    public static string Script(string name)
    {
        var imports = new JsonObject();
        Add(name, imports);
        var map = new JsonObject { ["imports"] = imports }.ToJsonString();
        return $"""<script type="importmap">{map}</script><script type="module">import "{name}";</script>""";
    }

    private static void Add(string name, JsonObject imports)
    {
        if (imports.ContainsKey(name)) return;
        var code = Read(name);
        imports[name] = $"data:text/javascript,{Uri.EscapeDataString(Import.Replace(code, "${name}"))}";
        foreach (Match import in Import.Matches(code)) Add(import.Groups["name"].Value, imports);
    }
}
