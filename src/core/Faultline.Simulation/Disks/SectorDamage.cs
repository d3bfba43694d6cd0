using System.Text.Json;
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
}

/// <summary>Converts a kind of damage to and from text such as <c>bit-flips</c>.</summary>
public sealed class SectorDamageConverter()
    : TextConverter<SectorDamage>(TryParse, "bit-flips, garbage or misdirected", "a valid kind of sector damage")
{
    private static readonly string[] Words = ["bit-flips", "garbage", "misdirected"];

    public override void Write(Utf8JsonWriter writer, SectorDamage value, JsonSerializerOptions options) =>
        writer.WriteStringValue(InWords(value));

    internal static string InWords(SectorDamage damage) => Words[(int)damage];

    private static bool TryParse(string? text, out SectorDamage damage)
    {
        damage = (SectorDamage)Array.IndexOf(Words, text);
        return damage >= 0;
    }
}
