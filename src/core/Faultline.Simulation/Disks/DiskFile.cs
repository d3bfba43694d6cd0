using System.Runtime.InteropServices;
using Faultline.Simulation.Faults;

namespace Faultline.Simulation.Disks;

/// <summary>A file: its durable content, and the later changes in their order.</summary>
/// <remarks>
/// Changes are numbered. From the first change that does not fit on the disk, changes are refused until a request has reported this to the
/// node. The file therefore contains the first part of the writes, without a hole.
/// </remarks>
public sealed class DiskFile
{
    /// <summary>The size of a sector in bytes, which is damaged as a whole.</summary>
    public const int SectorBytes = 512;

    private readonly List<Change> _pending = [];
    private byte[] _durable = [];
    private byte[] _spare = [];
    private int _durableLength;
    private byte[]? _image;
    private bool _isShared;
    private bool _exists;
    private long _inherited;
    private long _refusedFrom = long.MaxValue;
    private StorageStatus _failure;

    /// <summary>The length that a reader sees, in bytes.</summary>
    public long Length { get; private set; }

    /// <summary>The number of the newest change; a sync makes everything up to it durable.</summary>
    public long Issued { get; private set; }

    /// <summary>Whether a power loss could take something back.</summary>
    public bool HasUnsyncedWrites => _pending.Count > 0 || Opened is { IsClean: false };

    /// <summary>The number of the newest change by an earlier process that may not be durable; null if there is none.</summary>
    public long? Inherited => _pending.Count > 0 && _pending[0].Number <= _inherited ? _inherited : null;

    /// <summary>Whether the file exists, even if it is empty.</summary>
    public bool Exists => _exists || _pending.Count > 0;

    /// <summary>The fault that fills the disk, until a request has reported this to the node; null if changes are not refused.</summary>
    public FaultEffect? RefusedBy { get; private set; }

    /// <summary>The number of failed requests. A failure also fails all requests in progress.</summary>
    public int Failures { get; private set; }

    /// <summary>The number of durable sectors.</summary>
    public int Sectors => (_durableLength + SectorBytes - 1) / SectorBytes;

    /// <summary>The file as code has it that opens files; null if no such code has used it.</summary>
    internal OpenedFiles.OpenedFile? Opened { get; set; }

    /// <summary>Refuses a change because the disk is full.</summary>
    /// <param name="by">The fault that filled the disk.</param>
    public void Refuse(FaultEffect by)
    {
        Issued++;
        if (RefusedBy is null) (_refusedFrom, RefusedBy) = (Issued, by);
        by.Add(EffectUnit.WritesRefused, 1);
    }

    /// <summary>Writes where the file ends or before, as nodes do.</summary>
    /// <exception cref="InvalidOperationException">The write would leave a hole.</exception>
    public void Write(long offset, ReadOnlyMemory<byte> bytes)
    {
        if (offset > Length)
            throw new InvalidOperationException($"a write at offset {offset} would leave a hole: the file has {Length} bytes");
        SyncOpened();
        _image = null;
        _pending.Add(new Change(++Issued, false, offset, bytes));
        Length = Math.Max(Length, offset + bytes.Length);
    }

    /// <summary>Writes bytes anywhere, as a program does that has the file open. A hole before them holds zeros.</summary>
    /// <remarks>The disk's model says what a power loss keeps of it. A file without a disk keeps all.</remarks>
    public void WriteAt(long offset, byte[] bytes)
    {
        var before = Opened?.Before(offset, bytes.Length);
        Put(offset, bytes);
        if (bytes.Length > 0) Opened?.Owner.Cache.Wrote(Opened, before!.Value, bytes.Length, Opened.Owner.Now);
    }

    /// <summary>Reads bytes at any offset, like a program that has the file open.</summary>
    /// <returns>The number of bytes read.</returns>
    public int ReadAt(long offset, Span<byte> target)
    {
        var count = (int)Math.Clamp(Length - offset, 0, target.Length);
        if (count > 0) (_pending.Count == 0 ? _durable : _image ??= Read()).AsSpan((int)offset, count).CopyTo(target);
        return count;
    }

    /// <summary>Makes the file shorter, or longer with zeros at its end.</summary>
    /// <inheritdoc cref="WriteAt" path="/remarks"/>
    public void Resize(long length)
    {
        var before = Opened?.Before(length, long.MaxValue);
        Cut(length);
        if (before?.Length != length)
            Opened?.Owner.Cache.Changed(new LengthChange(Opened, before!.Value), Opened.Owner.Now);
        if (length == 0) Opened?.Owner.Cache.Emptied(Opened);
    }

