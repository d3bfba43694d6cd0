using System.Buffers;

namespace Faultline.Systems.Journals;

/// <summary>A file of frames on a disk that may be full or fail: appended frames are kept in memory until they are durable.</summary>
/// <remarks>
/// Guarantees: 1. a frame is durable only when all frames before it are; 2. there is one request at a time, and a sync covers every frame
/// that was written before it began; 3. after a failed request, everything that is not durable is written again: a successful sync does not
/// restore what an earlier one has lost (Rebello et al., "Can Applications Recover from fsync Failures?", 2020); 4. nothing is written
/// while the file is being replaced, so that no frame can end up in the old one; 5. of two files, one is given up only when the other is
/// complete and durable.
/// </remarks>
/// <param name="file">The file.</param>
/// <param name="second">A second one that takes turns with it; null for none.</param>
public sealed class FrameFile(StorageFile file, StorageFile? second = null)
{
    /// <summary>The token of the request that empties the other file: no position is as low.</summary>
    private const long Emptying = -1;

    /// <summary>The least length of the parts in which a file is replaced, in bytes: a short one has one.</summary>
    private const int PartBytes = 1 << 20;

    private static readonly TimerKind RetryTimer = new("journal retry");
    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan MaxPause = TimeSpan.FromMilliseconds(500);

    private readonly Queue<Write> _notDurable = new();
    private StorageFile _file = file;
    private StorageFile? _other = second;
    private StoredContent? _first;
    private bool _needsOther;
    private bool _otherIsEmpty = true;
    private long _aloneFrom;
    private TimeSpan _pause = FirstPause;
    private Replacement? _replacement;
    private bool _isBusy;
    private bool _isReading;
    private long _written;
    private long _offset;
    private uint _epoch;
    private int _frames;

    /// <summary>The position of the newest record. Positions count appended records and rewritings, and never decrease.</summary>
    public long Appended { get; private set; }

    /// <summary>The position up to which everything is durable.</summary>
    public long Durable { get; private set; }

    /// <summary>
    /// The reason why the disk accepts no writes at the moment: <see cref="StorageStatus.Full"/> or failed; otherwise ok.
    /// </summary>
    public StorageStatus Trouble { get; private set; }

    /// <summary>The number of bytes waiting in memory for the disk.</summary>
    public long BytesWaiting { get; private set; }

    /// <summary>The number of durable frames in the file, or in the new one while it is being replaced.</summary>
    private int DurableFrames => _frames - (int)(Appended - Math.Max(Durable, _replacement?.Position ?? 0));

    /// <summary>The content of a new file.</summary>
    /// <param name="payloads">The initial payloads.</param>
    public static byte[] Format(params IReadOnlyList<ReadOnlyMemory<byte>> payloads)
    {
        var content = new ArrayBufferWriter<byte>();
        foreach (var part in FormatInParts(payloads.Count, payloads)) content.Write(part.Span);
        return content.WrittenSpan.ToArray();
    }

    /// <summary>The content of a new file in parts, for a file that is too long for one array.</summary>
    /// <param name="count">The number of payloads.</param>
    /// <param name="payloads">The initial payloads.</param>
    public static IEnumerable<ReadOnlyMemory<byte>> FormatInParts(int count, IEnumerable<ReadOnlyMemory<byte>> payloads) =>
        Parts(epoch: 1, count, payloads);

    /// <summary>Whether a timer is the file's own.</summary>
    public static bool Owns(TimerKey timer) => timer.Kind == RetryTimer;

    /// <summary>Asks for the content; <see cref="Recover"/> takes it.</summary>
    public void Load(NodeContext context)
    {
        _isReading = true;
        context.Read(_first is null ? _file : _other!, 0);
    }

    /// <summary>
    /// Takes the content, which is durable. Unless it is damaged, new frames are appended to it; a damaged file must be replaced first.
    /// </summary>
    /// <returns>
    /// The content of the file, or of both files together; null if there is more to read, or if a failed read is repeated.
    /// </returns>
    public FrameContent? Recover(NodeContext context, in StorageCompletion completion)
    {
        if (completion.Status == StorageStatus.Failed)
        {
            TryLater(context, StorageStatus.Failed);
            return null;
        }

        EndTrouble();
        if (_other is not null && _first is null)
        {
            _first = completion.Content;
            Load(context);
            return null;
        }

        _isReading = false;
        var second = _first is null || completion.Status == StorageStatus.Missing ? null : completion.Content;
        var content = FrameContent.Create(_first ?? completion.Content, second);
        _first = null;
        var current = content.Current;
        (_epoch, _frames, _offset) = (Math.Max(current.Epoch, content.Other?.Epoch ?? 0), current.Frames, current.ReadableBytes);
        (_needsOther, _otherIsEmpty) = (content.NeedsOther, !content.OtherHasContent);
        if (content.IsInSecond) (_file, _other) = (_other!, _file);
        if (content.Damage is not null) return content;
        _written = Durable = Appended = current.Payloads.Count;

        // Whatever stands behind the readable frames is gone for good before anything new is written.
        if (!current.IsClean) ReplaceBy(context, current.Payloads);
        Continue(context);
        return content;
    }

