using System.CommandLine;
using System.Text.Json;
using Faultline.App.Screens;
using Faultline.Workbench.Files;

namespace Faultline.App.Commands;

/// <summary>Exactly one JSON object on standard output.</summary>
public static class JsonOutput
{
    /// <summary>The option that asks for it, alike in every command.</summary>
    public static Option<bool> Option() =>
        new("--json") { Description = "Print one JSON object on standard output and nothing else" };

    /// <summary>Prints a value as one JSON object.</summary>
    public static void Write<T>(T value) => Terminal.Data(Serialize(value));

    internal static string Serialize<T>(T value) => JsonSerializer.Serialize(value, typeof(T), FileJson.Readable);
}
