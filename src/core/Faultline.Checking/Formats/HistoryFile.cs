namespace Faultline.Checking.Formats;

/// <summary>A history that was read from a file.</summary>
/// <param name="History">The history.</param>
/// <param name="Format">The name of the file's format.</param>
/// <param name="HasTimes">Whether the file has times. If not, each line or form counts as one second.</param>
/// <param name="Model">The data model that the file names; null if it must be detected from the operations.</param>
public sealed record HistoryFile(History History, string Format, bool HasTimes, string? Model)
{
    /// <summary>Whether the initial values of registers are unknown. A read that returns nothing then proves nothing.</summary>
    public bool IsStartUnknown { get; init; }

    /// <summary>The moment from which the times of the history count; null if the file has no dates.</summary>
    public DateTimeOffset? Start { get; init; }

    /// <summary>Writes a value, such as <c>1.0</c> or <c>(1 2)</c>, in the form that equal values in this file have.</summary>
    /// <param name="value">The value as users write it.</param>
    /// <returns>The value as operations of the history have it.</returns>
    public string ValueOf(string value)
    {
        ArgumentNullException.ThrowIfNull(value);
        if (Format == "faultline") return value;
        try
        {
            var reader = new FormReader(new TextScanner(new StringReader(value)), isJson: Format is "elle-json" or "dbcop");
            var form = reader.Read();
            return reader.SkipBlanks() ? value : form.Untagged.ToString();
        }
        catch (HistoryFormatException)
        {
            return value;
        }
    }

    /// <summary>Reads a history as a stream.</summary>
    /// <remarks>Repeated values are stored once, so memory use stays below the size of most files.</remarks>
    /// <param name="input">The reader.</param>
    /// <param name="format">The name of the format; null to detect it.</param>
    /// <param name="model">The data model, for formats with ambiguous reads; null to detect it.</param>
    /// <param name="progress">Called regularly with the number of characters read.</param>
    /// <param name="cancellation">Cancels reading.</param>
    /// <returns>The history.</returns>
    /// <exception cref="HistoryFormatException">The file is invalid; the message names the line and the solution.</exception>
    /// <exception cref="ArgumentException">The format is unknown.</exception>
    public static HistoryFile Read(
        TextReader input, string? format = null, string? model = null, Action<long>? progress = null,
        CancellationToken cancellation = default)
    {
        var scanner = new TextScanner(input, progress, cancellation);
        var head = scanner.Head;
        if (head.IsWhiteSpace()) throw new HistoryFormatException("the file is empty: a history needs at least one operation");
        var found = format is null
            ? HistoryFormat.From(head)
            : HistoryFormat.All.FirstOrDefault(known => known.Name == format)
                ?? throw new ArgumentException($"unknown format {format}", nameof(format));
        if (found is null)
        {
            var text = head.TrimStart();
            var end = text.IndexOf('\n');
            throw new HistoryFormatException($"unknown format: the file begins with {Quote.Of(end < 0 ? text : text[..end])}; "
                + $"name one of {string.Join(", ", HistoryFormat.All.Select(static known => known.Name))} with --format");
        }

        var file = found.Read(scanner, model);
        return file.History.Entries.Count > 0
            ? file
            : throw new HistoryFormatException($"the file has no client operations in the format {file.Format}: check the file, or name "
                + "another --format");
    }
}
