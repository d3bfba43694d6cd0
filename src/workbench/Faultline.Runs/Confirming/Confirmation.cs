using System.Text.Json;
using System.Text.Json.Serialization;
using Faultline.Workbench.Files;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Confirming;

/// <summary>What a run has shown on the real kernel. It never shows that a guarantee holds.</summary>
/// <param name="TraceHash">The hash of the simulated run.</param>
/// <param name="Kernel">The system of this machine, such as <c>Linux 6.8.0</c>.</param>
/// <param name="Symptom">The failure that was looked for; null for any, because the simulated run has none.</param>
/// <param name="Tries">The tries, also those that do not count.</param>
/// <param name="StandIns">How the tries differ from the real thing, a phrase each.</param>
public sealed record Confirmation(
    string TraceHash, string Kernel, string? Symptom, IReadOnlyList<RealTry> Tries, IReadOnlyList<string> StandIns)
{
    /// <summary>The name of its file in the folder of a run.</summary>
    public const string FileName = "confirm.json";

    /// <summary>Gets the options that the tries had in place of the run's, as <c>NAME=VALUE</c>.</summary>
    public IReadOnlyList<string> Changed { get; init; } = [];

    /// <summary>
    /// Gets what the script for a maintainer has shown, or why there is none; null if none was wanted.
    /// </summary>
    public string? Script { get; init; }

    /// <summary>Gets the number of tries that have shown the symptom.</summary>
    public int Seen => Tries.Count(static one => one.Outcome == TryOutcome.Seen);

    /// <summary>Gets the number of tries in which no fault has missed.</summary>
    public int Counted => Tries.Count(static one => one.Outcome != TryOutcome.Missed);

    /// <summary>Gets the answer, such as <c>seen in 3 of 13 tries</c>.</summary>
    public string Answer => Counted == 0 ? "not seen, and no try counts"
        : $"{(Seen == 0 ? "not seen in" : $"seen in {Figures.Count(Seen)} of")} {Figures.Count(Counted)} "
            + (Counted == 1 ? "try" : "tries");

    /// <summary>Reads the file beside a <c>run.json</c>.</summary>
    /// <param name="runFile">The path of that file.</param>
    /// <param name="traceHash">The hash that it has.</param>
    /// <returns>The content; null if there is none, or if it is about another run or other options.</returns>
    /// <exception cref="BadInputException">It cannot be read.</exception>
    public static Confirmation? Beside(string runFile, string traceHash)
    {
        var path = Path.Combine(Path.GetDirectoryName(runFile) ?? "", FileName);
        try
        {
            var found = !File.Exists(path) ? null
                : InputFile.ReadRecorded(path, static text =>
                    JsonSerializer.Deserialize(text, RunJson.Default.Confirmation));
            if (found is { Kernel: null } or { Tries: null } or { StandIns: null }
                || found?.Tries.Contains(null) == true)
                throw new JsonException("a field is missing");
            return found?.TraceHash == traceHash && found.Changed is not [_, ..] ? found : null;
        }
        catch (JsonException error)
        {
            throw new BadInputException($"{path} cannot be read: {JsonWords.Of(error)}; remove it", error);
        }
    }

    /// <summary>Gets the text of its file.</summary>
    /// <returns>One JSON object.</returns>
    public string ToJson() => JsonSerializer.Serialize(this, RunJson.Readable.Confirmation);

    /// <summary>Adds it to the notes of a run.</summary>
    /// <param name="run">The simulated run.</param>
    /// <returns>The run with the notes.</returns>
    public CompletedRun AddTo(CompletedRun run)
    {
        ArgumentNullException.ThrowIfNull(run);
        var texts = StandIns.Select(static one => $"stand-in for {one}").Prepend($"{Answer} on {Kernel}");
        return run with
        {
            Report = run.Report with
            {
                Notes = [.. run.Report.Notes, .. texts.Select(static text => new RunNote(NoteKind.RealKernel, text))],
            },
        };
    }
}

/// <summary>One run on the real kernel.</summary>
/// <param name="Outcome">What it has shown.</param>
/// <param name="Detail">Its failure, or why it does not count; empty if there is nothing to say.</param>
/// <param name="Disk">What its disks have done, a sentence each.</param>
public sealed record RealTry(TryOutcome Outcome, string Detail, IReadOnlyList<string> Disk);

/// <summary>What a run on the real kernel can show.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<TryOutcome>))]
public enum TryOutcome
{
    /// <summary>The symptom of the simulated run.</summary>
    [JsonStringEnumMemberName("seen")]
    Seen,

    /// <summary>No failure.</summary>
    [JsonStringEnumMemberName("not seen")]
    NotSeen,

    /// <summary>A failure with another symptom.</summary>
    [JsonStringEnumMemberName("other failure")]
    Other,

    /// <summary>Nothing, because a fault has missed or the order of events was lost.</summary>
    [JsonStringEnumMemberName("missed")]
    Missed,
}
