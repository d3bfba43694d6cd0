namespace Faultline.Crdt.Text;

/// <summary>A character by the place of its author in a document's list; the default names none.</summary>
internal readonly record struct Element(int AuthorPlusOne, int Number)
{
    public static Element Of(int author, int number) => new(author + 1, number);

    public int Author => AuthorPlusOne - 1;

    public bool IsNone => AuthorPlusOne == 0;
}

/// <summary>Characters that one author typed in sequence, and that are still adjacent.</summary>
/// <remarks>
/// The first one has these neighbours. Each of the others was typed after the previous one, with the same right neighbour.
/// </remarks>
internal struct Piece
{
    public int Author;
    public int Start;
    public int Length;
    public bool IsDeleted;
    public Element Left;
    public Element Right;

    public readonly int End => Start + Length;

    public readonly Element First => Element.Of(Author, Start);

    public readonly Element Last => Element.Of(Author, End - 1);

    /// <summary>Whether this piece and the one behind it could be a single piece.</summary>
    public readonly bool IsContinuedBy(in Piece next) =>
        next.IsDeleted == IsDeleted && next.Author == Author && next.Start == End && next.Left == Last && next.Right == Right;
}

/// <summary>A sequence of adjacent pieces.</summary>
internal sealed class Chunk
{
    public const int Capacity = 128;

    public readonly Piece[] Pieces = new Piece[Capacity];

    public int Count { get; set; }

    /// <summary>The number of characters that are not deleted.</summary>
    public int Visible { get; set; }

    /// <summary>The index of the chunk.</summary>
    public int Index { get; set; }
}

/// <summary>The text typed at one replica.</summary>
internal sealed class Author(ulong replica)
{
    public ulong Replica => replica;

    public int Count { get; private set; }

    public char[] Text = new char[16];

    /// <summary>The chunk of each character.</summary>
    public Chunk[] Chunks = new Chunk[16];

    public void Type(ReadOnlySpan<char> text, Chunk chunk)
    {
        var count = Count + text.Length;
        if (count > Text.Length)
        {
            var length = Math.Max(count, 2 * Text.Length);
            Array.Resize(ref Text, length);
            Array.Resize(ref Chunks, length);
        }

        Put(Count, text.Length, text, chunk);
        Count = count;
    }

    /// <summary>Makes room for characters that are put in any order, with <see cref="Put"/>.</summary>
    public void Expect(int count)
    {
        (Text, Chunks) = (new char[Math.Max(16, count)], new Chunk[Math.Max(16, count)]);
        Count = count;
    }

    public void Put(int start, int length, ReadOnlySpan<char> text, Chunk chunk)
    {
        text.CopyTo(Text.AsSpan(start, length));
        Chunks.AsSpan(start, length).Fill(chunk);
    }
}

/// <summary>A place between pieces.</summary>
internal readonly record struct Slot(Chunk Chunk, int Index);

/// <summary>The characters of a text in their order, including deleted ones, in pieces.</summary>
internal sealed class PieceTable
{
    private readonly List<Chunk> _chunks = [new Chunk()];
    private int _cursor;
    private int _beforeCursor;

    public List<Author> Authors { get; } = [];

    /// <summary>The number of characters that are not deleted.</summary>
    public int Visible { get; private set; }

    public IReadOnlyList<Chunk> Chunks => _chunks;

    /// <summary>All pieces, in their order.</summary>
    public IEnumerable<Piece> All => _chunks.SelectMany(static chunk => chunk.Pieces.Take(chunk.Count));

    public Slot Start => new(_chunks[0], 0);

    public int AuthorOf(ulong replica)
    {
        var place = Authors.FindIndex(author => author.Replica == replica);
        if (place >= 0) return place;
        Authors.Add(new Author(replica));
        return Authors.Count - 1;
    }

