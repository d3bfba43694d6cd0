using System.Runtime.InteropServices;

namespace Faultline.Testing.Files;

/// <summary>A folder whose entries are being read, in alphabetical order.</summary>
/// <param name="entries">The names, and whether each is a folder.</param>
internal sealed class OpenFolder(SortedDictionary<string, bool> entries) : IDisposable
{
    private const int TypeOfFolder = 4;
    private const int TypeOfFile = 8;

    private readonly Queue<KeyValuePair<string, bool>> _entries = new(entries);
    private nint _name;

    /// <summary>Reads the next entry, whose name is valid until the next call; null at the end.</summary>
    public FolderEntry? Read()
    {
        Dispose();
        if (!_entries.TryDequeue(out var next)) return null;
        var (name, isFolder) = next;
        _name = Marshal.StringToCoTaskMemUTF8(name);
        return new FolderEntry(_name, System.Text.Encoding.UTF8.GetByteCount(name), isFolder ? TypeOfFolder : TypeOfFile);
    }

    public void Dispose()
    {
        Marshal.FreeCoTaskMem(_name);
        _name = 0;
    }
}

/// <summary>An entry of a folder as the runtime reads it.</summary>
[StructLayout(LayoutKind.Sequential)]
internal readonly record struct FolderEntry(nint Name, int NameBytes, int Type);
