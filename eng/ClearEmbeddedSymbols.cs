using System;
using System.IO;
using Microsoft.Build.Framework;
using Microsoft.Build.Utilities;

/// <summary>Overwrites the symbols in an assembly with zeros, which take no room in a package. Nothing else in the file moves.</summary>
public sealed class ClearEmbeddedSymbols : Task
{
    // An entry of the debug directory, and the offsets of its fields (the PE format, and its additions for portable symbols).
    private const int EntryBytes = 28, VersionAt = 8, TypeAt = 12, SizeAt = 16, DataAt = 24;
    private const int Version = 0x01000100, EmbeddedSymbols = 17, Signature = 0x4244504D;

    [Required]
    public string Path { get; set; }

    public override bool Execute()
    {
        var file = File.ReadAllBytes(Path);
        int NumberAt(int place) => BitConverter.ToInt32(file, place);
        for (var entry = 0; entry <= file.Length - EntryBytes; entry++)
        {
            if (NumberAt(entry + TypeAt) != EmbeddedSymbols || NumberAt(entry + VersionAt) != Version) continue;
            var (data, size) = (NumberAt(entry + DataAt), NumberAt(entry + SizeAt));
            if (data < 0 || size < sizeof(int) || size > file.Length - data || NumberAt(data) != Signature) continue;
            Array.Clear(file, data, size);
            Array.Clear(file, entry, EntryBytes);

            // The file may be a link to that of the build.
            File.Delete(Path);
            File.WriteAllBytes(Path, file);
            break;
        }

        return true;
    }
}
