using static System.FormattableString;

namespace Faultline.Simulation.Disks;

/// <summary>What one file has lost in a power loss, for a sentence about it.</summary>
/// <param name="formerLength">The length that programs saw before.</param>
internal sealed class FileLoss(long formerLength)
{
    private readonly List<(long Start, long End, PageWrite Write)> _lost = [];
    private PageWrite _newestKept;

    /// <summary>What lost bytes read as, where the file had none before; null if there are no such bytes.</summary>
    public string? Filling { get; set; }

    /// <summary>The number of written bytes that are lost.</summary>
    public long Bytes => _lost.Sum(static part => part.End - part.Start);

    /// <summary>The number of the newest write that has lost something; 0 for none.</summary>
    public long Newest => _lost.Select(static part => part.Write.Number).DefaultIfEmpty().Max();

    /// <summary>A part of a write is lost.</summary>
    public void Lose(PageWrite write, long start, long end) => _lost.Add((start, end, write));

    /// <summary>A part of a write is on the disk.</summary>
    public void Keep(PageWrite write)
    {
        if (write.Number > _newestKept.Number) _newestKept = write;
    }

    /// <summary>Gets the sentence; null if nothing is lost.</summary>
    /// <param name="length">The length on the disk.</param>
    /// <param name="change">The first change of the length that is lost; null for none.</param>
    public string? Words(long length, LengthChange? change)
    {
        List<string> parts = _lost.Count == 0 ? [] : [LostBytes()];
        if (change is not null)
            parts.Add($"the change of its length {PowerFailure.At(change.Time)} was not synced, and was taken back");
        if (length != formerLength) parts.Add(Invariant($"it has {length:N0} bytes instead of {formerLength:N0}"));
        return parts.Count == 0 ? null : string.Join("; ", parts);
    }

    private string LostBytes()
    {
        var ranges = new List<(long Start, long End)>();
        foreach (var (start, end, _) in _lost.OrderBy(static part => part.Start))
        {
            if (ranges is [.., var last] && start <= last.End) ranges[^1] = (last.Start, Math.Max(last.End, end));
            else ranges.Add((start, end));
        }

        var first = _lost.MinBy(static part => part.Write.Number).Write;
        var more = ranges.Count > 1
            ? Invariant($" and {ranges.Count - 1:N0} more range{(ranges.Count > 2 ? "s" : "")}")
            : "";
        var when = PowerFailure.At(first.Time) + (Newest > first.Number ? " or later" : "");
        var why = _lost.Exists(static part => part.Write.HasFailed) ? "and dropped by a failed sync" : "and not synced";
        var kept = _newestKept.Number > first.Number ? "; later writes were kept"
            : _newestKept.Number == first.Number ? "; the rest of that write was kept"
            : "";
        return Invariant($"bytes {ranges[0].Start:N0} to {ranges[0].End:N0}{more}, written {when} {why}, were lost")
            + (Filling is null ? "" : $" and read as {Filling}") + kept;
    }
}
