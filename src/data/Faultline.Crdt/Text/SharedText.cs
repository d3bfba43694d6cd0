using Faultline.Crdt.Text;

namespace Faultline.Crdt;

/// <summary>Text that several people edit concurrently. Text typed in one go stays together, forwards and backwards.</summary>
/// <remarks>
/// <para>
/// Each character knows its neighbours at the time it was typed, and concurrent characters at one place are ordered by them (Weidner and
/// Kleppmann, "The Art of the Fugue", 2023). Positions count UTF-16 code units.
/// </para>
/// <para>Changes have to arrive after those they build on: see <see cref="CausalDelivery{T}"/>. Whole texts merge in any order.</para>
/// </remarks>
public sealed class SharedText : IReplicated<SharedText>
{
    private readonly ulong _replica;
    private readonly List<TextRange> _deleted = [];
    private PieceTable _pieces = new();
    private int _taken;

    /// <summary>Creates an empty text.</summary>
    /// <param name="replica">This replica's id, which no other replica has; 0 for a copy that is only merged.</param>
    public SharedText(ulong replica) => _replica = replica;

    /// <summary>The number of characters.</summary>
    public int Length => _pieces.Visible;

    /// <summary>The number of compactions.</summary>
    public int Epoch { get; private set; }

    /// <summary>For each replica the number of characters that it has typed, as far as this one knows.</summary>
    public IReadOnlyDictionary<ulong, int> Version =>
        _pieces.Authors.Where(static author => author.Count > 0)
            .ToDictionary(static author => author.Replica, static author => author.Count);

    internal PieceTable Pieces => _pieces;

    /// <summary>Inserts text.</summary>
    /// <param name="position">0 to <see cref="Length"/>.</param>
    /// <param name="text">The text.</param>
    public void Insert(int position, ReadOnlySpan<char> text)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(position);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(position, Length);
        if (_replica == 0) throw new InvalidOperationException("this is a copy: change the replica itself");
        if (text.IsEmpty) return;
        var (slot, left) = (_pieces.Start, default(Element));
        if (position == 0)
        {
            _pieces.ForgetCursor();
        }
        else
        {
            var (found, offset) = _pieces.Find(position - 1);
            var piece = found.Chunk.Pieces[found.Index];
            left = Element.Of(piece.Author, piece.Start + offset);
            slot = offset + 1 == piece.Length ? found with { Index = found.Index + 1 } : _pieces.Split(found, offset + 1);
        }

        var right = _pieces.AtPiece(slot) is { } next ? next.Chunk.Pieces[next.Index].First : default;
        var author = _pieces.AuthorOf(_replica);
        var number = _pieces.Authors[author].Count;
        if (slot.Index > 0 && slot.Chunk.Pieces[slot.Index - 1] is { IsDeleted: false } before
            && before.Author == author && before.End == number && before.Right == right && before.Last == left)
        {
            _pieces.Extend(slot, text);
            return;
        }

