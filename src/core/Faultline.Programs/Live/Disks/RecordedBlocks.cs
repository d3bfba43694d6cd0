namespace Faultline.Programs.Live.Disks;

/// <summary>The blocks of a disk in memory, with each write since the last flush. Any thread may use it.</summary>
/// <param name="blocks">The blocks that are not all zeros, by their numbers. No array ever changes.</param>
internal sealed class RecordedBlocks(Dictionary<long, byte[]> blocks)
{
    public const int BlockBytes = 4096;

    private readonly Lock _lock = new();

    /// <summary>The writes, each with what it has replaced. One without blocks is a flush.</summary>
    private readonly List<(long Block, byte[]? Before)[]> _record = [];

    /// <summary>Gets or sets whether a flush no longer ends the record, because the power has failed.</summary>
    public bool KeepsAll { get; set; }

    /// <summary>Gets or sets how long the next write takes.</summary>
    public TimeSpan Stall { get; set; }

    public void Read(long offset, Span<byte> bytes)
    {
        bytes.Clear();
        lock (_lock)
        {
            foreach (var (number, from, done, count) in Parts(offset, bytes.Length))
                blocks.GetValueOrDefault(number)?.AsSpan(from, count).CopyTo(bytes[done..]);
        }
    }

    public void Write(long offset, ReadOnlySpan<byte> bytes)
    {
        if (Stall > TimeSpan.Zero) Thread.Sleep(Stall);
        Stall = TimeSpan.Zero;
        List<(long, byte[]?)> write = [];
        lock (_lock)
        {
            foreach (var (number, from, done, count) in Parts(offset, bytes.Length))
            {
                var before = blocks.GetValueOrDefault(number);
                var content = before?.ToArray() ?? new byte[BlockBytes];
                bytes.Slice(done, count).CopyTo(content.AsSpan(from));
                write.Add((number, before));
                Set(blocks, number, content.ContainsAnyExcept((byte)0) ? content : null);
            }

            _record.Add([.. write]);
        }
    }

    public void Flush()
    {
        lock (_lock)
        {
            if (KeepsAll) _record.Add([]);
            else _record.Clear();
        }
    }

    /// <summary>
    /// Copies the blocks as they were in the course of the record: at first, at each flush, and last.
    /// </summary>
    /// <param name="others">For how many of the other writes at most it also copies them.</param>
    public List<Dictionary<long, byte[]>> Versions(int others)
    {
        lock (_lock)
        {
            var (content, step) = (new Dictionary<long, byte[]>(blocks), 1 + (_record.Count / (others + 1)));
            List<Dictionary<long, byte[]>> versions = [];
            for (var i = _record.Count - 1; i >= 0; i--)
            {
                var isLast = i == _record.Count - 1 || _record[i + 1] is [];
                if (_record[i] is [_, ..] && (isLast || i % step == 0)) versions.Add(new(content));
                foreach (var (number, before) in _record[i]) Set(content, number, before);
            }

            return [content, .. Enumerable.Reverse(versions)];
        }
    }

    /// <summary>Splits a request at the ends of blocks. Direct I/O can ask for single sectors.</summary>
    private static IEnumerable<(long Block, int From, int Done, int Count)> Parts(long offset, int length)
    {
        for (int done = 0, count; done < length; done += count)
        {
            var from = (int)((offset + done) % BlockBytes);
            count = Math.Min(BlockBytes - from, length - done);
            yield return ((offset + done) / BlockBytes, from, done, count);
        }
    }

    private static void Set(Dictionary<long, byte[]> all, long number, byte[]? content)
    {
        if (content is null) all.Remove(number);
        else all[number] = content;
    }
}
