using System.Text.Json.Serialization;
using Faultline.Simulation.Networks;

namespace Faultline.Simulation.Disks;

/// <summary>The kinds of damage to a sector.</summary>
[JsonConverter(typeof(SectorDamageConverter))]
public enum SectorDamage
{
    /// <summary>One to eight flipped bits.</summary>
    BitFlips,

    /// <summary>Random bytes.</summary>
    Garbage,

    /// <summary>The content of another sector: a write went to the wrong place.</summary>
    Misdirected,

    /// <summary>Zeros.</summary>
    Zeros,

    /// <summary>The file ends before the sector. Only for Linux programs.</summary>
    Cut,

    /// <summary>
    /// The content from before the last write, which never reached the disk. Only for Linux programs.
    /// </summary>
    LostWrite,
}

/// <summary>Converts a kind of damage to and from text such as <c>bit-flips</c>.</summary>
public sealed class SectorDamageConverter() : WordConverter<SectorDamage>(
    "a valid kind of sector damage", "bit-flips", "garbage", "misdirected", "zeros", "cut", "lost-write");
