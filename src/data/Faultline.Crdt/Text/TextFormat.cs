using System.IO.Compression;
using System.Text;

namespace Faultline.Crdt.Text;

/// <summary>A shared text as bytes: each property of the pieces in a column of its own, and all columns compressed.</summary>
internal static class TextFormat
{
    private const byte Version = 1;

    /// <summary>The maximum size of a column; real texts stay far below it.</summary>
    private const int MaxBytes = 1 << 30;

    /// <summary>The maximum number of characters: deleted ones take no bytes in a saved text, but some in memory.</summary>
    private const int MaxCharacters = 1 << 26;

    [Flags]
    private enum Traits : byte
    {
        None = 0,
        Deleted = 1,

        /// <summary>Its left neighbour is the character before it in the text.</summary>
        LeftIsBefore = 2,

        /// <summary>Its right neighbour is the character behind it in the text.</summary>
        RightIsBehind = 4,

        /// <summary>Its right neighbour is that of the piece before it.</summary>
        RightIsSame = 8,

        /// <summary>It begins where the last piece of the same author in the text has ended.</summary>
        Continues = 16,

        /// <summary>Its author is that of the piece before it.</summary>
        SameAuthor = 32,
    }

    public static byte[] Write(SharedText text)
    {
        var table = text.Pieces;
        var pieces = Joined(table);
        Columns columns = new();
        columns.Head.Add(text.Epoch);
        columns.Head.Add(table.Authors.Count);
        foreach (var author in table.Authors)
        {
            columns.Head.Add((long)(author.Replica >> 32));
            columns.Head.Add((long)(author.Replica & uint.MaxValue));
            columns.Head.Add(author.Count);
        }

        columns.Head.Add(pieces.Count);
        var ends = new int[table.Authors.Count];
        var (before, right, writer) = (default(Element), default(Element), 0);
        for (var i = 0; i < pieces.Count; i++)
        {
            var piece = pieces[i];
            var behind = i + 1 < pieces.Count ? pieces[i + 1].First : default;
            var traits = (piece.IsDeleted ? Traits.Deleted : 0)
                | (piece.Left == before ? Traits.LeftIsBefore : 0)
                | (piece.Right == behind ? Traits.RightIsBehind : piece.Right == right ? Traits.RightIsSame : 0)
                | (piece.Start == ends[piece.Author] ? Traits.Continues : 0)
                | (piece.Author == writer ? Traits.SameAuthor : 0);
            columns.Traits.Add((byte)traits);
            columns.Lengths.Add(piece.Length);
            if (!traits.HasFlag(Traits.SameAuthor)) columns.Authors.Add(piece.Author);
            if (!traits.HasFlag(Traits.Continues)) columns.Starts.AddSigned(piece.Start - ends[piece.Author]);
            if (!traits.HasFlag(Traits.LeftIsBefore)) Add(columns.Neighbours, piece, piece.Left);
            if ((traits & (Traits.RightIsBehind | Traits.RightIsSame)) == 0) Add(columns.Neighbours, piece, piece.Right);
            (ends[piece.Author], before, right, writer) = (piece.End, piece.Last, piece.Right, piece.Author);
        }

        using var bytes = new MemoryStream();
        bytes.WriteByte(Version);
        using (var compressed = new BrotliStream(bytes, CompressionLevel.Optimal, leaveOpen: true))
        {
            foreach (var column in columns.All) column.WriteTo(compressed);
            var visible = Encoding.UTF8.GetBytes(text.ToString());
            var last = new Column();
            last.AddRange(visible);
            last.WriteTo(compressed);
        }

        return bytes.ToArray();
    }

    public static (int Epoch, PieceTable Pieces) Read(ReadOnlySpan<byte> bytes)
    {
        try
        {
            if (bytes.Length < 1 || bytes[0] != Version) throw new FormatException("these bytes are no saved text of this version");
            using var compressed = new BrotliStream(new MemoryStream(bytes[1..].ToArray()), CompressionMode.Decompress);
            return Read(compressed);
        }
        catch (Exception error) when (error is InvalidDataException or InvalidOperationException or EndOfStreamException
            or OverflowException or ArgumentException or IndexOutOfRangeException)
        {
            throw new FormatException("the saved text is damaged", error);
        }
    }

