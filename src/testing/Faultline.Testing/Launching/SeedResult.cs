using System.Text.Json;
using System.Text.Json.Serialization;
using Faultline.Testing.Searches;

namespace Faultline.Testing.Launching;

/// <summary>The result of a run with one seed.</summary>
/// <param name="Seed">The seed.</param>
/// <param name="Hash">The hash of the run.</param>
/// <param name="Error">The error; null if the seed passed.</param>
internal sealed record SeedResult(ulong Seed, ulong Hash, string? Error)
{
    /// <summary>The prefix of results among the output of the tested code.</summary>
    private const string Mark = "\u0001faultline ";

    /// <summary>A hash of the numbers of work items between the events.</summary>
    public ulong Work { get; init; }

    /// <summary>The place where code outside the simulation queued work, if that was watched and found.</summary>
    public string? Outside { get; init; }

    /// <summary>The kind and place of the failure; two runs with the same kind failed in the same way.</summary>
    public string? Kind { get; init; }

    /// <summary>The failure's message without numbers, which vary between runs.</summary>
    public string? Message { get; init; }

    /// <summary>The last errors that hosts have logged before it, a line or more each.</summary>
    public IReadOnlyList<string> Errors { get; init; } = [];

    /// <summary>The faults that the test itself has injected, a line each.</summary>
    public IReadOnlyList<string> Struck { get; init; } = [];

    /// <summary>What faults did to files, a line each.</summary>
    public IReadOnlyList<string> DiskLosses { get; init; } = [];

    /// <summary>Whether the body wants the test to be skipped; the error says so in the test framework's words then.</summary>
    public bool IsSkip { get; init; }

    /// <summary>Whether it has failed in the same way as another one.</summary>
    public bool IsLike(SeedResult other) => Error is not null && Kind == other.Kind && Message == other.Message;

    /// <summary>Whether another result follows, unless the process crashes before.</summary>
    public bool IsBeginning { get; init; }

    /// <summary>Whether code still runs after the end of the run, so that no other one can follow in the same process.</summary>
    public bool IsLast { get; init; }

    /// <summary>Whether the run took nothing from its seed, so that further seeds would only repeat it.</summary>
    public bool StandsForOthers { get; init; }

    /// <summary>Whether the watchdog has ended the run, because virtual time did not pass.</summary>
    public bool IsStuck { get; init; }

    /// <summary>Whether code that asks the process for the time or for random numbers gets the machine's.</summary>
    public bool HasRealClocks { get; init; }

    /// <summary>The files of the machine that the code has written, renamed or deleted.</summary>
    public IReadOnlyCollection<string> RealFiles { get; init; } = [];

    /// <summary>Whether any fault has begun; null if none was asked for.</summary>
    public bool? HasFaults { get; init; }

    /// <summary>The kind of each fault of the plan that has struck.</summary>
    public IReadOnlyList<string> Faults { get; init; } = [];

    /// <summary>Where hosts did not run as they are configured, a line each.</summary>
    public IReadOnlyCollection<string> Notes { get; init; } = [];

    /// <summary>The virtual time that passed.</summary>
    public TimeSpan Time { get; init; }

    /// <summary>The fault plan as JSON, if it was requested; null if the world had not started.</summary>
    public string? Plan { get; init; }

    /// <summary>The names of the hosts n1, n2, ..., on which faults may fall.</summary>
    public IReadOnlyList<string> Hosts { get; init; } = [];

    /// <summary>The names of the hosts c1, c2, ... of the test's own calls.</summary>
    public IReadOnlyList<string> Clients { get; init; } = [];

    /// <summary>The number of the event that parts from an earlier run; null if none does.</summary>
    public long? DivergedAt { get; init; }

    /// <summary>A description of the first event that differs from an earlier run.</summary>
    public IReadOnlyList<string> Shown { get; init; } = [];

    /// <summary>The behavior of the run, for a search; null if there is no search.</summary>
    public SearchedRun? Searched { get; init; }

    /// <summary>The first seed of the process in which it ran; known to the parent only.</summary>
    [JsonIgnore]
    public ulong First { get; init; }

    /// <summary>The output of the tested code; known only to the parent process.</summary>
    [JsonIgnore]
    public IReadOnlyList<string> Output { get; init; } = [];

    public string ToLine() => Mark + JsonSerializer.Serialize(this, SeedResultLine.Default.SeedResult);

    /// <summary>Reads a line of a child's output.</summary>
    /// <param name="line">The line.</param>
    /// <param name="said">The output of the tested code in it.</param>
    /// <returns>The result at its end; null if there is none.</returns>
    public static SeedResult? Parse(string line, out string said)
    {
        // Code that does not end its lines leaves its words before the mark.
        var mark = line.IndexOf(Mark, StringComparison.Ordinal);
        said = mark < 0 ? line : line[..mark];
        return mark < 0 ? null : JsonSerializer.Deserialize(line.AsSpan(mark + Mark.Length), SeedResultJson.Default.SeedResult);
    }
}

[JsonSerializable(typeof(SeedResult))]
[JsonSourceGenerationOptions(DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault)]
internal sealed partial class SeedResultJson : JsonSerializerContext;

/// <summary>Only writes, for which a young process has less to prepare than for reading.</summary>
[JsonSerializable(typeof(SeedResult))]
[JsonSourceGenerationOptions(
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault, GenerationMode = JsonSourceGenerationMode.Serialization)]
internal sealed partial class SeedResultLine : JsonSerializerContext;
