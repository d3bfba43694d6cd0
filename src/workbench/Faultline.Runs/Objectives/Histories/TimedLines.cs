using System.Buffers;
using System.Buffers.Text;
using System.IO.Pipelines;
using System.Runtime.InteropServices;
using System.Text;
using Faultline.Measurement.Objectives;

namespace Faultline.Workbench.Objectives.Histories;

/// <summary>Reads only the times and outcomes of a history in JSON Lines.</summary>
/// <remarks>The memory used depends only on the number of operations that are open at the same time.</remarks>
internal sealed class TimedLines
{
    /// <summary>The number of bytes read to detect a file's format.</summary>
    public const int HeadBytes = 1 << 16;

    private const int BlockBytes = 1 << 20;

    /// <summary>The process of operations that are not a client's.</summary>
    private const long Nemesis = long.MinValue;

    private const long NanosecondsPerTick = 100;

    private const long MaxSeconds = 900_000_000_000;

    private readonly bool _isOwn;
    private readonly Dictionary<long, TimeSpan> _open = [];
    private readonly Dictionary<string, long> _numbers = new(StringComparer.Ordinal);
    private int _line;
    private TimeSpan _last;

    /// <param name="isOwn">Whether it is Faultline's own format, with times in seconds; else that of recorders, with nanoseconds.</param>
    private TimedLines(bool isOwn) => _isOwn = isOwn;

    /// <summary>Checks whether a file can be read this way, without consuming it.</summary>
    /// <param name="reader">The file.</param>
    /// <param name="format">The name of its format; null to find it out.</param>
    /// <returns>Its reader; null if the file is not JSON Lines with times.</returns>
    public static TimedLines? From(PipeReader reader, string? format)
    {
        if (format is not (null or "faultline" or "elle-json")) return null;
        var result = reader.ReadAsync().AsTask().GetAwaiter().GetResult();
        Span<byte> head = stackalloc byte[(int)Math.Min(4096, result.Buffer.Length)];
        result.Buffer.Slice(0, head.Length).CopyTo(head);
        reader.AdvanceTo(result.Buffer.Start, result.Buffer.Start);
        head = head.TrimStart("\xEF\xBB\xBF \r\n\t"u8);
        var end = head.IndexOf((byte)'\n');
        var line = (end < 0 ? head : head[..end]).TrimEnd("\r \t"u8);
        if (format == "faultline" || (line is [(byte)'{', ..] && line.IndexOf("\"index\""u8) >= 0 && line.IndexOf("\"op\""u8) >= 0))
            return new TimedLines(isOwn: true);
        if (line is not [(byte)'{', .., (byte)'}']) return null;
        try
        {
            var lines = new TimedLines(isOwn: false);
            var first = lines.Parse(line);
            return first is { Type: LineType.Invoke, Process: not null, Time: not null } && line.IndexOf("\"f\""u8) >= 0 ? lines : null;
        }
        catch (FormatException)
        {
            return null;
        }
    }

    /// <summary>Reads a history to its end.</summary>
    /// <param name="input">The stream to read.</param>
    /// <param name="take">Called for each operation.</param>
    /// <param name="cancellation">Stops the reading.</param>
    /// <returns>The last time in the history.</returns>
    /// <exception cref="HistoryFormatException">A line is not what it should be.</exception>
    public TimeSpan Read(Stream input, Action<MeasuredOperation> take, CancellationToken cancellation)
    {
        var block = new byte[BlockBytes];
        var (start, end, isOver) = (0, 0, false);
        while (!isOver || start < end)
        {
            var length = block.AsSpan(start, end - start).IndexOf((byte)'\n');
            if ((length < 0 ? end - start : length) > InputLimits.OperationBytes) throw InputLimits.LongLine(_line + 1);
            if (length < 0 && !isOver)
            {
                cancellation.ThrowIfCancellationRequested();
                block.AsSpan(start, end - start).CopyTo(block);
                (start, end) = (0, end - start);
                if (end == block.Length) Array.Resize(ref block, 2 * block.Length);
                var read = input.Read(block, end, block.Length - end);
                (end, isOver) = (end + read, read == 0);
                continue;
            }

            if (length < 0) length = end - start;
            _line++;
            var line = block.AsSpan(start, length).Trim("\xEF\xBB\xBF \r\t"u8);
            if (!line.IsEmpty) Read(line, take);
            start += length + 1;
        }

        if (_line == 0) throw new HistoryFormatException("it is empty: a history has at least one operation");
        foreach (var wanted in _open.Values) take(new MeasuredOperation(wanted, null, false));
        return _last;
    }

    private void Read(ReadOnlySpan<byte> line, Action<MeasuredOperation> take)
    {
        Line read;
        try
        {
            read = Parse(line);
        }
        catch (FormatException error)
        {
            throw new HistoryFormatException(_line, "it is not a line of a history: " + error.Message, error);
        }

        if (read.Process == Nemesis) return;

        // Clocks of several threads step back a little. Our own do not.
        var time = read.Time;
        if (!_isOwn && !(time >= _last)) time = _last;
        if (read.Process is not { } process || time is not { } now || read.Type == LineType.Unknown)
            throw new HistoryFormatException(_line, "it needs time, process, and a type invoke, ok, fail or info");
        if (now < _last)
            throw new HistoryFormatException(_line, "its time is before that of the line above: put the lines in the order of time");
        _last = now;
        if (read.Type == LineType.Invoke)
        {
            if (!_open.TryAdd(process, read.Scheduled ?? now))
                throw new HistoryFormatException(_line, $"process {NameOf(process)} has an operation open already: complete it first");
            return;
        }

        if (!_open.Remove(process, out var wanted))
        {
            throw new HistoryFormatException(
                _line, $"process {NameOf(process)} has no operation open: a completion needs an invocation before it");
        }

        take(new MeasuredOperation(wanted, now, read.Type == LineType.Ok));
    }

