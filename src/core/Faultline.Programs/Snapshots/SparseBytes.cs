using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;
using Microsoft.Win32.SafeHandles;

namespace Faultline.Programs.Snapshots;

/// <summary>The content of a file or of memory, without its holes.</summary>
internal sealed class SparseBytes
{
    public const int Page = 4096;

    /// <summary>Smaller arrays would be moved by each collection, and larger ones be kept for a few pages.</summary>
    private const int MaxPart = 1 << 20;

    /// <summary>Reads bytes from a place, and returns their number.</summary>
    public delegate int Reader(ulong place, Span<byte> bytes);

    public List<(ulong Place, ReadOnlyMemory<byte> Bytes)> Parts { get; } = [];

    /// <summary>Gets the number of bytes that it keeps.</summary>
    public long Size { get; private set; }

    /// <summary>Reads a file.</summary>
    /// <exception cref="IOException">It cannot be read.</exception>
    public static SparseBytes Of(string path, long length)
    {
        var content = new SparseBytes();
        if (length == 0) return content;
        using var file = SandboxFiles.OpenLink(path, O_RDONLY | O_NONBLOCK)
            ?? throw SandboxFiles.NotOpened(Path.GetFileName(path));
        var (number, end) = (file.DangerousGetHandle(), 0L);
        while (end < length && Libc.Call(SystemCall.lseek, number, end, SEEK_DATA) is >= 0 and var start)
        {
            end = Libc.Call(SystemCall.lseek, number, start, SEEK_HOLE);
            content.Add(
                new Block((ulong)start, (ulong)(end - start)),
                (place, bytes) => RandomAccess.Read(file, bytes, (long)place), keepsZeros: false);
        }

        return content;
    }

    /// <summary>Adds a range, as far as it can be read.</summary>
    /// <param name="range">The range.</param>
    /// <param name="read">Reads it.</param>
    /// <param name="keepsZeros">Whether pages of zeros count, because something else is behind them.</param>
    public void Add(Block range, Reader read, bool keepsZeros)
    {
        for (var done = 0UL; done < range.Length; done += MaxPart)
        {
            var bytes = GC.AllocateUninitializedArray<byte>((int)Math.Min(MaxPart, range.Length - done));
            var part = bytes.AsMemory(0, read(range.Address + done, bytes));
            bool Counts(int at) => keepsZeros
                || part.Span[at..Math.Min(at + Page, part.Length)].ContainsAnyExcept((byte)0);
            var count = Parts.Count;
            foreach (var (first, pages) in Runs((part.Length + Page - 1) / Page, page => Counts(page * Page)))
            {
                var end = Math.Min((first + pages) * Page, part.Length);
                Parts.Add((range.Address + done + (ulong)(first * Page), part[(first * Page)..end]));
            }

            if (Parts.Count > count) Size += bytes.Length;
        }
    }

    public void WriteTo(SafeFileHandle file)
    {
        foreach (var (place, bytes) in Parts) RandomAccess.Write(file, bytes.Span, (long)place);
    }

    /// <summary>Finds the stretches of pages that count.</summary>
    public static IEnumerable<(int First, int Count)> Runs(int pages, Func<int, bool> counts)
    {
        for (var page = 0; page < pages; page++)
        {
            var first = page;
            while (page < pages && counts(page)) page++;
            if (page > first) yield return (first, page - first);
        }
    }
}
