using System.Buffers.Binary;
using System.Globalization;
using System.Text;
using Faultline.Internet.Shared;

namespace Faultline.Internet.Phone.Charges;

/// <summary>An answered call for which the caller pays, on the disk of the caller's switch.</summary>
internal sealed class Charge(byte[] bytes) : IDurableItem
{
    private const long Open = -1;

    /// <summary>Its number on this switch.</summary>
    public long Number { get; set; }

    /// <summary>The id that phones give the call.</summary>
    public string CallId { get; } = Encoding.UTF8.GetString(bytes).Split('\n')[^1];

    /// <summary>The duration of the call; null while it lasts. Zero if it is unknown because the switch failed.</summary>
    public TimeSpan? Lasted { get; set; }

    public ReadOnlyMemory<byte> Bytes => bytes;

    /// <summary>Begins to charge for a call.</summary>
    /// <param name="caller">The address of the caller.</param>
    /// <param name="called">The number that was called.</param>
    /// <param name="answered">The time at which the call was answered.</param>
    /// <param name="callId">The id of the call.</param>
    public static Charge Create(string caller, string called, DateTimeOffset answered, string callId) =>
        new(Encoding.UTF8.GetBytes($"{answered.ToString("O", CultureInfo.InvariantCulture)}\n{caller}\n{called}\n{callId}"));

    public byte[] SaveState()
    {
        var state = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64LittleEndian(state, Lasted?.Ticks ?? Open);
        return state;
    }

    public void LoadState(ReadOnlySpan<byte> state) =>
        Lasted = BinaryPrimitives.ReadInt64LittleEndian(state) is var ticks and not Open ? new TimeSpan(ticks) : null;
}