    private Line Parse(ReadOnlySpan<byte> text)
    {
        var members = new JsonMembers(text);
        var line = default(Line);
        while (members.MoveNext(out var name, out var value))
        {
            if (name.SequenceEqual("time"u8)) line.Time = TimeOf(value);
            else if (name.SequenceEqual("process"u8)) line.Process = ProcessOf(value);
            else if (name.SequenceEqual("type"u8)) line.Type = TypeOf(value);
            else if (_isOwn && name.SequenceEqual("scheduled"u8)) line.Scheduled = TimeOf(value);

            // Only an invocation of our own says more that counts here.
            var saysMore = line.Type == LineType.Unknown || (_isOwn && line.Type == LineType.Invoke);
            if (!saysMore && line is { Time: not null, Process: not null }) break;
        }

        return line;
    }

    private static LineType TypeOf(ReadOnlySpan<byte> value) =>
        value.SequenceEqual("\"ok\""u8) ? LineType.Ok
        : value.SequenceEqual("\"invoke\""u8) ? LineType.Invoke
        : value.SequenceEqual("\"fail\""u8) || value.SequenceEqual("\"info\""u8) ? LineType.NotOk
        : LineType.Unknown;

    /// <summary>The number of a process, or one below zero for its name.</summary>
    private long? ProcessOf(ReadOnlySpan<byte> value)
    {
        if (Utf8Parser.TryParse(value, out long number, out var length) && length == value.Length) return number;
        if (value is not [(byte)'"', ..])
        {
            // Some programs write 3.0.
            return NumberOf(value) is { } written ? (long)written : null;
        }

        if (value.SequenceEqual("\"nemesis\""u8)) return Nemesis;
        Span<char> name = stackalloc char[128];
        var names = _numbers.GetAlternateLookup<ReadOnlySpan<char>>();
        if (value.Length <= name.Length) name = name[..Encoding.UTF8.GetChars(value, name)];
        else name = Encoding.UTF8.GetString(value).ToCharArray();
        if (names.TryGetValue(name, out number)) return number;
        number = -1 - _numbers.Count;
        names[name] = number;
        return number;
    }

    private string NameOf(long process) =>
        process < 0 ? _numbers.First(entry => entry.Value == process).Key.Trim('"') : process.ToString(null, null);

    private TimeSpan? TimeOf(ReadOnlySpan<byte> value)
    {
        if (!_isOwn)
        {
            if (Utf8Parser.TryParse(value, out long time, out var length) && length == value.Length)
                return time >= 0 ? new TimeSpan(time / NanosecondsPerTick) : null;
            return NumberOf(value) is >= 0 and <= MaxSeconds * 1e9 and var nanoseconds
                ? new TimeSpan((long)(nanoseconds / NanosecondsPerTick))
                : null;
        }

        if (TryTicks(value, out var ticks)) return new TimeSpan(ticks);
        if (NumberOf(value) is not { } seconds) return null;
        return seconds >= 0 && seconds <= MaxSeconds
            ? new TimeSpan((long)Math.Round(seconds * TimeSpan.TicksPerSecond))
            : throw new FormatException("a time is not between 0 and 900,000,000,000 seconds");
    }

    /// <summary>Reads a time such as <c>12.0254755</c>, digit by digit: exact, and fast.</summary>
    private static bool TryTicks(ReadOnlySpan<byte> value, out long ticks)
    {
        ticks = 0;
        var (at, decimals) = (0, -1);
        for (; at < value.Length && decimals < 7; at++)
        {
            if (value[at] == '.' && decimals < 0)
            {
                if (at > 11) return false;
                decimals = 0;
                continue;
            }

            var digit = value[at] - '0';
            if (digit is < 0 or > 9) return false;
            ticks = (10 * ticks) + digit;
            if (decimals >= 0) decimals++;
        }

        if (at < value.Length || at == 0 || (decimals < 0 && at > 11)) return false;
        for (decimals = Math.Max(0, decimals); decimals < 7; decimals++) ticks *= 10;
        return true;
    }

    /// <summary>A number; null for JSON's null.</summary>
    private static double? NumberOf(ReadOnlySpan<byte> value) =>
        value.SequenceEqual("null"u8) ? null
        : Utf8Parser.TryParse(value, out double number, out var length) && length == value.Length ? number
        : throw new FormatException($"{Encoding.UTF8.GetString(value)} is not a number");

    private enum LineType
    {
        Unknown,
        Invoke,
        Ok,
        NotOk,
    }

    [StructLayout(LayoutKind.Auto)]
    private struct Line
    {
        public TimeSpan? Time;
        public long? Process;
        public TimeSpan? Scheduled;
        public LineType Type;
    }
}
