using System.Runtime.InteropServices;

namespace Faultline.Testing.Files;

/// <summary>A part of a simulated file in memory (<see cref="System.IO.MemoryMappedFiles.MemoryMappedFile"/>).</summary>
/// <remarks>
/// Changes in memory reach the file when the code flushes or closes the view, or reads the file. Until then the end of the process loses
/// them.
/// </remarks>
internal sealed unsafe class FileMap
{
    private static readonly Dictionary<nint, FileMap> All = [];

    private readonly OpenPath _file;
    private readonly long _offset;
    private readonly int _length;
    private readonly nint _memory;
    private readonly bool _isShared;

    private FileMap(OpenPath file, long offset, int length, bool isShared)
    {
        (_file, _offset, _length, _isShared) = (file, offset, length, isShared);
        var page = (nuint)Environment.SystemPageSize;
        _memory = (nint)NativeMemory.AlignedAlloc(((nuint)length + page - 1) / page * page, page);
        Memory.Clear();
        _file.ReadStored(_offset, Memory);
    }

    private Span<byte> Memory => new((void*)_memory, _length);

    /// <summary>Forgets the maps of an earlier simulation.</summary>
    public static void Begin() => All.Clear();

    /// <summary>Maps a part of a file.</summary>
    /// <returns>The address.</returns>
    public static nint Add(OpenPath file, long offset, long length, bool isShared)
    {
        var map = new FileMap(file, offset, checked((int)length), isShared);
        All.Add(map._memory, map);
        return map._memory;
    }

    /// <summary>Finds the map that begins at an address; null if it is the machine's memory.</summary>
    public static FileMap? Find(nint address) => All.GetValueOrDefault(address);

    /// <summary>Writes the changes of all maps of a file.</summary>
    public static void SaveAll(OpenPath file)
    {
        if (All.Count == 0) return;
        foreach (var map in All.Values.Where(map => map._file.IsSame(file)).OrderBy(static map => map._offset).ToArray()) map.Save();
    }

    /// <summary>Shows what was written to a file in its maps.</summary>
    public static void ShowAll(OpenPath file, long offset, ReadOnlySpan<byte> bytes)
    {
        if (All.Count == 0) return;
        foreach (var map in All.Values)
        {
            var start = Math.Max(offset, map._offset);
            var end = Math.Min(offset + bytes.Length, map._offset + map._length);
            if (start < end && map._file.IsSame(file))
                bytes[(int)(start - offset)..(int)(end - offset)].CopyTo(map.Memory[(int)(start - map._offset)..]);
        }
    }

    /// <summary>Writes what has changed in memory.</summary>
    private void Save()
    {
        if (!_isShared) return;
        var length = (int)Math.Clamp(_file.Length - _offset, 0, _length);
        var before = new byte[length];
        _file.ReadStored(_offset, before);
        var now = Memory[..length];
        var start = now.CommonPrefixLength(before);
        if (start == length) return;
        var end = length;
        while (now[end - 1] == before[end - 1]) end--;
        _file.Write(_offset + start, now[start..end].ToArray());
    }

    /// <summary>Writes what has changed in memory, and makes it durable.</summary>
    /// <returns>The error; 0 if there is none.</returns>
    public long Sync()
    {
        Save();
        return _isShared ? _file.Sync() : 0;
    }

    /// <summary>Unmaps it.</summary>
    public void Remove()
    {
        Save();
        All.Remove(_memory);
        NativeMemory.AlignedFree((void*)_memory);
    }
}
