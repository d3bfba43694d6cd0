using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Faultline.Model.Operations;

namespace Faultline.Model.Histories;

/// <summary>Histories as JSON Lines: one invocation or completion a line, in order, readable as a stream.</summary>
/// <remarks>
/// <code>
/// {"index":0,"time":0.5,"process":0,"type":"invoke","op":{"f":"put","key":"k1","value":"1"}}
/// {"index":1,"time":0.7,"process":0,"type":"ok","result":{"f":"kv","applied":true}}
/// </code>
/// Times are seconds since the start. <c>type</c> is <c>invoke</c>, <c>ok</c>, <c>fail</c> or <c>info</c> (unknown).
/// The lines of a client may lack <c>index</c> and <c>time</c>. If <c>process</c> is a name or missing, it may go on
/// after <c>info</c>.
/// </remarks>
public static class HistoryJson
{
    /// <summary>Writes a history.</summary>
    /// <param name="history">The history.</param>
    /// <param name="output">The writer.</param>
    public static void Write(History history, TextWriter output)
    {
        foreach (var part in HistoryLines.Of(history)) output.Write(Encoding.UTF8.GetString(part.Span));
    }

    /// <summary>Writes a history as UTF-8.</summary>
    /// <param name="history">The history.</param>
    /// <param name="output">The stream. It is not closed.</param>
    public static void Write(History history, Stream output)
    {
        foreach (var part in HistoryLines.Of(history)) output.Write(part.Span);
    }

    /// <summary>Writes a range of the lines of a history as UTF-8.</summary>
    /// <param name="history">The history. Operations may complete meanwhile, after the range.</param>
    /// <param name="output">The stream. It is not closed.</param>
    /// <param name="from">The lowest index of a line.</param>
    /// <param name="until">The index before which the lines end.</param>
    public static void Write(History history, Stream output, long from, long until)
    {
        foreach (var part in HistoryLines.Of(history, from, until)) output.Write(part.Span);
    }

    /// <summary>Reads a history.</summary>
    /// <param name="input">The reader.</param>
    /// <returns>The history.</returns>
    /// <exception cref="HistoryFormatException">A line is invalid; the message names it.</exception>
    public static History Read(TextReader input) => Read(new TextScanner(input));

    /// <summary>Reads a history line by line; repeated texts, operations and results share memory.</summary>
    public static History Read(TextScanner input)
    {
        var assembler = new HistoryAssembler();
        var lines = (JsonTypeInfo<HistoryLine>)OperationTypes.Extend(ReadingOptions()).GetTypeInfo(typeof(HistoryLine));
        var operations = new Recent<Operation>();
        var results = new Recent<OperationResult>();
        var (last, restarts) = (new HistoryMoment(-1, TimeSpan.Zero), new Dictionary<string, int>());
        for (var number = 1; input.TryReadLine(out var text); number++)
        {
            if (text.IsWhiteSpace()) continue;
            var line = Parse(text, number, lines);
            if (line is { Index: not null, Process: null })
                throw new HistoryFormatException(number, "it needs 'process'");
            var time = line.Time is { } written ? FromSeconds(written, number) : last.Time;
            var moment = last = assembler.Pass(number, line.Index ?? last.Index + 1, time);
            var process = line.Process?.Number ?? NumberOf(line.Process?.Name ?? "client", isOver: line.Type == "info");
            if (line.Type == "invoke")
            {
                if (line.Op is null) throw new HistoryFormatException(number, "an invocation needs \"op\"");
                TimeSpan? scheduled = line.Scheduled is { } seconds ? FromSeconds(seconds, number) : null;
                assembler.Invoke(number, process, moment, operations.Get(line.Op), scheduled);
                continue;
            }

            var outcome = OutcomeOf(line.Type, number);
            if (line is { Type: "info", Reason: HistoryAssembler.Untold } && assembler.OpenOf(process) is not null)
                assembler.CompleteUntold(process, moment);
            else
                assembler.Complete(
                    number, process, moment, outcome, line.Result is { } own ? results.Get(own) : null, line.Reason);
            if (outcome == OperationOutcome.Ok && line.Result is null)
                throw new HistoryFormatException(number, "a completion of type ok needs \"result\"");
        }

        return assembler.Build();

        int NumberOf(string name, bool isOver)
        {
            var count = restarts.GetValueOrDefault(name);
            if (isOver) restarts[name] = count + 1;
            return assembler.NumberOf(count == 0 ? name : $"{name} ({count + 1})");
        }
    }

    private static HistoryLine Parse(ReadOnlySpan<char> text, int number, JsonTypeInfo<HistoryLine> lines)
    {
        if (text.TrimStart() is ['[', ..])
        {
            throw new HistoryFormatException(
                number, "it begins a JSON array: write one object a line, without commas between them, as `jq -c '.[]'` does");
        }

        if (text.TrimStart() is ['{', ..] && text.TrimEnd() is not [.., '}'])
            throw new HistoryFormatException(number, "the object does not end in this line: write one object a line, as `jq -c .` does");

        try
        {
            return JsonSerializer.Deserialize(text, lines) ?? throw new HistoryFormatException(number, "it is null");
        }
        catch (Exception error) when (error is JsonException or NotSupportedException)
        {
            throw new HistoryFormatException(number, JsonWords.Of(error, "f"), error);
        }
    }

