using Faultline.Simulation.Disks;
using Faultline.Simulation.Faults;
using static System.FormattableString;

namespace Faultline.Programs.Disks;

/// <summary>
/// Damages one file silently, as in "Redundancy Does Not Imply Fault Tolerance" (Ganesan et al., 2017).
/// </summary>
internal static class FileDamage
{
    private const int SectorBytes = DiskFile.SectorBytes;

    /// <summary>Damages sectors that have data: zeros are mostly room for later.</summary>
    /// <returns>The number of damaged sectors, and a sentence without the name of the file.</returns>
    public static (long Sectors, string Words) Strike(RealFile file, DiskCorruptionFault fault, Prng random)
    {
        if (fault.Damage == SectorDamage.LostWrite) return LoseWrite(file);
        (long Offset, byte[] Bytes)[] sectors =
        [
            .. new SavedFile(file).Parts
                .SelectMany(static part => part.Bytes.ToArray().Chunk(SectorBytes)
                    .Select((bytes, number) => (Offset: part.Offset + ((long)number * SectorBytes), Bytes: bytes)))
                .Where(static sector => sector.Bytes.AsSpan().ContainsAnyExcept((byte)0)),
        ];
        if (sectors.Length == 0) return (0, "");
        random.Shuffle(sectors.AsSpan());
        if (fault.Damage == SectorDamage.Cut)
        {
            var (length, end) = (file.Length, sectors[0].Offset);
            file.Resize(end);
            return ((length - end + SectorBytes - 1) / SectorBytes,
                Invariant($"it was cut from {length:N0} to {end:N0} bytes"));
        }

        var ranges = new List<string>();
        foreach (var (offset, before) in sectors.Take(fault.Sectors ?? 1).OrderBy(static sector => sector.Offset))
        {
            var bytes = before.ToArray();
            SimulatedDisk.Damage(bytes, fault.Damage, random.Pick(sectors).Bytes, random);
            if (bytes.SequenceEqual(before)) continue;
            file.Write(offset, bytes);
            ranges.Add(Invariant($"{offset:N0} to {offset + bytes.Length:N0}"));
        }

        var more = ranges.Count > 3 ? " and more" : "";
        return (ranges.Count, $"bytes {string.Join(", ", ranges.Take(3))}{more} were damaged ({fault.DamageWord})");
    }

    private static (long Sectors, string Words) LoseWrite(RealFile file)
    {
        var (before, count) = file.LastWrite!.Value;
        var now = file.Before(before.Offset, count).Bytes;
        var old = new byte[now.Length];
        before.Bytes[..Math.Min(before.Bytes.Length, old.Length)].CopyTo(old);
        if (now.Span.SequenceEqual(old)) return (0, "");
        file.Write(before.Offset, old);
        return (
            (old.Length + SectorBytes - 1) / SectorBytes,
            Invariant($"the write of bytes {before.Offset:N0} to {before.Offset + old.Length:N0} never reached the disk"));
    }
}