    private static (int Epoch, PieceTable Pieces) Read(Stream stream)
    {
        Columns columns = new();
        foreach (var column in columns.All) column.ReadFrom(stream);
        var last = new Column();
        last.ReadFrom(stream);
        ReadOnlySpan<char> text = Encoding.UTF8.GetString(last.Bytes);
        var table = new PieceTable();
        var epoch = columns.Head.Next();
        var authors = columns.Head.Next();
        var total = 0L;
        for (var i = 0; i < authors; i++)
        {
            var author = new Author(((ulong)columns.Head.NextNumber() << 32) | (ulong)columns.Head.NextNumber());
            var count = columns.Head.Next();
            total += count;
            if (total > MaxCharacters) throw new InvalidDataException("more characters than a text can have");
            author.Expect(count);
            table.Authors.Add(author);
        }

        var pieces = new Piece[Math.Min(columns.Head.Next(), columns.Traits.Bytes.Length)];
        var traits = new Traits[pieces.Length];
        var ends = new int[authors];
        var (before, writer) = (default(Element), 0);
        for (var i = 0; i < pieces.Length; i++)
        {
            ref var piece = ref pieces[i];
            traits[i] = (Traits)columns.Traits.Next();
            piece.IsDeleted = traits[i].HasFlag(Traits.Deleted);
            piece.Length = columns.Lengths.Next();
            piece.Author = writer = traits[i].HasFlag(Traits.SameAuthor) ? writer : columns.Authors.Next();
            piece.Start = ends[writer] + (traits[i].HasFlag(Traits.Continues) ? 0 : columns.Starts.NextSigned());
            piece.Left = traits[i].HasFlag(Traits.LeftIsBefore) ? before : Next(columns.Neighbours, piece, ends);
            if ((traits[i] & (Traits.RightIsBehind | Traits.RightIsSame)) == 0) piece.Right = Next(columns.Neighbours, piece, ends);
            (ends[writer], before) = (piece.End, piece.Last);
        }

        for (var i = 0; i < pieces.Length; i++)
        {
            ref var piece = ref pieces[i];
            if (traits[i].HasFlag(Traits.RightIsBehind)) piece.Right = i + 1 < pieces.Length ? pieces[i + 1].First : default;
            else if (traits[i].HasFlag(Traits.RightIsSame)) piece.Right = i > 0 ? pieces[i - 1].Right : default;
            if (piece.Length < 1) throw new InvalidDataException("a piece without characters");
            total -= piece.Length;
            var length = piece.IsDeleted ? 0 : piece.Length;
            table.Append(piece, text[..length]);
            text = text[length..];
        }

        if (total != 0 || text.Length > 0
            || table.Authors.Exists(static author => Array.IndexOf(author.Chunks, null, 0, author.Count) >= 0))
            throw new InvalidDataException("characters without their place");
        foreach (var piece in pieces)
            foreach (var neighbour in (ReadOnlySpan<Element>)[piece.Left, piece.Right])
                if (!neighbour.IsNone && neighbour.Number >= table.Authors[neighbour.Author].Count)
                    throw new InvalidDataException("a neighbour that nobody typed");
        return (epoch, table);
    }

    private static void Add(Column column, in Piece piece, Element neighbour)
    {
        column.Add(neighbour.AuthorPlusOne);
        if (!neighbour.IsNone) column.AddSigned(neighbour.Number - piece.Start);
    }

    private static Element Next(Column column, in Piece piece, int[] ends)
    {
        var author = column.Next();
        if (author == 0) return default;
        var number = piece.Start + column.NextSigned();
        return author <= ends.Length && number >= 0
            ? new Element(author, number)
            : throw new InvalidDataException("a neighbour that nobody typed");
    }

    /// <summary>The pieces of a text in order, joined where editing has split them for nothing.</summary>
    private static List<Piece> Joined(PieceTable table)
    {
        var pieces = new List<Piece>();
        foreach (var piece in table.All)
        {
            if (pieces is [.., var before] && before.IsContinuedBy(piece))
                pieces[^1] = before with { Length = before.Length + piece.Length };
            else pieces.Add(piece);
        }

        return pieces;
    }

    private sealed class Columns
    {
        public Column Head { get; } = new();

        public Column Traits { get; } = new();

        public Column Lengths { get; } = new();

        public Column Authors { get; } = new();

        public Column Starts { get; } = new();

        public Column Neighbours { get; } = new();

        public Column[] All => [Head, Traits, Lengths, Authors, Starts, Neighbours];
    }

    /// <summary>Numbers in as few bytes as they need.</summary>
    private sealed class Column
    {
        private readonly List<byte> _written = [];
        private int _next;

        public byte[] Bytes { get; private set; } = [];

        public void Add(long number)
        {
            for (; number > 127; number >>= 7) _written.Add((byte)((number & 127) | 128));
            _written.Add((byte)number);
        }

        public void AddSigned(int number) => Add(number >= 0 ? 2L * number : (-2L * number) - 1);

        public void AddRange(byte[] bytes) => _written.AddRange(bytes);

        public int Next() => (int)NextNumber();

        /// <summary>A number of 32 bits.</summary>
        public long NextNumber()
        {
            var (number, shift) = (0L, 0);
            for (; Bytes[_next] > 127; shift += 7) number |= (long)(Bytes[_next++] & 127) << shift;
            number |= (long)Bytes[_next++] << shift;
            return number <= uint.MaxValue && shift < 35 ? number : throw new InvalidDataException("a number that is too large");
        }

        public int NextSigned()
        {
            var number = NextNumber();
            return (int)((number & 1) == 0 ? number / 2 : -(number + 1) / 2);
        }

        public void WriteTo(Stream stream)
        {
            Span<byte> length = stackalloc byte[sizeof(int)];
            System.Buffers.Binary.BinaryPrimitives.WriteInt32LittleEndian(length, _written.Count);
            stream.Write(length);
            stream.Write(_written.ToArray());
        }

        public void ReadFrom(Stream stream)
        {
            Span<byte> header = stackalloc byte[sizeof(int)];
            stream.ReadExactly(header);
            var length = System.Buffers.Binary.BinaryPrimitives.ReadInt32LittleEndian(header);
            if (length is < 0 or > MaxBytes) throw new InvalidDataException("a column that is too long");

            // Only as much memory as there are bytes: the length may be a lie.
            using var content = new MemoryStream();
            Span<byte> part = stackalloc byte[4096];
            while (length > 0)
            {
                var read = stream.Read(part[..Math.Min(part.Length, length)]);
                if (read == 0) throw new EndOfStreamException();
                content.Write(part[..read]);
                length -= read;
            }

            Bytes = content.ToArray();
        }
    }
}