    /// <summary>The options for reading, which reject null where an operation or result needs a text or a list.</summary>
    private static JsonSerializerOptions ReadingOptions() => new(HistoryJsonContext.Default.Options)
    {
        Converters = { new SharingConverter() },
        RespectNullableAnnotations = true,
        TypeInfoResolver = HistoryJsonContext.Default.WithAddedModifier(RefuseNull),
    };

    private static void RefuseNull(JsonTypeInfo info)
    {
        // Structs are read without their constructor.
        foreach (var property in info.Properties.Where(static one => !one.PropertyType.IsValueType && !one.IsSetNullable))
            if (property.AssociatedParameter is { HasDefaultValue: false } || info.Type.IsValueType)
                property.IsRequired = true;

        // The serializer does not look into lists.
        JsonPropertyInfo[] lists = [.. info.Properties.Where(static one => one.PropertyType.IsAssignableTo(typeof(IEnumerable<object>)))];
        if (lists.Length == 0) return;
        info.OnDeserialized = value =>
        {
            foreach (var list in lists)
                if (list.Get!(value) is IEnumerable<object?> many && many.Contains(null))
                    throw new JsonException($"{list.Name} cannot contain null");
        };
    }

    private static OperationOutcome OutcomeOf(string type, int number) => type switch
    {
        "ok" => OperationOutcome.Ok,
        "fail" => OperationOutcome.Fail,
        "info" => OperationOutcome.Info,
        _ => throw new HistoryFormatException(number, $"type \"{type}\" is not invoke, ok, fail or info"),
    };

    private static TimeSpan FromSeconds(decimal seconds, int number)
    {
        if (seconds is < 0 or > 900_000_000_000m)
            throw new HistoryFormatException(number, $"time {seconds} is not between 0 and 900,000,000,000 seconds");
        return new TimeSpan((long)(seconds * TimeSpan.TicksPerSecond));
    }
}

/// <summary>Reads texts that repeat as the same string.</summary>
internal sealed class SharingConverter : JsonConverter<string>
{
    private const int MaxSharedLength = 256;

    private readonly RecentStrings _strings = new();

    public override string? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        var length = reader.HasValueSequence ? reader.ValueSequence.Length : reader.ValueSpan.Length;
        if (reader.TokenType != JsonTokenType.String || length > MaxSharedLength) return reader.GetString();
        Span<char> text = stackalloc char[MaxSharedLength];
        return _strings.Get(text[..reader.CopyString(text)]);
    }

    public override void Write(Utf8JsonWriter writer, string value, JsonSerializerOptions options) => writer.WriteStringValue(value);
}

/// <summary>Reads whole numbers, which some programs write as <c>3.0</c>.</summary>
internal sealed class WholeNumberConverter : JsonConverter<long>
{
    public override long Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        reader.TokenType != JsonTokenType.Number ? throw new JsonException(JsonWords.Converted + typeof(long))
        : reader.TryGetInt64(out var whole) ? whole
        : reader.TryGetDecimal(out var number) && number == decimal.Truncate(number) && number is >= long.MinValue and <= long.MaxValue
            ? (long)number
            : throw new JsonException($"{number} is not a whole number");

    public override void Write(Utf8JsonWriter writer, long value, JsonSerializerOptions options) => writer.WriteNumberValue(value);
}

/// <summary>Reads the number of a process in the same way, or its name.</summary>
internal sealed class ProcessConverter : JsonConverter<LineProcess>
{
    private static readonly WholeNumberConverter Whole = new();

    public override LineProcess Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        reader.TokenType == JsonTokenType.String ? new(null, reader.GetString())
        : Whole.Read(ref reader, typeToConvert, options) is >= int.MinValue and <= int.MaxValue and var number
            ? new((int)number, null)
            : throw new JsonException("the number of a process is too large");

    public override void Write(Utf8JsonWriter writer, LineProcess value, JsonSerializerOptions options) =>
        throw new NotSupportedException($"{nameof(HistoryLines)} writes histories");
}

[JsonConverter(typeof(ProcessConverter))]
internal readonly record struct LineProcess(int? Number, string? Name);

internal sealed record HistoryLine
{
    [JsonConverter(typeof(WholeNumberConverter))]
    public long? Index { get; init; }

    public decimal? Time { get; init; }

    public LineProcess? Process { get; init; }

    public required string Type { get; init; }

    public decimal? Scheduled { get; init; }

    public Operation? Op { get; init; }

    public OperationResult? Result { get; init; }

    public string? Reason { get; init; }
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    AllowOutOfOrderMetadataProperties = true,
    GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(HistoryLine))]
internal sealed partial class HistoryJsonContext : JsonSerializerContext;
