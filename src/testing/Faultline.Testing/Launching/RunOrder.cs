using System.Text.Json;
using System.Text.Json.Serialization;

namespace Faultline.Testing.Launching;

/// <summary>A request to a child process, as one line of its standard input.</summary>
/// <param name="First">The first seed.</param>
/// <param name="Last">The last seed; none runs after the first that fails.</param>
internal sealed record RunOrder(ulong First, ulong Last)
{
    /// <summary>The fault plan as JSON, in place of those that the seeds draw.</summary>
    public string? Plan { get; init; }

    /// <summary>The file for the fingerprints of the run.</summary>
    public string? Keep { get; init; }

    /// <summary>The file with the fingerprints of an earlier run, to be compared with.</summary>
    public string? Expected { get; init; }

    /// <summary>Whether every event is printed.</summary>
    public bool Trace { get; init; }

    /// <summary>The file for the last events before the end.</summary>
    public string? Log { get; init; }

    /// <summary>The file for the data of the run's report.</summary>
    public string? Recording { get; init; }

    /// <summary>Whether to report the plan when a run begins, in case the process does not live until its end.</summary>
    public bool TellsPlan { get; init; }

    /// <summary>The file for the last log lines of hosts.</summary>
    public string? HostLog { get; init; }

    /// <summary>Whether to watch for work that code outside the simulation puts into the pool.</summary>
    public bool WatchesWork { get; init; }

    /// <summary>Whether a seed that the run does not use stands for the remaining ones.</summary>
    public bool SkipsEqualSeeds { get; init; }

    /// <summary>Whether a search learns from the run.</summary>
    public bool Searches { get; init; }

    /// <summary>Whether the child waits for a debugger first.</summary>
    public bool Wait { get; init; }

    /// <summary>Whether no seed follows the one with this result.</summary>
    public bool EndsWith(SeedResult result) => result.Error is not null || result.Seed == Last || result.StandsForOthers;

    public string ToLine() => JsonSerializer.Serialize(this, RunOrderJson.Default.RunOrder);

    /// <summary>Reads it property by property, since a young process would take a while to prepare a deserializer.</summary>
    public static RunOrder Parse(string line)
    {
        using var document = JsonDocument.Parse(line);
        var order = document.RootElement;
        ulong Number(string name) => order.TryGetProperty(name, out var value) ? value.GetUInt64() : 0;
        string? Text(string name) => order.TryGetProperty(name, out var value) ? value.GetString() : null;
        bool Flag(string name) => order.TryGetProperty(name, out var value) && value.GetBoolean();
        return new RunOrder(Number(nameof(First)), Number(nameof(Last)))
        {
            Plan = Text(nameof(Plan)),
            Keep = Text(nameof(Keep)),
            Expected = Text(nameof(Expected)),
            Trace = Flag(nameof(Trace)),
            Log = Text(nameof(Log)),
            Recording = Text(nameof(Recording)),
            TellsPlan = Flag(nameof(TellsPlan)),
            HostLog = Text(nameof(HostLog)),
            WatchesWork = Flag(nameof(WatchesWork)),
            SkipsEqualSeeds = Flag(nameof(SkipsEqualSeeds)),
            Searches = Flag(nameof(Searches)),
            Wait = Flag(nameof(Wait)),
        };
    }
}

[JsonSerializable(typeof(RunOrder))]
[JsonSourceGenerationOptions(
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault, GenerationMode = JsonSourceGenerationMode.Serialization)]
internal sealed partial class RunOrderJson : JsonSerializerContext;
