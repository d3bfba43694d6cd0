using Faultline.Model.Nodes;
using Faultline.Model.Randomness;
using Faultline.Programs.Live.Networks;

namespace Faultline.Programs.Tests.Sockets;

public sealed class FrameTests
{
    /// <summary>The kernel's header, then Ethernet, IP from 10.0.0.1, and TCP from port 80 with "hello".</summary>
    private static Frame Whole => new(Convert.FromHexString(
        "00000000000000000000" + "02420a01000202420a0000010800" + "4500002d00000000400600000a0000010a010002"
        + "00509c40ffffffff00000007501101f400000000" + "68656c6c6f"));

    [Fact]
    public void A_frame_has_the_fields_of_its_segment()
    {
        var frame = Whole;

        Assert.True(frame.IsTcp);
        Assert.Equal((uint.MaxValue, 7u, 500), (frame.Sequence, frame.Acknowledged, frame.Window));
        Assert.Equal("hello"u8.ToArray(), frame.Payload.ToArray());
    }

    [Fact]
    public void No_bytes_make_it_read_past_its_end()
    {
        var (random, packets) = (new Prng(1), 0);

        for (var i = 0; i < 20_000; i++)
        {
            var bytes = Whole.Bytes[..(1 + random.Below(Whole.Bytes.Length))];
            for (var flips = 0; flips < 3; flips++) bytes[random.Below(bytes.Length)] = (byte)random.Below(256);
            var frame = new Frame(bytes);
            if (frame.AskedAddress is not null) frame.ReplyOf(NodeId.Node(1));
            if (frame.IsIp && frame.Payload.Length < bytes.Length) packets++;
        }

        Assert.InRange(packets, 1_000, 19_000);
    }
}
