using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Faultline.Exploring.Storage;

/// <summary>A list that grows at its end. Its newest items are in memory, and all others in a temporary file.</summary>
/// <remarks>Several threads may read it while none adds to it.</remarks>
/// <typeparam name="T">The type of the items.</typeparam>
/// <param name="memory">The number of bytes that it may keep in memory.</param>
internal sealed class Spool<T>(long memory) : IDisposable where T : unmanaged
{
    private const int FirstLength = 1 << 8;

    private readonly long _maxInMemory = Math.Clamp(memory / Unsafe.SizeOf<T>(), FirstLength, int.MaxValue / Unsafe.SizeOf<T>());
    private T[] _newest = new T[FirstLength];
    private int _inMemory;
    private long _inFile;
    private SafeFileHandle? _file;

    public long Count => _inFile + _inMemory;

    public void Add(params ReadOnlySpan<T> items)
    {
        while (!items.IsEmpty)
        {
            if (_inMemory == _newest.Length) MakeRoom();
            var count = Math.Min(items.Length, _newest.Length - _inMemory);
            items[..count].CopyTo(_newest.AsSpan(_inMemory));
            _inMemory += count;
            items = items[count..];
        }
    }

    /// <summary>Reads as many items as there are from a place on, and as fit into a buffer.</summary>
    public Span<T> Read(long start, Span<T> buffer)
    {
        var items = buffer[..(int)Math.Min(buffer.Length, Count - start)];
        var old = (int)Math.Clamp(_inFile - start, 0, items.Length);
        var offset = start * Unsafe.SizeOf<T>();
        for (var bytes = MemoryMarshal.AsBytes(items[..old]); !bytes.IsEmpty;)
        {
            var count = RandomAccess.Read(_file!, bytes, offset);
            if (count == 0) throw new IOException("a temporary file is shorter than what was written to it");
            bytes = bytes[count..];
            offset += count;
        }

        if (old < items.Length) _newest.AsSpan((int)(start + old - _inFile), items.Length - old).CopyTo(items[old..]);
        return items;
    }

    public void Clear() => (_inMemory, _inFile) = (0, 0);

    public void Dispose() => _file?.Dispose();

    private void MakeRoom()
    {
        if (_newest.Length < _maxInMemory)
        {
            Array.Resize(ref _newest, (int)Math.Min(2L * _newest.Length, _maxInMemory));
            return;
        }

        RandomAccess.Write(_file ??= CreateFile(), MemoryMarshal.AsBytes(_newest.AsSpan()), _inFile * Unsafe.SizeOf<T>());
        (_inFile, _inMemory) = (Count, 0);
    }

    /// <summary>Creates a file without a name, so that nothing is left even if the process is killed.</summary>
    private static SafeFileHandle CreateFile()
    {
        var path = Path.GetTempFileName();
        var file = File.OpenHandle(path, FileMode.Open, FileAccess.ReadWrite, FileShare.Delete);
        File.Delete(path);
        return file;
    }
}
