using System.Text.Json.Serialization;

namespace Faultline.Workbench.Specs;

/// <summary>
/// What <c>faultline test</c> probes, besides processes, ports, health checks and a file's own clients.
/// </summary>
public sealed record ProbeChoice
{
    /// <summary>The name of the client that runs the <see cref="Command"/> on the user's machine.</summary>
    public const string CommandHost = "command";

    /// <summary>URLs that must respond with a status below 400. Default: null, none.</summary>
    public IReadOnlyList<string>? Urls { get; init; }

    /// <summary>A service of the compose file that must exit with 0. Default: null, none.</summary>
    public string? Service { get; init; }

    /// <summary>
    /// A command that must exit with 0. It runs in the <see cref="Service"/>, or else on the user's machine. Default:
    /// null, none.
    /// </summary>
    public IReadOnlyList<string>? Command { get; init; }

    /// <summary>The directory of such a command, from that of the file. Default: null, the same.</summary>
    public string? Folder { get; init; }

    /// <summary>Requests that must work again, as the text of an <c>.http</c> file. Default: null, none.</summary>
    public string? Requests { get; init; }

    /// <summary>The images with which some services start, before an upgrade. Default: null, none.</summary>
    public IReadOnlyDictionary<string, string>? UpgradeFrom { get; init; }

    /// <summary>The clients that pass only once, and so run only after the faults. Default: null, none.</summary>
    public IReadOnlyList<string>? OnlyAfter { get; init; }

    /// <summary>Whether commands do not run during the faults. Default: false.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool SparesCommands { get; init; }
}
