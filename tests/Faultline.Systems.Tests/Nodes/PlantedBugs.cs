using System.Collections;
using System.Globalization;
using System.Reflection;
using Faultline.Model.Nodes;
using Faultline.Simulation.Worlds;
using Faultline.Systems.Tests.Sweeps;
using Faultline.Workbench.Runs;

namespace Faultline.Systems.Tests.Nodes;

/// <summary>
/// Bugs that only an assertion finds. Each makes one value in a node wrong, as a mistake in its code would, and no user notices: every other
/// check passes. The assertion ends the run with the node, the time and the rule.
/// </summary>
public sealed class PlantedBugs
{
    private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(50);

    [Theory]
    [InlineData("kv-paxos", "leader.bytesInFlight", 1, "bytes in flight are the sum of the proposals")]
    [InlineData("kv-paxos", "leader.openingSlot", 1_000_000, "new commands follow all inherited values")]
    [InlineData("kv-paxos", "leader.Confirmation.SentRound", 1, "each unconfirmed round has the time")]
    [InlineData("paxos", "current.Acceptor.Promised.Number", -1_000_000, "nothing is accepted in a ballot above the promise")]
    [InlineData("kv-pbft", "requests.ofClient", 0, "each client has one waiting request")]
    [InlineData("kv-pbft", "n2.state.Log.window", -1, "batches are executed without a gap")]
    [InlineData("kv-quorum", "store.Hints.Count", 1, "each hint is for a replica")]
    [InlineData("kv-quorum", "store.journal.frames.Durable", 1_000, "a change counts as stored only after a sync")]
    [InlineData("kv-crdt", "journal.frames.Durable", 1, "nothing waits for what is durable")]
    [InlineData("kv-central", "store.need.Saved.Index", 1_000_000, "a snapshot has only applied commands")]
    [InlineData("kv-async", "n2.received", 1, "a backup has all that it has received")]
    [InlineData("kv-checkpoint", "bytesOfCommands", 1, "the size of the commands is their sum")]
    [InlineData("kv-checkpoint", "isReady", 1, "a server applies nothing before it is restored")]
    [InlineData("chat-hosted", "store.Machine.memberships", -1_000, "memberships are those of rooms")]
    [InlineData("chat-replicated", "machine.memberships", -1_000, "memberships are those of rooms")]
    [InlineData("streams", "connection.receiver.announcedEdge", 1_000_000, "a window never shrinks")]
    [InlineData("streams", "connection.sender.initial", 1_000_000, "data is accepted only after the handshake")]
    [InlineData("ids", "reservation.Bound.limit", 1_000, "nothing is used before its reservation is on the disk")]
    [InlineData("ids", "reservation.saved", 1_000_000, "a reservation only grows")]
    [InlineData("clocks", "Oscillator.drift", -100, "a monotonic clock never goes back")]
    [InlineData("bitcoin", "parts.Pool.graph.Bytes", 1, "the size of the mempool is that of its transactions")]
    [InlineData("bitcoin", "n2.book.tried.Count", -1, "each address is either new or tried")]
    [InlineData("dns", "lookups.lookups", 0, "a lookup has one query at a time")]
    [InlineData("mail", "store.Waiting", -1, "only stored mails wait")]
    [InlineData("phone", "exchange.current.Idle", 1, "a circuit is free or has a call")]
    [InlineData("phone", "charges.last", -1_000, "a charge is recorded before it ends")]
    [InlineData("gossip", "members.Table.Here", 1_000, "only known nodes are members")]
    [InlineData("offload", "isAtWork", 1, "a device works only for a user who waits")]
    [InlineData("offload", "isGathering", 1, "no recording waits at an idle server")]
    [InlineData("arena", "seats.0.newest", -1_000, "only commands that have arrived are executed")]
    [InlineData("arena", "briefings.0.Last", 1_000, "a tick has one snapshot, in order")]
    [InlineData("shared-page", "saved", 1, "only what a device has is saved")]
    [InlineData("shared-page", "isSaving", 1, "saves one version at a time")]
    public void Only_an_assertion_finds_it(string system, string path, long by, string rule)
    {
        var (world, _) = RunSetup.Create(Sweep.Of(system) with { Faults = "none" }).Build(new RunOptions());

        // Not every moment has a leader, a call or a query. The wrong value stays until something looks at it.
        for (var time = Step; world.Finding is null && time < TimeSpan.FromMinutes(1); time += Step)
        {
            world.RunUntil(time);
            Plant(world, path.Split('.'), by);
        }

        Assert.Contains(rule, world.Finding?.Message, StringComparison.Ordinal);
        Assert.False(world.Finding!.Node.IsNone);
    }

    /// <summary>Changes a value in the node that the path begins with, or in the first one that has such a value.</summary>
    private static void Plant(World world, string[] path, long by)
    {
        if (NodeId.TryParse(path[0], out var only))
        {
            TryChange(world.NodeOn(only), path.AsSpan(1), by, out _);
            return;
        }

        foreach (var host in world.Cluster.Nodes.Concat(world.Cluster.Clients))
            if (world.NodeOn(host) is { } node && TryChange(node, path, by, out _))
                return;
    }

    private static bool TryChange(object? from, ReadOnlySpan<string> path, long by, out object? changed)
    {
        changed = path.Length > 0 ? from : from switch
        {
            IDictionary { Count: > 0 } dictionary => Clear(dictionary),
            bool truth => !truth,
            long or int => Convert.ChangeType(Convert.ToInt64(from, CultureInfo.InvariantCulture) + by, from.GetType(), CultureInfo.InvariantCulture),
            _ => null,
        };
        if (path.Length == 0 || from is null) return changed is not null;
        if (from is IList list) return TryChange(list[int.Parse(path[0], CultureInfo.InvariantCulture)], path[1..], by, out _);
        if (FieldOf(from.GetType(), path[0]) is not { } field || !TryChange(field.GetValue(from), path[1..], by, out var value)) return false;
        field.SetValue(from, value);
        return true;
    }

    private static IDictionary Clear(IDictionary dictionary)
    {
        dictionary.Clear();
        return dictionary;
    }

    /// <summary>A field by the name that the source has for it: a field, a property, or a parameter of the constructor.</summary>
    private static FieldInfo? FieldOf(Type? type, string name)
    {
        for (; type is not null; type = type.BaseType)
            foreach (var field in type.GetFields(BindingFlags.Instance | BindingFlags.NonPublic | BindingFlags.Public | BindingFlags.DeclaredOnly))
                if (string.Equals(field.Name.Split('>')[0].TrimStart('<', '_'), name, StringComparison.Ordinal))
                    return field;
        return null;
    }
}
