using System.Buffers;
using System.IO.MemoryMappedFiles;

namespace Faultline.Runtime.Storage;

/// <summary>A large file as memory that the system takes back whenever it needs it, instead of an array on the heap.</summary>
/// <remarks>
/// A node reads its journal once, at its start, and needs the memory for its state. The mapping ends when a garbage collection finds it
/// unused. The file must not become shorter before that: it counts as open, so <see cref="FreedFile"/> leaves it complete. A span
/// alone does not count as a use: keep the content, or a memory of it, for as long as the span.
/// </remarks>
public sealed unsafe class MappedFile : MemoryManager<byte>
{
    /// <summary>The size from which it is worthwhile.</summary>
    public const int MinBytes = 16 << 20;

    private readonly MemoryMappedViewAccessor _view;
    private readonly int _length;

    private MappedFile(MemoryMappedViewAccessor view, int length) => (_view, _length) = (view, length);

    /// <summary>Maps a file.</summary>
    /// <param name="path">The file.</param>
    /// <param name="length">Its length in bytes.</param>
    /// <returns>Its content.</returns>
    /// <exception cref="IOException">It cannot be opened.</exception>
    public static StoredContent Open(string path, long length)
    {
        var handle = File.OpenHandle(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
        using var file = MemoryMappedFile.CreateFromFile(
            handle, null, 0, MemoryMappedFileAccess.Read, HandleInheritability.None, leaveOpen: false);
        return new StoredContent(
            length, (offset, count) => new MappedFile(file.CreateViewAccessor(offset, count, MemoryMappedFileAccess.Read), count).Memory);
    }

    public override Span<byte> GetSpan() => new(Start, _length);

    public override MemoryHandle Pin(int elementIndex = 0) => new(Start + elementIndex, pinnable: this);

    public override void Unpin()
    {
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing) _view.Dispose();
    }

    private byte* Start => (byte*)_view.SafeMemoryMappedViewHandle.DangerousGetHandle() + _view.PointerOffset;
}
