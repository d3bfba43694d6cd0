using Faultline.Fuzzer.Engine;
using Faultline.Internet.Offload;
using Faultline.Internet.Offload.Devices;
using Faultline.Internet.Tests;
using Faultline.Model.Messages;
using Faultline.Model.Nodes;

namespace Faultline.Fuzzer.Nodes;

/// <summary>Datagrams to two recognition servers and a device, while a user sends sound files.</summary>
internal sealed class SpeechTarget() : WorldTarget(new OffloadSystem(devices: 1), Nodes, [5, 0, 1, 300, 2000, 20_000])
{
    private const int Nodes = 3;
    private const int User = 15;

    public override IEnumerable<Packet[]> Samples
    {
        get
        {
            var (world, sound) = (Begin(), new Packet(new byte[3000], User, Pause: 1));
            Send(world, sound, default);
            world.Pass(TimeSpan.FromSeconds(5));
            Packet[] packets =
            [
                .. world.Sent.Where(static sent => sent.Message is SpeechMessage).DistinctBy(static sent => sent.Message.GetType())
                    .Select(sent => new Packet(Encode(sent.Message).ToArray(), sent.From.Number - 1, sent.To.Number - 1)),
            ];
            return [packets, .. packets.Select(packet => new[] { sound, packet })];
        }
    }

    protected override void Send(StillWorld world, Packet packet, NodeId to)
    {
        if (packet.From == User && packet.Bytes.Length > 0) world.Begin(Cluster.Nodes[^1], new RecognizeSound(packet.Bytes));
        else if (System.Codec.TryDecode(packet.Bytes, out var message)) world.Deliver(NodeId.Node(1 + packet.From), to, message);
    }

    protected override StillWorld Begin()
    {
        var world = base.Begin();
        world.Outside = static message => message is SoundBatch batch ? new BatchTexts(batch.Batch, [.. batch.Sounds.Select(static _ => "one")]) : null;
        return world;
    }

    protected override void OnSent(StillWorld world, NodeId from, NodeId to, Message message)
    {
        if (message is not SoundBatch) base.OnSent(world, from, to, message);
    }
}
