using System.Formats.Tar;
using System.Globalization;
using System.Runtime.Versioning;
using System.Text;

namespace Faultline.Workbench.Images;

/// <summary>An entry of a layer.</summary>
/// <param name="Type">Its kind.</param>
/// <param name="Name">Its path, as the layer has it.</param>
/// <param name="LinkName">Where it leads, if it is a link.</param>
/// <param name="Mode">Its permissions.</param>
/// <param name="Owner">Its user and group.</param>
/// <param name="Time">Its last change.</param>
internal sealed record LayerEntry(
    TarEntryType Type, string Name, string LinkName, UnixFileMode Mode, (int User, int Group) Owner, DateTime Time)
{
    public bool IsFile => Type is TarEntryType.RegularFile or TarEntryType.V7RegularFile or TarEntryType.ContiguousFile;
}

/// <summary>A layer in the cache: the list of its entries, and each file under the number of its entry.</summary>
/// <remarks>Images have hard links to these files, so a layer takes its space once.</remarks>
/// <param name="folder">Its folder.</param>
[UnsupportedOSPlatform("windows")]
internal sealed class StoredLayer(string folder)
{
    private const int Block = 512, SizeAt = 124, SizeLength = 12, TypeAt = 156;

    /// <summary>Gets the size of its archive without compression.</summary>
    public long Size => long.Parse(File.ReadAllText(folder + "/size"), CultureInfo.InvariantCulture);

    /// <summary>Reads the next entry of an archive; null at its end, which some tools leave out.</summary>
    /// <exception cref="InvalidDataException">The archive is damaged.</exception>
    public static TarEntry? Next(TarReader reader)
    {
        try
        {
            var entry = reader.GetNextEntry();
            return (entry?.Name + entry?.LinkName).Contains('\0', StringComparison.Ordinal)
                ? throw new InvalidDataException("a name has a zero byte")
                : entry;
        }
        catch (EndOfStreamException)
        {
            return null;
        }
        catch (Exception error) when (error is FormatException or OverflowException or ArgumentException
            or InvalidOperationException or NotSupportedException)
        {
            throw new InvalidDataException(error.Message, error);
        }
    }

    /// <summary>Gets its entries in their order, each with the path that its content has if it is a file.</summary>
    public IEnumerable<(LayerEntry Entry, string Content)> Entries()
    {
        using var list = new BinaryReader(File.OpenRead(folder + "/entries"));
        for (var (number, length) = (0, list.BaseStream.Length); list.BaseStream.Position < length; number++)
        {
            yield return (
                new LayerEntry(
                    (TarEntryType)list.ReadByte(), list.ReadString(), list.ReadString(), (UnixFileMode)list.ReadInt32(),
                    (list.ReadInt32(), list.ReadInt32()), new DateTime(list.ReadInt64(), DateTimeKind.Utc)),
                ContentOf(number));
        }
    }

    /// <summary>Fills its empty folder.</summary>
    /// <param name="layer">The archive.</param>
    /// <param name="digest">The digest that the archive must have.</param>
    /// <exception cref="InvalidDataException">It is damaged.</exception>
    public void Write(LayerStream layer, string digest)
    {
        using var list = new BinaryWriter(File.Create(folder + "/entries"));
        using var reader = new TarReader(layer, leaveOpen: true);
        var buffer = new byte[128 << 10];
        for (var number = 0; NextOf(reader, layer) is { } tar; number++)
        {
            LayerTree.CheckCount(number);
            var entry = new LayerEntry(
                tar.EntryType, tar.Name, tar.LinkName, tar.Mode, (tar.Uid, tar.Gid), tar.ModificationTime.UtcDateTime);
            Write(list, entry);
            using var file = entry.IsFile
                ? File.OpenHandle(ContentOf(number), FileMode.CreateNew, FileAccess.Write, FileShare.ReadWrite)
                : null;
            for (var at = 0L; tar.DataStream?.Read(buffer) is > 0 and var count; at += count)
            {
                if (file is not null) RandomAccess.Write(file, buffer.AsSpan(0, count), at);
            }

            if (file is null) continue;
            File.SetUnixFileMode(file, (entry.Mode & (UnixFileMode)0b111_111_111) | UnixFileMode.UserRead);
            File.SetLastWriteTimeUtc(file, entry.Time);
        }

        if (layer.Finish() != digest) throw new InvalidDataException("its content does not match its digest");
        File.WriteAllText(folder + "/size", layer.Position.ToString(CultureInfo.InvariantCulture));
    }

    private static void Write(BinaryWriter list, LayerEntry entry)
    {
        list.Write((byte)entry.Type);
        list.Write(entry.Name);
        list.Write(entry.LinkName);
        foreach (var number in (int[])[(int)entry.Mode, entry.Owner.User, entry.Owner.Group]) list.Write(number);
        list.Write(entry.Time.Ticks);
    }

    /// <summary>
    /// <see cref="TarReader"/> ends a PAX record at the first line break, and not at its length. Extended attributes
    /// can have any bytes. Nobody reads them, so theirs are replaced.
    /// </summary>
    private static TarEntry? NextOf(TarReader reader, LayerStream layer)
    {
        var start = (int)(-layer.Position & (Block - 1));
        var head = layer.Peek(start + Block);
        if (head.Length == start + Block && head[start + TypeAt] == (byte)TarEntryType.ExtendedAttributes
            && Encoding.ASCII.GetString(head.Slice(start + SizeAt, SizeLength)).Trim('\0', ' ') is [_, ..] size
            && size.All(static digit => char.IsBetween(digit, '0', '7'))
            && Convert.ToInt64(size, 8) is <= InputLimits.WrittenBytes and var length)
        {
            var rest = layer.Peek(start + Block + (int)length)[(start + Block)..];
            while (rest.IndexOf((byte)' ') is > 0 and var space
                && int.TryParse(rest[..space], CultureInfo.InvariantCulture, out var end)
                && end > space + 1 && end <= rest.Length)
            {
                if (rest[space..].StartsWith(" SCHILY.xattr."u8)) rest[..(end - 1)].Replace((byte)'\n', (byte)'?');
                rest = rest[end..];
            }
        }

        return Next(reader);
    }

    private string ContentOf(int number) => FormattableString.Invariant($"{folder}/{number}");
}