    /// <summary>Appends a frame, and makes it durable as soon as possible.</summary>
    /// <returns>Its position.</returns>
    public long Append(NodeContext context, ReadOnlySpan<byte> payload)
    {
        Invariant.Holds(_frames > 0, $"a damaged file is replaced before anything is appended: {_file} was not");
        var bytes = Frame.Write(_epoch, _frames, DurableFrames, payload);
        _frames++;
        var write = new Write(++Appended, _offset, bytes);
        KeepUntilDurable(write);
        _offset += bytes.Length;
        if (_replacement is null && Trouble == StorageStatus.Ok)
        {
            // Behind a slow disk many frames wait, and usually all of them are written.
            if (_written == Appended - 1) WriteOut(context, write);
            else WriteOut(context);
        }

        Continue(context);
        return Appended;
    }

    /// <summary>Replaces the whole file, atomically.</summary>
    /// <returns>The position at which the new content is durable.</returns>
    public long Replace(NodeContext context, IReadOnlyList<ReadOnlyMemory<byte>> payloads)
    {
        ReplaceBy(context, payloads);
        _aloneFrom = Appended;
        return Appended;
    }

    /// <summary>
    /// Continues in the other file, so that a large snapshot can be written there in parts, among other new frames. The current file is
    /// kept until <see cref="StandAlone"/>. If there is no free second file, everything continues here. If the other file is still needed
    /// because an earlier snapshot was not finished, the payloads that only the other file may have are appended here.
    /// </summary>
    /// <param name="context">The node's context.</param>
    /// <param name="payloads">
    /// The payloads that are needed besides the snapshot. Frames that are not durable yet are copied automatically.
    /// </param>
    public void Turn(NodeContext context, IReadOnlyList<ReadOnlyMemory<byte>> payloads)
    {
        if (_needsOther)
        {
            foreach (var payload in payloads) Append(context, payload.Span);
            return;
        }

        if (_other is null || _aloneFrom > 0 || _replacement is not null) return;
        (_file, _other) = (_other, _file);
        (_needsOther, _otherIsEmpty) = (true, false);
        ReplaceBy(context, [FrameContent.GoesOn, .. payloads, .. _notDurable.Select(static write => write.Payload)]);
    }

    /// <summary>Marks the file as complete. The other one is given up when the mark is durable.</summary>
    /// <returns>The position of the mark.</returns>
    public long StandAlone(NodeContext context)
    {
        if (_other is null) return Appended;
        return _aloneFrom = Append(context, FrameContent.StandsAlone.Span);
    }

    private void ReplaceBy(NodeContext context, IReadOnlyList<ReadOnlyMemory<byte>> payloads)
    {
        _epoch++;
        _frames = payloads.Count + 1;
        _notDurable.Clear();
        _offset = BytesWaiting = LengthOf(payloads);
        _replacement = new Replacement(++Appended, _offset, _epoch, payloads);
        Continue(context);
    }

    /// <summary>Takes in how a sync or a replacement ended.</summary>
    public void OnStorage(NodeContext context, in StorageCompletion completion)
    {
        Invariant.Holds(_isBusy, $"a file has one request at a time: {completion.Request} of {_file} ends, and none was made");
        _isBusy = false;
        if (completion.Token == Emptying)
        {
            // If that failed, the only harm is that the file takes up space until the next turn.
            _otherIsEmpty = true;
            Continue(context);
            return;
        }

        if (completion.Status != StorageStatus.Ok)
        {
            TryLater(context, completion.Status);
            return;
        }

        EndTrouble();
        Invariant.Holds(completion.Token <= Appended, $"only what was appended is durable: {completion.Token} of {Appended}");
        Durable = Math.Max(Durable, completion.Token);
        if (_aloneFrom > 0 && _aloneFrom <= Durable) (_aloneFrom, _needsOther) = (0, false);
        if (_replacement?.Position <= Durable)
        {
            BytesWaiting -= _replacement.Length;
            _replacement = null;
        }

        if (_replacement is null)
        {
            while (_notDurable.TryPeek(out var write) && write.Position <= Durable)
            {
                _notDurable.Dequeue();
                BytesWaiting -= write.Bytes.Length;
            }

            Invariant.Holds(
                _notDurable.Count > 0 || BytesWaiting == 0, $"bytes that wait are those of frames: {BytesWaiting} without any in {_file}");
            WriteOut(context);
        }

        Continue(context);
    }