        _pieces.Insert(slot, new Piece { Author = author, Start = number, Length = text.Length, Left = left, Right = right }, text);
    }

    /// <summary>Deletes text.</summary>
    /// <param name="position">The first character to delete.</param>
    /// <param name="count">The number of characters.</param>
    public void Delete(int position, int count)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(position);
        ArgumentOutOfRangeException.ThrowIfNegative(count);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(count, Length - position);
        while (count > 0)
        {
            var (slot, offset) = _pieces.Find(position);
            var piece = slot.Chunk.Pieces[slot.Index];
            if (offset > 0)
            {
                _pieces.Split(slot, offset);
                continue;
            }

            if (piece.Length > count)
            {
                _pieces.Split(slot, count);
                continue;
            }

            Remember(new TextRange(PositionOf(piece.First), piece.Length));
            _pieces.Delete(slot);
            count -= piece.Length;
        }
    }

    /// <summary>Gets an anchor that stays at a place while others edit the text, such as for a cursor.</summary>
    /// <param name="position">0 to <see cref="Length"/>.</param>
    /// <returns>The character before the place; null at the beginning of the text.</returns>
    public TextPosition? AnchorAt(int position)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(position);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(position, Length);
        if (position == 0) return null;
        var (slot, offset) = _pieces.Find(position - 1);
        var piece = slot.Chunk.Pieces[slot.Index];
        return PositionOf(Element.Of(piece.Author, piece.Start + offset));
    }

    /// <summary>Gets the current position of an anchor.</summary>
    /// <param name="anchor">The result of <see cref="AnchorAt"/>, also of another replica.</param>
    /// <returns>0 to <see cref="Length"/>. If the character was deleted, its former position.</returns>
    /// <exception cref="ArgumentException">This replica does not know the character.</exception>
    public int PositionOf(TextPosition? anchor)
    {
        if (!IsKnown(anchor)) throw new ArgumentException("the text does not have this character yet: merge it first", nameof(anchor));
        return anchor is null ? 0 : _pieces.VisibleUpTo(ElementOf(anchor));
    }

    /// <summary>Gets what this replica has changed since the last call, for the other replicas.</summary>
    /// <returns>The changes.</returns>
    public TextDelta TakeChanges()
    {
        var author = _pieces.Authors.FindIndex(author => author.Replica == _replica);
        var delta = new TextDelta(Epoch, author < 0 ? [] : [.. RunsOf(author, _taken)], [.. _deleted]);
        _taken = author < 0 ? 0 : _pieces.Authors[author].Count;
        _deleted.Clear();
        return delta;
    }

    /// <summary>Gets everything that another replica lacks.</summary>
    /// <param name="version">The other replica's <see cref="Version"/>.</param>
    /// <returns>The changes.</returns>
    public TextDelta ChangesSince(IReadOnlyDictionary<ulong, int> version)
    {
        ArgumentNullException.ThrowIfNull(version);
        var runs = _pieces.Authors.SelectMany((author, place) => RunsOf(place, version.GetValueOrDefault(author.Replica)));
        var deleted = from piece in _pieces.All
                      where piece.IsDeleted
                      select new TextRange(PositionOf(piece.First), piece.Length);
        return new TextDelta(Epoch, [.. runs], [.. deleted]);
    }

    /// <summary>Applies changes of other replicas. Changes that were already applied have no effect.</summary>
    /// <param name="delta">The changes.</param>
    /// <returns>Whether anything was new.</returns>
    /// <exception cref="InvalidOperationException">Earlier changes are missing, or the texts were not compacted together.</exception>
    public bool Apply(TextDelta delta)
    {
        ArgumentNullException.ThrowIfNull(delta);
        if (delta.Epoch != Epoch)
        {
            throw new InvalidOperationException(
                $"changes of a text that was compacted {delta.Epoch} times do not fit one that was compacted {Epoch} times");
        }

        _pieces.ForgetCursor();

        // Each author's runs are in order; what one has typed may stand beside what another has typed later in the list.
        var isNew = false;
        var waiting = delta.Inserted.GroupBy(static run => run.First.Replica).Select(static runs => new Queue<TextRun>(runs)).ToList();
        for (var isMoving = true; isMoving && waiting.Count > 0; waiting.RemoveAll(static runs => runs.Count == 0))
        {
            isMoving = false;
            foreach (var runs in waiting)
            {
                while (runs.TryPeek(out var run) && IsReady(run))
                {
                    isNew |= Integrate(runs.Dequeue());
                    isMoving = true;
                }
            }
        }

        if (waiting.Count > 0 || delta.Deleted.Any(range => !IsKnown(range.First with { Number = range.First.Number + range.Length - 1 })))
            throw new InvalidOperationException("changes that these build on are missing: deliver them in causal order");
        foreach (var range in delta.Deleted) isNew |= Delete(range);
        return isNew;
    }

    /// <inheritdoc />
    public bool Merge(SharedText other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return Apply(other.ChangesSince(Version));
    }

    /// <inheritdoc />
    public bool HasSameState(SharedText other)
    {
        ArgumentNullException.ThrowIfNull(other);
        return Epoch == other.Epoch && Characters().SequenceEqual(other.Characters());
    }

    /// <summary>
    /// Removes deleted text from the history for good. All replicas must do this at the same state, with no changes in transit; earlier
    /// changes are refused afterwards.
    /// </summary>
    public void Compact()
    {
        var (text, compacted) = (ToString(), new PieceTable());
        if (text.Length > 0) compacted.Insert(compacted.Start, new Piece { Author = compacted.AuthorOf(0), Length = text.Length }, text);
        (_pieces, _taken) = (compacted, 0);
        _deleted.Clear();
        Epoch++;
    }

    /// <summary>Saves the text with its history, so that it still merges with others.</summary>
    /// <returns>The bytes.</returns>
    public byte[] Save() => TextFormat.Write(this);

    /// <summary>Loads a saved text.</summary>
    /// <param name="bytes">The result of <see cref="Save"/>.</param>
    /// <param name="replica">This replica's id.</param>
    /// <returns>The text.</returns>
    /// <exception cref="FormatException">The bytes are no saved text.</exception>
    public static SharedText Load(ReadOnlySpan<byte> bytes, ulong replica)
    {
        var text = new SharedText(replica);
        (text.Epoch, text._pieces) = TextFormat.Read(bytes);
        text._taken = text.Version.GetValueOrDefault(replica);
        return text;
    }

    public override string ToString() => string.Create(Length, _pieces, static (text, pieces) =>
    {
        foreach (var chunk in pieces.Chunks)
        {
            foreach (ref readonly var piece in chunk.Pieces.AsSpan(0, chunk.Count))
            {
                if (piece.IsDeleted) continue;
                pieces.Authors[piece.Author].Text.AsSpan(piece.Start, piece.Length).CopyTo(text);
                text = text[piece.Length..];
            }
        }
    });

    private TextPosition PositionOf(Element element) => new(_pieces.Authors[element.Author].Replica, element.Number);

    private TextPosition? NeighbourOf(Element element) => element.IsNone ? null : PositionOf(element);

    private Element ElementOf(TextPosition? position) =>
        position is { } known ? Element.Of(_pieces.AuthorOf(known.Replica), known.Number) : default;

    private bool IsKnown(TextPosition? position) => position is not { } known
        || (known.Number >= 0 && _pieces.Authors.Find(author => author.Replica == known.Replica)?.Count > known.Number);

    private bool IsReady(TextRun run) =>
        run.First.Number <= _pieces.Authors[_pieces.AuthorOf(run.First.Replica)].Count && IsKnown(run.Left) && IsKnown(run.Right);

    /// <summary>Records a deletion. Consecutive deletions are usually of one stretch, backwards or forwards.</summary>
    private void Remember(TextRange range)
    {
        if (_deleted.Count > 0 && _deleted[^1] is var last && last.First.Replica == range.First.Replica)
        {
            if (range.First.Number + range.Length == last.First.Number)
            {
                _deleted[^1] = new TextRange(range.First, range.Length + last.Length);
                return;
            }

            if (last.First.Number + last.Length == range.First.Number)
            {
                _deleted[^1] = last with { Length = last.Length + range.Length };
                return;
            }
        }

        _deleted.Add(range);
    }

    /// <summary>The runs of an author from a number on, in order.</summary>
    private IEnumerable<TextRun> RunsOf(int author, int from)
    {
        var typed = _pieces.Authors[author];
        while (from < typed.Count)
        {
            var slot = _pieces.PieceOf(Element.Of(author, from));
            var piece = slot.Chunk.Pieces[slot.Index];
            yield return new TextRun(
                new TextPosition(typed.Replica, from), piece.End - from,
                piece.IsDeleted ? null : new string(typed.Text, from, piece.End - from),
                NeighbourOf(from == piece.Start ? piece.Left : Element.Of(author, from - 1)), NeighbourOf(piece.Right));
            from = piece.End;
        }
    }

    private bool Integrate(TextRun run)
    {
        var author = _pieces.AuthorOf(run.First.Replica);
        var known = _pieces.Authors[author].Count - run.First.Number;
        if (known >= run.Length) return false;
        if (run.Length < 1 || (run.Text is { } text && text.Length != run.Length))
            throw new InvalidOperationException("changes whose text is missing");
        var piece = new Piece
        {
            Author = author,
            Start = run.First.Number + known,
            Length = run.Length - known,
            IsDeleted = run.Text is null,
            Left = known > 0 ? Element.Of(author, run.First.Number + known - 1) : ElementOf(run.Left),
            Right = ElementOf(run.Right),
        };
        _pieces.Insert(PlaceOf(piece), piece, run.Text is null ? new string('\0', piece.Length) : run.Text.AsSpan(known));
        return true;
    }

    /// <summary>The position of a piece among those that were typed between the same neighbors at the same time.</summary>
    private Slot PlaceOf(in Piece piece)
    {
        if (!piece.Right.IsNone) _pieces.Before(piece.Right);
        var place = piece.Left.IsNone ? _pieces.Start : _pieces.Behind(piece.Left);
        var isUndecided = false;
        for (var at = place; _pieces.AtPiece(at) is { } next; at = next with { Index = next.Index + 1 })
        {
            ref readonly var other = ref next.Chunk.Pieces[next.Index];
            if (!isUndecided) place = next;
            if (other.First == piece.Right) return place;
            if (other.Left != piece.Left)
            {
                // Typed behind something before this place: there the others' stretch ends.
                if (other.Left.IsNone || (!piece.Left.IsNone && _pieces.IsBefore(other.Left, piece.Left))) return place;
                continue;
            }

            if (other.Right == piece.Right)
            {
                if (_pieces.Authors[piece.Author].Replica < _pieces.Authors[other.Author].Replica) return place;
                isUndecided = false;
            }
            else
            {
                isUndecided = piece.Right.IsNone || (!other.Right.IsNone && _pieces.IsBefore(other.Right, piece.Right));
            }
        }

        return isUndecided ? place : End();
    }

    private Slot End() => new(_pieces.Chunks[^1], _pieces.Chunks[^1].Count);

    private bool Delete(TextRange range)
    {
        var isNew = false;
        var author = _pieces.AuthorOf(range.First.Replica);
        for (var (number, end) = (range.First.Number, range.First.Number + range.Length); number < end;)
        {
            var slot = _pieces.PieceOf(Element.Of(author, number));
            var piece = slot.Chunk.Pieces[slot.Index];
            if (piece.IsDeleted)
            {
                number = piece.End;
            }
            else if (piece.Start < number || piece.End > end)
            {
                _pieces.Before(Element.Of(author, piece.Start < number ? number : end));
            }
            else
            {
                number = piece.End;
                _pieces.Delete(slot);
                isNew = true;
            }
        }

        return isNew;
    }

    /// <summary>All characters in their order, the deleted ones as well, in the longest stretches that one author typed.</summary>
    private IEnumerable<(ulong Replica, int Start, int Length, bool IsDeleted)> Characters()
    {
        (ulong Replica, int Start, int Length, bool IsDeleted) last = default;
        foreach (var piece in _pieces.All)
        {
            var replica = _pieces.Authors[piece.Author].Replica;
            if (last.Length > 0 && last.Replica == replica && last.Start + last.Length == piece.Start && last.IsDeleted == piece.IsDeleted)
            {
                last.Length += piece.Length;
                continue;
            }

            if (last.Length > 0) yield return last;
            last = (replica, piece.Start, piece.Length, piece.IsDeleted);
        }

        if (last.Length > 0) yield return last;
    }
}
