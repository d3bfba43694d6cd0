using System.Buffers;
using Faultline.Internet.Offload;
using Faultline.Internet.Offload.Devices;
using Faultline.Internet.Offload.Servers;
using Faultline.Model.Messages;
using Faultline.Model.Nodes;
using Faultline.Model.Systems;

namespace Faultline.Internet.Tests.Offload;

/// <summary>Other programs may send the nodes anything that has the form of a message.</summary>
public sealed class StrangerTests
{
    private static readonly OffloadSystem System = new();
    private static readonly NodeId Stranger = NodeId.Node(9);

    private readonly StillWorld _world = new(System, Cluster.Create(3, 0, System.RealOptions(new Dictionary<string, string>())));

    [Fact]
    public void Messages_without_their_sound_or_text_are_ignored()
    {
        foreach (var node in new[] { 1, 2, 3 })
            foreach (var message in new SpeechMessage[] { new SoundPart(1, 0, 60, 5, 1000, null!), new SpeechText(1, null!), new FirstWords(1, null!) })
                _world.Deliver(Stranger, NodeId.Node(node), Receive(message));

        Assert.DoesNotContain(_world.Sent, static sent => sent.To == Stranger);
    }

    [Theory]
    [InlineData(-1, 4)]
    [InlineData(3, 8)]
    [InlineData(1001, 4)]
    [InlineData(int.MaxValue, 4)]
    public void A_device_keeps_its_window_whatever_a_server_says_it_has(int next, int parts)
    {
        var context = new NodeContext(NodeId.Node(3), new(1));
        var upload = new Upload(Stranger, new Clip(1, 1, new byte[1000], 0), partLength: 10);
        upload.Send(context, TimeSpan.FromSeconds(1));

        upload.OnTaken(context, new PartsTaken(1, next, WasAsked: true), TimeSpan.FromSeconds(1));
        upload.OnTaken(context, new PartsTaken(1, next is 3 ? 4 : next, WasAsked: false), TimeSpan.FromSeconds(1));

        Assert.Equal(parts, upload.Parts);
    }

    [Fact]
    public void A_server_holds_no_more_bytes_than_a_recording_has()
    {
        byte[] sound = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];
        var first = Part(0, 6);
        var clip = new ReceivedClip(Stranger, first, deadline: 0);

        Assert.False(clip.Add(first, hasGaps: false));
        Assert.False(clip.Add(Part(1, 6), hasGaps: false));
        Assert.True(clip.Add(Part(6, 4), hasGaps: false));
        Assert.Equal(sound, clip.Whole());

        SoundPart Part(int at, int length) => new(1, at, sound.Length, Sound.DigestOf(sound), 1000, sound[at..(at + length)]);
    }

    private static Message Receive(Message message)
    {
        var output = new ArrayBufferWriter<byte>();
        System.Codec.Encode(message, output);
        Assert.True(System.Codec.TryDecode(output.WrittenSpan, out var received));
        return received;
    }
}