    /// <summary>The pause after a failure is over.</summary>
    public void OnTimer(NodeContext context)
    {
        if (_isReading)
        {
            Load(context);
            return;
        }

        _written = Durable;
        if (_replacement is null) WriteOut(context);
        Ask(context);
    }

    private static long LengthOf(IReadOnlyList<ReadOnlyMemory<byte>> payloads) =>
        Frame.ExtraBytes + payloads.Sum(static payload => (long)Frame.ExtraBytes + payload.Length);

    /// <summary>
    /// The content of a whole file. Each part is made when it is written, as all of them may need more memory than there is, and is valid
    /// until the next one.
    /// </summary>
    private static IEnumerable<ReadOnlyMemory<byte>> Parts(uint epoch, int count, IEnumerable<ReadOnlyMemory<byte>> payloads)
    {
        var part = new ArrayBufferWriter<byte>();
        foreach (var (place, payload) in payloads.Prepend(default).Index())
        {
            part.Advance(Frame.Write(part.GetSpan(Frame.ExtraBytes + payload.Length), epoch, place, count + 1, payload.Span));
            if (part.WrittenCount < PartBytes && place < count) continue;
            yield return part.WrittenMemory;
            part.ResetWrittenCount();
        }
    }

    private void KeepUntilDurable(in Write write)
    {
        _notDurable.Enqueue(write);
        BytesWaiting += write.Bytes.Length;
    }

    private void WriteOut(NodeContext context)
    {
        if (_written >= Appended) return;
        foreach (var write in _notDurable)
            if (write.Position > _written)
                WriteOut(context, write);
    }

    private void WriteOut(NodeContext context, in Write write)
    {
        Invariant.Holds(_replacement is null, $"nothing is written to a file that is being replaced: {write.Position} to {_file}");
        context.Write(_file, write.Offset, write.Bytes);
        _written = write.Position;
    }

    private void Continue(NodeContext context)
    {
        if (_isBusy || Trouble != StorageStatus.Ok) return;
        if (!_otherIsEmpty && !_needsOther && _aloneFrom == 0) EmptyOther(context);
        else if (Durable < Appended) Ask(context);
    }

    private void EmptyOther(NodeContext context)
    {
        _isBusy = true;
        byte[] content = [.. Frame.Write(0, 0, 2, []), .. Frame.Write(0, 1, 2, FrameContent.Emptied.Span)];
        context.Replace(_other!, content, Emptying);
    }

    private void Ask(NodeContext context)
    {
        _isBusy = true;
        if (_replacement is not var (position, _, epoch, payloads)) context.Sync(_file, _written);
        else context.Replace(_file, Parts(epoch, payloads.Count, payloads), position);
    }

    private void TryLater(NodeContext context, StorageStatus trouble)
    {
        Trouble = trouble;
        context.SetTimer(RetryTimer, _pause);
        _pause = _pause + _pause < MaxPause ? _pause + _pause : MaxPause;
    }

    private void EndTrouble() => (Trouble, _pause) = (StorageStatus.Ok, FirstPause);

    /// <summary>A frame that is not durable.</summary>
    /// <param name="Position">Its position.</param>
    /// <param name="Offset">Its offset in the file.</param>
    /// <param name="Bytes">The bytes.</param>
    private readonly record struct Write(long Position, long Offset, ReadOnlyMemory<byte> Bytes)
    {
        /// <summary>The payload of a single frame.</summary>
        public ReadOnlyMemory<byte> Payload => Bytes[Frame.HeadBytes..^Frame.MarkBytes];
    }

    /// <summary>A new content that is not durable.</summary>
    /// <param name="Position">Its position.</param>
    /// <param name="Length">Its length in bytes.</param>
    /// <param name="Epoch">The file's epoch from then on.</param>
    /// <param name="Payloads">The payloads of its frames.</param>
    private sealed record Replacement(long Position, long Length, uint Epoch, IReadOnlyList<ReadOnlyMemory<byte>> Payloads);
}
