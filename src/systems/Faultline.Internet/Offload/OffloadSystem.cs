using Faultline.Checking.Verdicts;
using Faultline.Internet.Offload.Checks;
using Faultline.Internet.Offload.Devices;
using Faultline.Internet.Offload.Servers;
using Faultline.Systems;

namespace Faultline.Internet.Offload;

/// <summary>Speech recognition for thin devices: on a server while the network is good, and on the device itself otherwise.</summary>
public sealed class OffloadSystem : SystemDefinition, IHasStatistics
{
    private readonly int _devices;

    /// <summary>Creates the system.</summary>
    public OffloadSystem()
    {
    }

    /// <summary>The system for real recordings, whose last nodes are devices.</summary>
    internal OffloadSystem(int devices) => _devices = devices;

    public override string Name => "offload";

    public override string Summary => "thin devices that let servers recognize speech, or do it themselves when the network is bad";

    public override string Source => "MAUI (Cuervo 2010), CloneCloud (Chun 2011)";

    public override int DefaultNodes => 3;

    public override decimal DefaultRate => 2;

    public override IReadOnlyList<SystemOption> Options => OffloadSettings.Options;

    public override IReadOnlyDictionary<string, string> RealDefaults => OffloadSettings.RealDefaults;

    public override MessageCodec Codec { get; } = MessageCodec.For<SpeechMessage>();

    public override IReadOnlyList<Promise> Promises(Cluster cluster)
    {
        var deadline = new OffloadSettings(cluster.Options).Deadline;
        return
        [
            CheckedPromise.Create("right-texts", "every text is what the user said, and never that of a part", SpeechChecks.RightTexts),
            new CheckedPromise(
                "answers-in-time", $"{deadline.TotalSeconds:0.#} s after speaking, a user has a text or an error",
                TimeSpan.Zero, times => new AnswersInTime(deadline, times)),
            new CheckedPromise("few-hedges", "at most one recording in 20 goes to a second server", static () => new FewHedges()),
            Promise.Progress(TimeSpan.FromSeconds(20)),
        ];
    }

    public override Node CreateNode(Cluster cluster, NodeId self)
    {
        var settings = new OffloadSettings(cluster.Options, isReal: _devices > 0);
        NodeId[] servers = [.. cluster.Nodes.Take(cluster.Nodes.Count - _devices)];
        return servers.Contains(self) ? new RecognizerNode(settings, isSlow: self == servers[0]) : new DeviceNode(settings, servers);
    }

    public override Node CreateClient(Cluster cluster, NodeId self) => new DeviceNode(new OffloadSettings(cluster.Options), cluster.Nodes);

    /// <inheritdoc />
    SystemStatistics IHasStatistics.CreateStatistics(Cluster cluster) => new OffloadStatistics();

    public override Workload CreateWorkload(Cluster cluster) => new SpeechWorkload();
}
