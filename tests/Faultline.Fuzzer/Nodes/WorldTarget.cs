using System.Buffers;
using Faultline.Fuzzer.Engine;
using Faultline.Internet.Tests;
using Faultline.Model.Messages;
using Faultline.Model.Nodes;
using Faultline.Model.Systems;

namespace Faultline.Fuzzer.Nodes;

/// <summary>
/// The nodes of a served system in virtual time, new for each input. They must not fail, must keep their invariants, and all that they send
/// must have a form on the wire.
/// </summary>
/// <param name="system">The system.</param>
/// <param name="nodes">The number of nodes.</param>
/// <param name="pauses">The times that can pass after a packet, in milliseconds.</param>
/// <param name="options">The options that differ from those of a served system.</param>
internal abstract class WorldTarget(SystemDefinition system, int nodes, int[] pauses, params (string Name, string Value)[] options) : Target
{
    private const int MaxMessages = 200_000;

    private readonly ArrayBufferWriter<byte> _output = new();

    protected SystemDefinition System => system;

    protected Cluster Cluster { get; init; } = Cluster.Create(nodes, 0, system.RealOptions(options.ToDictionary()));

    public override void Run(Packet[] input)
    {
        var (world, written) = (Begin(), 0);
        world.Stepped = _ =>
        {
            Require(world.Sent.Count < MaxMessages, "messages multiply");
            for (; written < world.Sent.Count; written++) OnSent(world, world.Sent[written].From, world.Sent[written].To, world.Sent[written].Message);
        };
        foreach (var packet in input)
        {
            Send(world, packet, Packet.Choose(Cluster.Nodes, packet.To));
            world.Pass(TimeSpan.FromMilliseconds(Packet.Choose(pauses, packet.Pause)));
        }
    }

    protected virtual StillWorld Begin() => new(system, Cluster, hasClients: false);

    /// <summary>Hands a packet to a node as its sockets do.</summary>
    protected abstract void Send(StillWorld world, Packet packet, NodeId to);

    protected virtual void OnSent(StillWorld world, NodeId from, NodeId to, Message message) =>
        Require(system.Codec.TryDecode(Encode(message), out _), "a node has sent what cannot be read");

    protected ReadOnlySpan<byte> Encode(Message message)
    {
        _output.ResetWrittenCount();
        system.Codec.Encode(message, _output);
        return _output.WrittenSpan;
    }
}