    /// <summary>The character at a place of the visible text.</summary>
    public (Slot Slot, int Offset) Find(int position)
    {
        while (position < _beforeCursor) _beforeCursor -= _chunks[--_cursor].Visible;
        while (position >= _beforeCursor + _chunks[_cursor].Visible) _beforeCursor += _chunks[_cursor++].Visible;
        var chunk = _chunks[_cursor];
        var rest = position - _beforeCursor;
        for (var i = 0; ; i++)
        {
            ref readonly var piece = ref chunk.Pieces[i];
            if (piece.IsDeleted) continue;
            if (rest < piece.Length) return (new Slot(chunk, i), rest);
            rest -= piece.Length;
        }
    }

    /// <summary>The piece in which a character is.</summary>
    public Slot PieceOf(Element element)
    {
        var chunk = Authors[element.Author].Chunks[element.Number];
        for (var i = 0; ; i++)
        {
            ref readonly var piece = ref chunk.Pieces[i];
            if (piece.Author == element.Author && piece.Start <= element.Number && element.Number < piece.End) return new Slot(chunk, i);
        }
    }

    /// <summary>The number of characters up to and including a given one that are not deleted.</summary>
    public int VisibleUpTo(Element element)
    {
        var (chunk, index) = PieceOf(element);
        var count = 0;
        for (var i = 0; i < chunk.Index; i++) count += _chunks[i].Visible;
        foreach (ref readonly var before in chunk.Pieces.AsSpan(0, index)) count += before.IsDeleted ? 0 : before.Length;
        ref readonly var piece = ref chunk.Pieces[index];
        return piece.IsDeleted ? count : count + element.Number - piece.Start + 1;
    }

    /// <summary>The place right before a character, at which a piece then begins.</summary>
    public Slot Before(Element element)
    {
        var slot = PieceOf(element);
        var offset = element.Number - slot.Chunk.Pieces[slot.Index].Start;
        return offset == 0 ? slot : Split(slot, offset);
    }

    /// <summary>The place right behind a character, at which a piece then ends.</summary>
    public Slot Behind(Element element)
    {
        var slot = PieceOf(element);
        var piece = slot.Chunk.Pieces[slot.Index];
        return element.Number == piece.End - 1 ? slot with { Index = slot.Index + 1 } : Split(slot, element.Number + 1 - piece.Start);
    }

    /// <summary>
    /// The slot itself, or the beginning of the next chunk if the slot is at the end of one; null at the end of the text.
    /// </summary>
    public Slot? AtPiece(Slot slot)
    {
        while (slot.Index == slot.Chunk.Count)
        {
            if (slot.Chunk.Index == _chunks.Count - 1) return null;
            slot = new Slot(_chunks[slot.Chunk.Index + 1], 0);
        }

        return slot;
    }

    /// <summary>Whether a character stands before another.</summary>
    public bool IsBefore(Element one, Element other)
    {
        if (one == other) return false;
        var (first, second) = (PieceOf(one), PieceOf(other));
        if (first.Chunk != second.Chunk) return first.Chunk.Index < second.Chunk.Index;
        return first.Index != second.Index ? first.Index < second.Index : one.Number < other.Number;
    }

    /// <summary>Puts a piece with new characters into a slot.</summary>
    public void Insert(Slot slot, in Piece piece, ReadOnlySpan<char> text)
    {
        slot = Put(slot, piece);
        Authors[piece.Author].Type(text, slot.Chunk);
        if (!piece.IsDeleted) Count(slot.Chunk, piece.Length);
    }

    /// <summary>Extends the piece before a slot with characters that its author types now.</summary>
    public void Extend(Slot slot, ReadOnlySpan<char> text)
    {
        slot.Chunk.Pieces[slot.Index - 1].Length += text.Length;
        Authors[slot.Chunk.Pieces[slot.Index - 1].Author].Type(text, slot.Chunk);
        Count(slot.Chunk, text.Length);
    }

