using System.Globalization;
using Faultline.Ids;
using Faultline.Workbench;

namespace Faultline.App.Screens;

/// <summary>Describes an id.</summary>
internal static class IdWords
{
    /// <summary>Explains an id.</summary>
    /// <param name="text">The id: a UUID, a ULID or a number.</param>
    /// <param name="layout">The layout of numbers.</param>
    /// <returns>A line for each part.</returns>
    /// <exception cref="BadInputException">It is none of them.</exception>
    public static string Explain(string text, SnowflakeLayout layout)
    {
        (string, string)[] lines = text.Length > 0 && text.All(char.IsAsciiDigit) && text.Length != Ulid.Length ? Snowflake(text, layout)
            : Guid.TryParse(text, out var uuid) ? Uuid(uuid)
            : Parts(ParseUlid(text));
        return string.Join(Environment.NewLine, lines.Select(static line => $"{line.Item1,-9} {line.Item2}"));
    }

    private static Ulid ParseUlid(string text)
    {
        try
        {
            return Ulid.Parse(text);
        }
        catch (FormatException error)
        {
            throw new BadInputException(text.Length == Ulid.Length
                ? $"--parse: {error.Message}"
                : $"--parse: \"{text}\" is not a valid id: write a UUID, a ULID of {Ulid.Length} characters or a number");
        }
    }

    private static (string, string)[] Snowflake(string text, SnowflakeLayout layout)
    {
        if (!long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var id))
            throw new BadInputException($"--parse: {text} is too large for a snowflake id, which has 63 bits");
        var parts = layout.Parse(id);
        return
        [
            (
                "kind",
                $"snowflake: {layout.TimeBits} bits of time, {layout.WorkerBits} of the worker, {layout.SequenceBits} of the sequence"),
            ("time", Time(parts.Time)), ("worker", Number(parts.Worker)), ("sequence", Number(parts.Sequence)),
            ("random", "none"),
        ];
    }

    private static (string, string)[] Uuid(Guid id)
    {
        var hex = id.ToString("N");
        var random = id.Version switch
        {
            4 => "122 bits",
            7 => $"74 bits: {hex[13..16]} {hex[16..]}, some of which may be a counter",
            _ => null,
        };
        return
        [
            ("kind", $"UUID, version {id.Version}"),
            ("time", Ids.Uuid.TimeOf(id) is { } time ? Time(time) : "none"),
            .. random is null ? ((string, string)[])[] : [("random", random)],
        ];
    }

    private static (string, string)[] Parts(Ulid id) =>
        [("kind", "ULID"), ("time", Time(id.Time)), ("random", $"80 bits: {id.ToString()[10..]}"), ("as UUID", id.ToGuid().ToString())];

    private static string Number(int number) => number.ToString(CultureInfo.InvariantCulture);

    private static string Time(DateTimeOffset time) => time.ToString("yyyy-MM-dd HH:mm:ss.fff 'UTC'", CultureInfo.InvariantCulture);
}
