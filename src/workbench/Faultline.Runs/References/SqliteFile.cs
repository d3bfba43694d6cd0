using System.Buffers.Binary;
using System.Globalization;
using System.Text;
using Faultline.Workbench.Judging.Data;

namespace Faultline.Workbench.References;

/// <summary>Reads the rows of a database of SQLite from its bytes, since few images have SQLite's own client.</summary>
/// <remarks>It follows <c>https://www.sqlite.org/fileformat.html</c>, and leaves out tables without a rowid.</remarks>
internal sealed class SqliteFile
{
    private const int FileHeader = 100, LogHeader = 32, FrameHeader = 24, MaxDepth = 20;

    private const byte Interior = 5, Leaf = 13;

    private readonly byte[] _file;
    private readonly int _pageSize, _usable;

    /// <summary>The pages that the write-ahead log has committed.</summary>
    private readonly Dictionary<long, ArraySegment<byte>> _logged = [];

    /// <summary>The pages that may still be read. In a damaged file, they can form a cycle.</summary>
    private long _pagesLeft;

    private SqliteFile(byte[] file, byte[] log)
    {
        _file = file;
        _pageSize = Number(file.AsSpan(16, 2)) is var size and not 1 ? (int)size : 65_536;
        _usable = _pageSize - file[20];
        if (_pageSize < 512) throw new InvalidDataException();
        _pagesLeft = (file.Length + log.Length) / _pageSize;
        ReadLog(log);
    }

    /// <summary>Gets the rows of each table that has fewer than some number; null if the file is damaged.</summary>
    /// <param name="file">The database.</param>
    /// <param name="log">Its write-ahead log; empty for none.</param>
    /// <param name="limit">That number.</param>
    public static List<SqliteTable>? Read(byte[] file, byte[] log, int limit)
    {
        if (!file.AsSpan().StartsWith("SQLite format 3\0"u8)) return null;
        try
        {
            return new SqliteFile(file, log).ReadTables(limit);
        }
        catch (Exception error) when (error is InvalidDataException or ArgumentException or IndexOutOfRangeException)
        {
            return null;
        }
    }

    private static long Number(ReadOnlySpan<byte> bytes)
    {
        var number = 0L;
        foreach (var part in bytes) number = (number << 8) | part;
        return number;
    }

    private static long TakeVarint(ref ReadOnlySpan<byte> bytes)
    {
        const int longest = 9;
        var number = 0L;
        for (var length = 1; ; length++)
        {
            var part = bytes[0];
            bytes = bytes[1..];
            if (length == longest) return (number << 8) | part;
            number = (number << 7) | (part & 0x7fL);
            if (part < 0x80) return number;
        }
    }

    private static List<string> ValuesOf(ReadOnlySpan<byte> record)
    {
        var types = record;
        var body = record[(int)TakeVarint(ref types)..];
        types = types[..^body.Length];
        var values = new List<string>();
        while (!types.IsEmpty)
        {
            var type = TakeVarint(ref types);
            var length = (int)(type switch { >= 12 => (type - 12) / 2, 5 => 6, 6 or 7 => 8, < 5 => type, _ => 0 });
            values.Add(TextOf(type, body[..length]));
            body = body[length..];
        }

        return values;
    }

    private static string TextOf(long type, ReadOnlySpan<byte> bytes)
    {
        var unused = 8 * (sizeof(long) - bytes.Length);
        return type switch
        {
            0 => DataRecord.Null,
            <= 6 => (Number(bytes) << unused >> unused).ToString(CultureInfo.InvariantCulture),
            7 => BinaryPrimitives.ReadDoubleBigEndian(bytes).ToString(CultureInfo.InvariantCulture),
            8 => "0",
            9 => "1",
            _ => type % 2 == 1 ? Encoding.UTF8.GetString(bytes) : Convert.ToHexString(bytes),
        };
    }

    /// <summary>Frames with another salt are left from before the last checkpoint.</summary>
    private void ReadLog(byte[] log)
    {
        var pending = new List<(long Number, ArraySegment<byte> Page)>();
        for (var at = LogHeader; at + FrameHeader + _pageSize <= log.Length; at += FrameHeader + _pageSize)
        {
            if (!log.AsSpan(at + 8, 8).SequenceEqual(log.AsSpan(16, 8))) return;
            pending.Add((Number(log.AsSpan(at, 4)), new(log, at + FrameHeader, _pageSize)));
            var isCommit = Number(log.AsSpan(at + 4, 4)) != 0;
            if (!isCommit) continue;
            foreach (var (number, page) in pending) _logged[number] = page;
            pending.Clear();
        }
    }

    private List<SqliteTable> ReadTables(int limit)
    {
        var tables = new List<SqliteTable>();
        foreach (var (_, entry) in RowsBelow(root: 1, int.MaxValue))
        {
            if (entry is not ["table", var name, _, var root, var definition]) continue;
            if (name.StartsWith("sqlite_", StringComparison.Ordinal)) continue;
            if (!long.TryParse(root, CultureInfo.InvariantCulture, out var page) || page == 0) continue;
            var rows = RowsBelow(page, limit);
            var columns = new SqliteColumns(definition);
            if (rows.Count < limit) tables.Add(new(name, rows.ConvertAll(row => columns.Name(row.Id, row.Values))));
        }

        return tables;
    }

    private List<(long Id, List<string> Values)> RowsBelow(long root, int limit)
    {
        var rows = new List<(long, List<string>)>();
        Visit(root, depth: 0);
        return rows;

        void Visit(long number, int depth)
        {
            if (depth > MaxDepth) throw new InvalidDataException();
            var page = PageOf(number);
            var header = page[(number == 1 ? FileHeader : 0)..];
            if (header[0] is not (Interior or Leaf)) return;

            var pointers = header[(header[0] == Leaf ? 8 : 12)..];
            for (var index = 0; index < Number(header[3..5]) && rows.Count < limit; index++)
            {
                var cell = page[(int)Number(pointers.Slice(2 * index, 2))..];
                if (header[0] == Leaf) rows.Add(RowOf(cell));
                else Visit(Number(cell[..4]), depth + 1);
            }

            if (header[0] == Interior && rows.Count < limit) Visit(Number(header[8..12]), depth + 1);
        }
    }

    /// <summary>A long row begins in its cell, and goes on in a chain of pages.</summary>
    private (long, List<string>) RowOf(ReadOnlySpan<byte> cell)
    {
        var (length, id) = (TakeVarint(ref cell), TakeVarint(ref cell));
        var (most, least) = (_usable - 35, ((_usable - 12) * 32 / 255) - 23);
        var fitting = least + ((length - least) % (_usable - 4));
        var inCell = (int)(length <= most ? length : fitting <= most ? fitting : least);
        List<byte> record = [.. cell[..inCell]];
        for (var next = cell[inCell..]; record.Count < length;)
        {
            next = PageOf(Number(next[..4]));
            record.AddRange(next.Slice(4, (int)Math.Min(_usable - 4, length - record.Count)));
        }

        return (id, ValuesOf([.. record]));
    }

    private ReadOnlySpan<byte> PageOf(long number)
    {
        if (_pagesLeft-- == 0) throw new InvalidDataException();
        if (_logged.TryGetValue(number, out var logged)) return logged;
        if (number < 1 || number * _pageSize > _file.Length) throw new InvalidDataException();
        return _file.AsSpan((int)(number - 1) * _pageSize, _pageSize);
    }
}

/// <summary>A table of SQLite, with its rows in the order of their ids.</summary>
internal sealed record SqliteTable(string Name, List<List<DataField>> Rows);