    /// <summary>A program has closed it. If it was emptied before, ext4 then begins to write it back.</summary>
    public void Close() => Opened?.Owner.Cache.Closed(Opened, Opened.Owner.Now);

    /// <summary>Replaces the whole content, atomically.</summary>
    public void Replace(ReadOnlyMemory<byte> bytes)
    {
        SyncOpened();
        _image = null;
        _pending.Add(new Change(++Issued, true, 0, bytes));
        Length = bytes.Length;
    }

    /// <summary>Makes all changes up to a number durable.</summary>
    public void Sync(long upTo)
    {
        SyncOpened();
        SyncRequested(upTo);
    }

    /// <summary>Changes the content itself. What a node has written before reaches the disk first.</summary>
    internal void Put(long offset, byte[] bytes)
    {
        SyncRequested(Issued);
        Apply(new Change(0, false, offset, bytes));
        RefreshContent();
    }

    /// <summary>Changes the length itself.</summary>
    internal void Cut(long length)
    {
        Put(length, []);
        Length = _durableLength = (int)length;
    }

    /// <summary>Makes all durable that was changed through an open file.</summary>
    internal void SyncOpened() => Opened?.Owner.Cache.Complete(Opened.BeginSync());

    /// <summary>Makes the writes and replacements of a node durable, up to a number.</summary>
    internal void SyncRequested(long upTo)
    {
        var count = CountUpTo(upTo);
        for (var i = 0; i < count; i++) Apply(_pending[i]);
        _pending.RemoveRange(0, count);
        Invariant.Holds(
            _pending.Count > 0 || Length == _durableLength, $"a sync changes nothing that readers see: {_durableLength} of {Length} bytes");
    }

    /// <summary>
    /// The reason why a request must fail, whatever the device does now; <see cref="StorageStatus.Ok"/> if it can succeed.
    /// </summary>
    internal StorageStatus Obstacle(DiskRequest request)
    {
        if (request.UpTo >= _refusedFrom)
        {
            ForgetRefusals();
            Failures++;
            return _failure = StorageStatus.Full;
        }

        // A replacement brings everything along, so it does not depend on what failed before it.
        return request.Kind == StorageRequest.Sync && request.Failures != Failures ? _failure : StorageStatus.Ok;
    }

    /// <summary>Lets a sync fail: a random part of the changes becomes durable, and the rest is lost.</summary>
    /// <returns>The number of lost bytes of unsynced writes.</returns>
    public long FailSync(long upTo, Prng random)
    {
        Failures++;
        _failure = StorageStatus.Failed;
        var lost = Survive(CountUpTo(upTo), random);
        RefreshContent();
        return lost;
    }

    /// <summary>Lets a replacement fail: the old content remains, and all writes after the replacement are lost.</summary>
    /// <returns>The number of lost bytes of unsynced writes.</returns>
    public long FailReplace(long number)
    {
        Failures++;
        _failure = StorageStatus.Failed;
        var first = _pending.FindIndex(change => change.Number == number);
        var lost = first < 0 ? 0 : DropFrom(first);
        RefreshContent();
        return lost;
    }

    /// <summary>The content that a reader sees now; null if the file does not exist.</summary>
    public byte[]? Read()
    {
        if (!Exists) return null;

        // A reader sees the same content that a sync would keep: build it in a copy, which has room for all of it from the start.
        var end = (long)_durableLength;
        foreach (var change in _pending) end = Math.Max(end, change.Offset + change.Bytes.Length);
        var copy = new DiskFile { _durable = new byte[end], _durableLength = _durableLength };
        _durable.AsSpan(0, _durableLength).CopyTo(copy._durable);
        foreach (var change in _pending) copy.Apply(change);
        Invariant.Holds(copy._durableLength == Length, $"a reader sees every change: {copy._durableLength} of {Length} bytes");
        return !copy._isShared && copy._durable.Length == copy._durableLength
            ? copy._durable
            : copy._durable.AsSpan(0, copy._durableLength).ToArray();
    }

    /// <summary>
    /// Handles a crash of the process on a running machine: the operating system keeps the writes, but a replacement in progress may not
    /// have been renamed, and then nothing after it was written.
    /// </summary>
    public void Crash(Prng random)
    {
        for (var i = 0; i < _pending.Count; i++)
        {
            if (!_pending[i].Replaces || random.Below(2) == 0) continue;
            DropFrom(i);
            break;
        }

        ForgetRefusals();
        _inherited = Issued;
        RefreshContent();
    }

    /// <summary>Handles a power loss: a random part of the changes that were not durable survives.</summary>
    /// <returns>The number of lost bytes of unsynced writes.</returns>
    public long LosePower(Prng random, bool keepsNothing)
    {
        var lost = keepsNothing ? DropFrom(0) : Survive(_pending.Count, random);
        Invariant.Holds(
            _pending.Count == 0, $"after a power loss each change is durable or gone: {_pending.Count} are neither");
        ForgetRefusals();
        RefreshContent();
        return lost;
    }

