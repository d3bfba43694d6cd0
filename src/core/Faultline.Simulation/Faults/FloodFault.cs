using System.Globalization;
using System.Text.Json.Serialization;
using Faultline.Simulation.Worlds;

namespace Faultline.Simulation.Faults;

/// <summary>
/// A node receives a flood of valid requests from clients that do not wait for answers, as in a denial-of-service attack.
/// </summary>
/// <remarks>
/// The requests are counted here but are not part of the history, which contains only the operations of ordinary clients. They do not
/// change any data.
/// </remarks>
public sealed record FloodFault : Fault
{
    /// <summary>The name of this fault kind.</summary>
    public const string Name = "flood";

    private const int MaxRate = 1_000_000;
    private const int MaxCrowd = 1_000;

    /// <summary>The node that is flooded.</summary>
    public required NodeId Node { get; init; }

    /// <summary>The total number of requests per second.</summary>
    public required int Rate { get; init; }

    /// <summary>The number of hosts that send the flood, if <see cref="Clients"/> is null. Default: 100.</summary>
    public int? Crowd { get; init; }

    /// <summary>The clients whose machines send the flood; null for other hosts.</summary>
    public IReadOnlyList<NodeId>? Clients { get; init; }

    [JsonIgnore]
    public override string Where => string.Create(
        CultureInfo.InvariantCulture, $"{Node} from {(Clients is null ? $"a crowd of {CrowdSize}" : string.Join(' ', Clients))}, {Rate}/s");

    internal int CrowdSize => Crowd ?? 100;

    internal static FloodFault Draw(FaultDraw draw) => new()
    {
        Start = draw.Start,
        End = draw.End,
        Node = draw.OneNode(),
        Rate = 100 * (draw.Random.Below(20) + 1),
        Crowd = draw.Random.Below(100) + 1,
    };

    private protected override string? ValidateCore(Cluster cluster)
    {
        if (Node.IsClient) return $"{Node} is not a node: name the node that is flooded";
        if (Rate is < 1 or > MaxRate) return $"its rate is {Rate}: give 1 to {MaxRate} requests a second";
        if (Crowd is < 1 or > MaxCrowd) return $"its crowd is {Crowd}: give 1 to {MaxCrowd}";
        if (Clients is { Count: 0 }) return "its list of clients is empty: name some, or leave it out for a crowd";
        return Unknown([Node, .. Clients ?? []], cluster);
    }

    internal override Action Begin(World world, FaultEffect effect)
    {
        var pauses = Prng.Stream(world.Seed, "flood", Start.Ticks + Node.Number);
        var meanPause = Math.Max(1, TimeSpan.TicksPerSecond / Rate);
        var senders = Clients?.Select(world.Hosts.PlaceOf).ToArray() ?? [.. world.Hosts.CrowdPlaces.Take(CrowdSize)];
        var healed = false;
        WorldAction? request = null;
        request = new WorldAction($"{Name} of {Node}", Send);
        Schedule();
        return () => healed = true;

        void Schedule() => world.Events.At(world.Events.Now + pauses.Below(2 * meanPause) + 1, request!);

        void Send()
        {
            if (healed) return;
            if (world.Steps.Flood(senders[pauses.Below(senders.Length)], Node)) effect.Add(EffectUnit.FloodRequests, 1);
            Schedule();
        }
    }
}
