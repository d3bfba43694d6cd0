using System.IO.Pipelines;
using Faultline.Checking.Formats;
using Faultline.Measurement.Objectives;
using Faultline.Workbench.Checks;
using Faultline.Workbench.Files;

namespace Faultline.Workbench.Objectives.Histories;

/// <summary>Reads the data for objectives from a recorded history of any system.</summary>
/// <remarks>
/// Histories in JSON Lines are read as a stream and may be of any length. Others are read as a whole, and so are all histories if the age
/// of data is needed. Times that count from 1970 contain the date; all others begin at zero.
/// </remarks>
public sealed class MeasuredHistory
{
    /// <summary>A run that begins so late counts from something else: its times are moved to zero.</summary>
    private static readonly TimeSpan LatestStart = TimeSpan.FromDays(1);

    /// <summary>Times after 2001 that count from 1970.</summary>
    private static readonly TimeSpan EarliestDate = TimeSpan.FromSeconds(1_000_000_000);

    private readonly Action<MeasuredOperation> _take;
    private TimeSpan? _origin;

    private MeasuredHistory(Action<MeasuredOperation> take) => _take = take;

    /// <summary>The start of the history; null if it contains no date.</summary>
    public DateTimeOffset? Date { get; private set; }

    /// <summary>The last moment in it, from its beginning.</summary>
    public TimeSpan End { get; private set; }

    /// <summary>The number of operations.</summary>
    public long Operations { get; private set; }

    /// <summary>Reads a history.</summary>
    /// <param name="path">A file, also compressed with gzip, the folder of a run, or <c>-</c>.</param>
    /// <param name="format">The name of its format; null to find it out.</param>
    /// <param name="needsData">Whether the age of the data that was read is needed.</param>
    /// <param name="take">Takes each operation, in any order.</param>
    /// <param name="cancellation">Stops the reading.</param>
    /// <returns>Notes on the history for the user.</returns>
    /// <exception cref="BadInputException">It cannot be read, or has no times.</exception>
    public static MeasuredHistory Read(
        string path, string? format, bool needsData, Action<MeasuredOperation> take, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(path);
        ArgumentNullException.ThrowIfNull(take);
        var history = new MeasuredHistory(take);
        var reader = PipeReader.Create(HistorySource.Open(path), new StreamPipeReaderOptions(bufferSize: TimedLines.HeadBytes));
        try
        {
            var lines = needsData ? null : TimedLines.From(reader, format);
            using var input = reader.AsStream();
            var last = InputFile.WithinMemory(path, () => lines?.Read(input, history.Take, cancellation)
                ?? history.ReadWhole(path, input, format, needsData, cancellation));
            history.End = last - (history._origin ?? TimeSpan.Zero);
        }
        catch (HistoryFormatException error)
        {
            throw new BadInputException($"{path} is not a history that can be measured: {error.Message}", error);
        }
        catch (InvalidDataException error)
        {
            throw HistorySource.Damaged(path, error);
        }
        catch (ArgumentException error)
        {
            throw new BadInputException($"{path} cannot be read: {error.Message.TrimEnd('.')}", error);
        }

        return history;
    }

    /// <returns>The last time in the history.</returns>
    private TimeSpan ReadWhole(string path, Stream input, string? format, bool needsData, CancellationToken cancellation)
    {
        using var text = new StreamReader(input);
        var file = HistoryFile.Read(text, format, cancellation: cancellation);
        if (!file.HasTimes || !file.History.HasRealTime)
            throw new BadInputException($"{path} has no times, and objectives need them: record a history with times");
        Date = file.Start;
        var entries = file.History.Entries;
        var ages = needsData ? DataAge.OfReads(file.History) : null;
        var last = TimeSpan.Zero;
        for (var place = 0; place < entries.Count; place++)
        {
            var moment = entries[place].HasEnded ? entries[place].Completed.Time : entries[place].Invoked.Time;
            if (moment > last) last = moment;
            Take(MeasuredOperation.From(entries[place]) with { Age = ages?[place] });
        }

        return last;
    }

    private void Take(MeasuredOperation operation)
    {
        _origin ??= OriginOf(operation.Wanted);
        Operations++;
        _take(_origin == TimeSpan.Zero
            ? operation
            : operation with { Wanted = operation.Wanted - _origin.Value, Ended = operation.Ended - _origin.Value });
    }

    private TimeSpan OriginOf(TimeSpan first)
    {
        if (first < LatestStart) return TimeSpan.Zero;
        if (first >= EarliestDate && first < 10 * EarliestDate) Date = DateTimeOffset.UnixEpoch + first;
        return first;
    }
}
