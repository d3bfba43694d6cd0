using Faultline.Checking.Verdicts;
using Faultline.Internet.Arena.Checks;
using Faultline.Internet.Arena.Players;
using Faultline.Internet.Arena.Servers;
using Faultline.Internet.Arena.Wire;
using Faultline.Systems;

namespace Faultline.Internet.Arena;

/// <summary>A shooter over a bad network: one server, and players who see themselves at once and others a little late.</summary>
public sealed class ArenaSystem : SystemDefinition, IHasStatistics
{
    private readonly IServerWitness? _witness;

    /// <summary>Creates the system.</summary>
    public ArenaSystem()
    {
    }

    /// <summary>Creates the system for a single game with an observer.</summary>
    internal ArenaSystem(IServerWitness witness) => _witness = witness;

    public override string Name => "arena";

    public override string Summary => "a shooter over a bad network: prediction, interpolation and lag compensation";

    public override string Source => "Source (Bernier 2001), Gaffer on Games";

    public override int DefaultNodes => 1;

    public override int MostNodes => 1;

    public override decimal DefaultRate => 2;

    public override TimeSpan DefaultDuration => TimeSpan.FromMinutes(1);

    public override IReadOnlyList<SystemOption> Options => ArenaSettings.Options;

    public override MessageCodec Codec { get; } = new ArenaCodec();

    public override IReadOnlyList<Promise> Promises(Cluster cluster)
    {
        List<Promise> guarantees =
        [
            new CheckedPromise("same-game", "every player has the state that the server has decided", static () => new SameGame()),
            new CheckedPromise("no-jumps", "while snapshots come regularly, nobody jumps on a player's screen", static () => new NoJumps()),
        ];
        if (new ArenaSettings(cluster.Options).Cheat != "none" && cluster.Clients.Count > 1)
        {
            guarantees.Add(new CheckedPromise(
                "fair-play", "a player who cheats kills at most twice as many others as an honest one",
                () => new FairPlay(cluster.Clients.Count)));
        }

        return [.. guarantees, Promise.Progress(TimeSpan.FromSeconds(20))];
    }

    public override Node CreateNode(Cluster cluster, NodeId self)
    {
        if (cluster.Clients.Count > Packets.MaxPlayers) throw new ArgumentException($"arena has at most {Packets.MaxPlayers} clients");
        return new ServerNode(new ArenaSettings(cluster.Options), cluster.Clients, _witness);
    }

    public override Node CreateClient(Cluster cluster, NodeId self)
    {
        var settings = new ArenaSettings(cluster.Options);
        return new PlayerNode(settings, cluster.Nodes[0], self == cluster.Clients[^1] ? settings.Cheat : "none");
    }

    /// <inheritdoc />
    SystemStatistics IHasStatistics.CreateStatistics(Cluster cluster) => new ArenaStatistics();

    public override Workload CreateWorkload(Cluster cluster) => new ArenaWorkload();
}
