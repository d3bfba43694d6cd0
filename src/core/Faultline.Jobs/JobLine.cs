using System.Text.Json;
using System.Text.Json.Serialization;

namespace Faultline.Jobs;

/// <summary>A message between a program and the farm's tool. Each kind of message sets a few of the properties.</summary>
public sealed record JobLine
{
    /// <summary>The prefix of messages among other output of a program.</summary>
    private const string Prefix = "\u0001job ";

    /// <summary>To the link: the job to perform.</summary>
    public Job? Job { get; init; }

    /// <summary>To the link: whether to stop the campaign.</summary>
    public bool Stop { get; init; }

    /// <summary>From the link: the results so far.</summary>
    public Tally? Tally { get; init; }

    /// <summary>From the link: the reports of the next runs, in order.</summary>
    public IReadOnlyList<byte[]>? Reports { get; init; }

    /// <summary>From the link: the answer to an empty message.</summary>
    public FarmStatus? Status { get; init; }

    /// <summary>From the link: a sentence for the user, after which the campaign continues.</summary>
    public string? Note { get; init; }

    /// <summary>To a <see cref="JobHost"/>: the <see cref="Job.Order"/>.</summary>
    public string? Order { get; init; }

    /// <summary>To a <see cref="JobHost"/>, with the order: the number of runs to perform at once.</summary>
    public int Threads { get; init; }

    /// <summary>To a <see cref="JobHost"/>: more runs to perform.</summary>
    public IReadOnlyList<int>? Runs { get; init; }

    /// <summary>To a <see cref="JobHost"/>: more lessons. From the link: the latest lessons, at the end of a search.</summary>
    public IReadOnlyList<Lesson>? Lessons { get; init; }

    /// <summary>From a <see cref="JobHost"/> that is ready: its <see cref="Job.Build"/>.</summary>
    public string? Build { get; init; }

    /// <summary>From a <see cref="JobHost"/>: the result of a run.</summary>
    public RunResult? Result { get; init; }

    /// <summary>The reason why the sender cannot continue.</summary>
    public string? Error { get; init; }

    /// <summary>Finds the message in a line.</summary>
    /// <param name="line">The line.</param>
    /// <returns>The message; null if the line is other output.</returns>
    public static JobLine? Parse(string line) => line.IndexOf(Prefix, StringComparison.Ordinal) is var at and >= 0
        ? JsonSerializer.Deserialize(line.AsSpan(at + Prefix.Length), JobJson.Default.JobLine)
        : null;

    /// <summary>Writes the message as a line. Several threads may use the same writer.</summary>
    /// <param name="output">The writer.</param>
    public void WriteTo(TextWriter output)
    {
        var line = Prefix + JsonSerializer.Serialize(this, JobJson.Default.JobLine);
        lock (output)
        {
            output.WriteLine(line);
            output.Flush();
        }
    }
}

[JsonSerializable(typeof(JobLine))]
[JsonSourceGenerationOptions(
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault, GenerationMode = JsonSourceGenerationMode.Metadata)]
internal sealed partial class JobJson : JsonSerializerContext;
