using System.Buffers;
using System.Buffers.Binary;
using Faultline.Systems.Journals;

namespace Faultline.Internet.Shared;

/// <summary>
/// Numbered items on a disk, such as a queue. Changes that are committed together survive a power loss together or not at all.
/// </summary>
/// <remarks>
/// All items are in memory as well. Their journal is rewritten while it grows: the remaining items go into a second file in parts, among
/// new changes.
/// </remarks>
/// <param name="first">The file of the journal.</param>
/// <param name="second">The one that takes turns with it.</param>
/// <param name="rewriteAfter">The number of bytes after which the journal is rewritten, besides twice the size of the items.</param>
/// <param name="read">Creates an item from its bytes.</param>
internal sealed class DurableItems<TItem>(StorageFile first, StorageFile second, long rewriteAfter, Func<byte[], TItem> read)
    where TItem : class, IDurableItem
{
    /// <summary>The number of bytes copied to the new file at once, so that other requests need not wait long for the disk.</summary>
    private const int MaxCopied = 1 << 18;

    private readonly FrameFile _frames = new(first, second);
    private readonly ArrayBufferWriter<byte> _batch = new();
    private readonly SortedDictionary<long, TItem> _items = [];
    private readonly Queue<(long Position, Action<NodeContext> Then)> _waiting = new();
    private long _written;
    private Queue<long>? _toCopy;
    private long _copied;

    private enum Change : byte
    {
        Put = 1,
        State = 2,
        Remove = 3,
    }

    /// <summary>The items by their numbers, in order.</summary>
    public IReadOnlyDictionary<long, TItem> Items => _items;

    /// <summary>
    /// The reason why the disk accepts no writes at the moment: <see cref="StorageStatus.Full"/> or failed; otherwise ok.
    /// </summary>
    public StorageStatus Trouble => _frames.Trouble;

    /// <summary>Whether the items were read.</summary>
    public bool IsReady { get; private set; }

    /// <summary>The reason why the items cannot be used, if durable ones may be missing; otherwise null.</summary>
    public string? Damage { get; private set; }

    /// <summary>The total size of the items in bytes.</summary>
    public long Bytes { get; private set; }

    /// <summary>The content of a disk before the first start.</summary>
    public static InitialFile Format(StorageFile first) => new(first, FrameFile.Format());

    /// <summary>See <see cref="Node.CheckInvariants"/>.</summary>
    public void CheckInvariants()
    {
        Invariant.Holds(
            _items.Count > 0 ? Bytes >= 0 : Bytes == 0, $"the size of a queue is that of its items: {Bytes} bytes in {_items.Count}");
        Invariant.Holds(
            !_waiting.TryPeek(out var next) || next.Position > _frames.Durable, $"nothing waits for what is durable: {_waiting.Count} do");
    }

    /// <summary>Reads the items; <see cref="OnStorage"/> takes them.</summary>
    public void Load(NodeContext context) => _frames.Load(context);

    /// <summary>Adds an item with the next commit.</summary>
    public void Put(long number, TItem item)
    {
        var isNew = _items.TryAdd(number, item);
        Invariant.Holds(isNew, $"each item has its own number: {number} is taken");
        Bytes += item.Bytes.Length;
        WriteWhole(number, item);
    }

    /// <summary>Keeps the state of an item with the next commit, unless it was removed.</summary>
    public void Update(long number)
    {
        if (_items.TryGetValue(number, out var item)) Write(Change.State, number, item.SaveState());
    }

    /// <summary>Removes an item with the next commit.</summary>
    public void Remove(long number)
    {
        if (!_items.Remove(number, out var item)) return;
        Bytes -= item.Bytes.Length;
        Write(Change.Remove, number, []);
    }

    /// <summary>Writes the changes since the last commit.</summary>
    /// <returns>The position at which they are durable.</returns>
    public long Commit(NodeContext context)
    {
        if (_batch.WrittenCount == 0) return _frames.Appended;
        Invariant.Holds(IsReady, $"a journal is recovered before it is written: {_batch.WrittenCount} bytes come before");
        _written += _batch.WrittenCount;
        var position = _frames.Append(context, _batch.WrittenSpan);
        _batch.ResetWrittenCount();
        return position;
    }

    /// <summary>Runs an action once all commits so far are durable.</summary>
    public void WhenDurable(NodeContext context, Action<NodeContext> then)
    {
        if (_frames.Durable >= _frames.Appended) then(context);
        else _waiting.Enqueue((_frames.Appended, then));
    }

    /// <summary>Handles a disk completion.</summary>
    public void OnStorage(NodeContext context, in StorageCompletion completion)
    {
        if (completion.Request != StorageRequest.Read) _frames.OnStorage(context, completion);
        else if (_frames.Recover(context, completion) is { } content) Load(content);
        if (IsReady) Rewrite(context);
        while (_waiting.TryPeek(out var next) && next.Position <= _frames.Durable)
        {
            _waiting.Dequeue();
            next.Then(context);
        }
    }

    /// <summary>Passes on a timer if it belongs to the journal.</summary>
    /// <returns>Whether it does.</returns>
    public bool OnTimer(NodeContext context, TimerKey timer)
    {
        if (!FrameFile.Owns(timer)) return false;
        _frames.OnTimer(context);
        return true;
    }

    private void Load(FrameContent content)
    {
        Invariant.Holds(!IsReady && _items.Count == 0, $"recovery happens once, before any change: there are {_items.Count} items");
        Damage = content.Damage;
        if (Damage is not null) return;
        IsReady = true;
        foreach (var payload in content.Payloads)
        {
            _written += payload.Length;
            for (var rest = payload.Span; rest.Length > 0;) rest = Apply(rest);
        }
    }

    private ReadOnlySpan<byte> Apply(ReadOnlySpan<byte> changes)
    {
        const int numberAt = 1, lengthAt = 9, bodyAt = 13;
        var number = BinaryPrimitives.ReadInt64LittleEndian(changes[numberAt..]);
        var body = changes.Slice(bodyAt, BinaryPrimitives.ReadInt32LittleEndian(changes[lengthAt..]));
        var item = _items.GetValueOrDefault(number);
        if ((Change)changes[0] == Change.State)
        {
            // It may stand before the item, whose copy then has it as well.
            item?.LoadState(body);
        }
        else
        {
            if (_items.Remove(number)) Bytes -= item!.Bytes.Length;
            if ((Change)changes[0] == Change.Put)
            {
                _items.Add(number, item = read(body.ToArray()));
                Bytes += item.Bytes.Length;
            }
        }

        return changes[(bodyAt + body.Length)..];
    }

    private void WriteWhole(long number, TItem item)
    {
        Write(Change.Put, number, item.Bytes.Span);
        Write(Change.State, number, item.SaveState());
    }

    private void Write(Change change, long number, ReadOnlySpan<byte> body)
    {
        Span<byte> head = stackalloc byte[1 + sizeof(long) + sizeof(int)];
        head[0] = (byte)change;
        BinaryPrimitives.WriteInt64LittleEndian(head[1..], number);
        BinaryPrimitives.WriteInt32LittleEndian(head[(1 + sizeof(long))..], body.Length);
        _batch.Write(head);
        _batch.Write(body);
    }

    /// <summary>Begins a new journal if most of this one is of no use, and copies the next part if the one before is durable.</summary>
    private void Rewrite(NodeContext context)
    {
        if (_frames.Durable < _copied) return;
        if (_toCopy is null)
        {
            if (_written < rewriteAfter + (2 * Bytes)) return;
            _toCopy = new Queue<long>(_items.Keys);
            _written = 0;
            _frames.Turn(context, []);
        }

        while (_batch.WrittenCount < MaxCopied && _toCopy.TryDequeue(out var number))
            if (_items.TryGetValue(number, out var item))
                WriteWhole(number, item);
        _copied = Commit(context);
        if (_toCopy.Count > 0) return;
        _toCopy = null;
        _copied = _frames.StandAlone(context);
    }
}