    /// <summary>The durable content of a sector; the last one of a file may be short.</summary>
    public Span<byte> Sector(int sector)
    {
        Own();
        _image = null;
        return _durable.AsSpan(sector * SectorBytes, Math.Min(SectorBytes, _durableLength - (sector * SectorBytes)));
    }

    /// <summary>Makes a random part of the first changes durable, and discards the rest of them.</summary>
    /// <returns>The number of discarded bytes.</returns>
    private long Survive(int count, Prng random)
    {
        var lost = 0L;
        var fate = random.Below(3);
        var survivors = fate == 1 ? random.Below(count + 1) : 0;
        for (var i = 0; i < count; i++)
        {
            var change = _pending[i];
            var kept = fate switch
            {
                // Nothing had reached the platter.
                0 => 0,

                // The first few had, and the next one in part.
                1 => i < survivors ? change.Bytes.Length : i == survivors ? random.Below(change.Bytes.Length + 1) : 0,

                // The device had reordered them.
                _ => random.Below(2) == 0 ? change.Bytes.Length : random.Below(change.Bytes.Length + 1),
            };
            if (change.Replaces) kept = kept == change.Bytes.Length && fate != 0 ? kept : 0;
            lost += change.Bytes.Length - kept;
            if (kept > 0) Apply(change with { Bytes = change.Bytes[..kept] });

            // Writes after a failed replacement went to a file that never got its name.
            if (change.Replaces && kept == 0)
            {
                lost += DropFrom(i + 1);
                break;
            }
        }

        _pending.RemoveRange(0, Math.Min(count, _pending.Count));
        return lost;
    }

    /// <summary>The current state of the file, for observers.</summary>
    public DiskFileView View(string name) => new(
        name, _durable.AsSpan(0, _durableLength).ToArray(), Read() ?? [], _pending.Count,
        _pending.Sum(static change => (long)change.Bytes.Length));

    private int CountUpTo(long number)
    {
        var count = 0;
        while (count < _pending.Count && _pending[count].Number <= number) count++;
        return count;
    }

    private long DropFrom(int first)
    {
        var lost = 0L;
        for (var i = first; i < _pending.Count; i++) lost += _pending[i].Bytes.Length;
        _pending.RemoveRange(first, _pending.Count - first);
        return lost;
    }

    private void ForgetRefusals() => (_refusedFrom, RefusedBy) = (long.MaxValue, null);

    /// <summary>Lets readers see what is left after changes were lost.</summary>
    private void RefreshContent()
    {
        _image = null;
        Length = _durableLength;
        foreach (var change in _pending)
        {
            var end = change.Offset + change.Bytes.Length;
            Length = change.Replaces ? end : Math.Max(Length, end);
        }
    }

    private void Apply(in Change change)
    {
        _exists = true;

        // A node that replaces a file does not change the array afterwards, so many nodes that write the same content may share it.
        if (change.Replaces && MemoryMarshal.TryGetArray(change.Bytes, out var whole) && whole.Count == whole.Array!.Length)
        {
            if (!_isShared) _spare = _durable;
            (_durable, _durableLength, _isShared) = (whole.Array, whole.Count, true);
            return;
        }

        var end = checked((int)(change.Offset + change.Bytes.Length));
        Own(end);
        if (change.Replaces) _durableLength = 0;
        if (change.Offset > _durableLength) _durable.AsSpan(_durableLength, (int)change.Offset - _durableLength).Clear();
        change.Bytes.Span.CopyTo(_durable.AsSpan((int)change.Offset));
        _durableLength = change.Replaces ? end : Math.Max(_durableLength, end);
    }

    /// <summary>Makes sure that the array with the durable content is not shared, and has enough room.</summary>
    /// <remarks>
    /// A journal that is emptied and written again grows to the same size each time, so the array that it had before is kept for it.
    /// </remarks>
    private void Own(int length = 0)
    {
        if (!_isShared && length <= _durable.Length) return;
        length = Math.Max(length, _durableLength);
        var own = _isShared && length <= _spare.Length ? _spare
            : new byte[Math.Max(length, _isShared ? 0 : Math.Min(2L * _durable.Length, 1 << 30))];
        _durable.AsSpan(0, _durableLength).CopyTo(own);
        (_durable, _spare, _isShared) = (own, [], false);
    }

    private readonly record struct Change(long Number, bool Replaces, long Offset, ReadOnlyMemory<byte> Bytes);
}