    /// <summary>Deletes a whole piece, and merges it with its neighbours if they are contiguous.</summary>
    public void Delete(Slot slot)
    {
        ref var piece = ref slot.Chunk.Pieces[slot.Index];
        piece.IsDeleted = true;
        Count(slot.Chunk, -piece.Length);
        Join(slot.Chunk, slot.Index + 1);
        Join(slot.Chunk, slot.Index);
    }

    /// <summary>Splits a piece.</summary>
    /// <returns>The slot of its second part.</returns>
    public Slot Split(Slot slot, int offset)
    {
        ref var piece = ref slot.Chunk.Pieces[slot.Index];
        var rest = piece with
        {
            Start = piece.Start + offset,
            Length = piece.Length - offset,
            Left = Element.Of(piece.Author, piece.Start + offset - 1),
        };
        piece.Length = offset;

        // The second part may end up in another chunk.
        if (!rest.IsDeleted) slot.Chunk.Visible -= rest.Length;
        var second = Put(slot with { Index = slot.Index + 1 }, rest);
        if (!rest.IsDeleted) second.Chunk.Visible += rest.Length;
        if (second.Chunk != slot.Chunk) Authors[rest.Author].Chunks.AsSpan(rest.Start, rest.Length).Fill(second.Chunk);
        return second;
    }

    /// <summary>Appends a piece for which <see cref="Author.Expect"/> has already made room at its author.</summary>
    public void Append(in Piece piece, ReadOnlySpan<char> text)
    {
        var chunk = _chunks[^1];
        if (chunk.Count == Chunk.Capacity * 3 / 4) _chunks.Add(chunk = new Chunk { Index = _chunks.Count });
        chunk.Pieces[chunk.Count++] = piece;
        Authors[piece.Author].Put(piece.Start, piece.Length, text, chunk);
        if (!piece.IsDeleted) Count(chunk, piece.Length);
    }

    /// <summary>Goes back to the beginning, for changes that are not where <see cref="Find"/> was last.</summary>
    public void ForgetCursor() => (_cursor, _beforeCursor) = (0, 0);

    private void Count(Chunk chunk, int length)
    {
        chunk.Visible += length;
        Visible += length;
    }

    private Slot Put(Slot slot, in Piece piece)
    {
        var (chunk, index) = slot;
        if (chunk.Count == Chunk.Capacity)
        {
            Halve(chunk);
            if (index > chunk.Count) (chunk, index) = (_chunks[chunk.Index + 1], index - chunk.Count);
        }

        chunk.Pieces.AsSpan(index, chunk.Count - index).CopyTo(chunk.Pieces.AsSpan(index + 1));
        chunk.Pieces[index] = piece;
        chunk.Count++;
        return new Slot(chunk, index);
    }

    private void Halve(Chunk chunk)
    {
        const int half = Chunk.Capacity / 2;
        var second = new Chunk { Count = half };
        chunk.Pieces.AsSpan(half).CopyTo(second.Pieces);
        chunk.Count = half;
        for (var i = 0; i < half; i++)
        {
            ref readonly var piece = ref second.Pieces[i];
            Authors[piece.Author].Chunks.AsSpan(piece.Start, piece.Length).Fill(second);
            if (!piece.IsDeleted) second.Visible += piece.Length;
        }

        chunk.Visible -= second.Visible;
        _chunks.Insert(chunk.Index + 1, second);
        for (var i = chunk.Index + 1; i < _chunks.Count; i++) _chunks[i].Index = i;
    }

    private static void Join(Chunk chunk, int index)
    {
        if (index < 1 || index >= chunk.Count) return;
        ref var before = ref chunk.Pieces[index - 1];
        ref readonly var piece = ref chunk.Pieces[index];
        if (!piece.IsDeleted || !before.IsContinuedBy(piece)) return;
        before.Length += piece.Length;
        chunk.Pieces.AsSpan(index + 1, chunk.Count - index - 1).CopyTo(chunk.Pieces.AsSpan(index));
        chunk.Count--;
    }
}
