using Faultline.Fuzzer.Engine;
using Faultline.Serving.Offload;

namespace Faultline.Fuzzer.Nodes;

/// <summary>Sound files: each is refused with a reason, or has sound.</summary>
internal sealed class WavTarget : Target
{
    public static byte[] Sample { get; } =
        [.. "RIFF"u8, 52, 0, 0, 0, .. "WAVEfmt "u8, 16, 0, 0, 0, 1, 0, 1, 0, 0x80, 0x3E, 0, 0, 0, 0x7D, 0, 0, 2, 0, 16, 0, .. "LIST"u8, 1, 0, 0, 0, 0, 0, .. "data"u8, 4, 0, 0, 0, 1, 2, 3, 4];

    public override int MaxPackets => 1;

    public override IEnumerable<Packet[]> Samples => [[new Packet(Sample)]];

    public override void Run(Packet[] input) => Require(WavFile.TryRead(input[0].Bytes, out var sound) is not null || sound.Length > 0, "a file without sound was accepted");
}
