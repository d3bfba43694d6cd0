using System.Buffers.Binary;
using System.Numerics;
using Faultline.Model.Operations;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Moments;
using Faultline.Simulation.Searches;
using Faultline.Simulation.Tracing;
using Faultline.Simulation.Transport;
using Faultline.Testing.Launching;

namespace Faultline.Testing.Searches;

/// <summary>The behavior of a run, sent by its process to the search.</summary>
internal sealed record SearchedRun
{
    /// <summary>The size of a feature with its count, which is stored as a power of two.</summary>
    private const int FeatureSize = 3;

    private static readonly MessageShape.Field Length = new("Length", 0, IsSmall: true);

    private static readonly MessageShape.Field Port = new("ToPort", 1, IsSmall: true);

    private static readonly MessageShape.Field Kind = new("Kind", 2, IsSmall: true);

    /// <summary>The faults of the run as JSON.</summary>
    public required string Plan { get; init; }

    public int Hosts { get; init; }

    /// <summary>The number of clients that belong to the test.</summary>
    public int Clients { get; init; }

    /// <summary>The kinds of faults that the test asks for; empty if it has its own plan.</summary>
    public required IReadOnlyList<AskedKind> Kinds { get; init; }

    /// <summary>The time by which the test wants all faults to have healed.</summary>
    public TimeSpan FaultsUntil { get; init; }

    /// <summary>The observed features of the run.</summary>
    public required byte[] Features { get; init; }

    /// <summary>The moments for which faults could have waited.</summary>
    public required IReadOnlyList<SeenMoment> Moments { get; init; }

    /// <summary>Creates the observer of a run.</summary>
    public static RunFeatures Observe() => new(static type => typeof(IpPacket).IsAssignableFrom(type)
        ? new MessageShape(type.Name) { Fields = type == typeof(Segment) ? [Length, Port, Kind] : [Length, Port], Read = Read }
        : new MessageShape(type.Name) { Key = static operation => (operation as KvOperation)?.Key ?? "" });

    /// <summary>Sums up a run that has ended.</summary>
    public static SearchedRun Create(Simulation simulation, RunFeatures features)
    {
        Recall(simulation, features);
        var options = simulation.Options;
        return new SearchedRun
        {
            Plan = PlanWords.Json(simulation.Plan),
            Hosts = simulation.Hosts.Count(static host => !host.Id.IsClient),
            Clients = simulation.Hosts.Count(static host => host.Id.IsClient),
            Kinds = simulation.HasOwnPlan
                ? []
                : [.. ForeignFaults.RemoveFrom(options.Faults)
                    .Select(static kind => new AskedKind(kind.Name, kind.Shortest, kind.Longest))],
            FaultsUntil = options.FaultsUntil,
            Features = [.. features.Met.SelectMany(static met => BytesOf(met.Feature, met.Count))],

            // The operations of a test are its own: the world does not know them while it runs.
            Moments =
            [
                .. features.Moments().Where(static seen => seen.Moment.Event != Moment.Request)
                    .Select(static seen => new SeenMoment(seen.Moment.Event, seen.Moment.Type, seen.Count)),
            ],
        };
    }

    /// <summary>The observed features and their counts.</summary>
    public IEnumerable<(int Feature, int Count)> Met()
    {
        for (var at = 0; at < Features.Length; at += FeatureSize)
            yield return (BinaryPrimitives.ReadUInt16LittleEndian(Features.AsSpan(at)), 1 << Features[at + 2]);
    }

    /// <summary>The hosts, as fault plans know them.</summary>
    public Cluster ToCluster() => Cluster.Create(Hosts, Clients, new SystemOptions([]));

    private static void Read(object message, long[] fields)
    {
        var packet = (IpPacket)message;
        (fields[0], fields[1]) = (packet.Bytes.Length, packet.ToPort);
        if (packet is Segment segment) fields[2] = (long)segment.Kind;
    }

    private static byte[] BytesOf(int feature, int count) =>
        [(byte)(feature & 0xFF), (byte)(feature >> 8), (byte)BitOperations.Log2((uint)count)];

    /// <summary>Adds recorded operations and results to the observed behavior.</summary>
    private static void Recall(Simulation simulation, RunFeatures features)
    {
        var number = 0L;
        foreach (var (_, recorder) in simulation.Histories)
        {
            var steps = new List<(long Index, TraceEntry Entry)>();
            foreach (var entry in recorder.ToHistory().Entries)
            {
                number++;
                TraceEntry Step(TraceKind kind, TimeSpan time, object? what) => new(0, time, kind, default, default, number, what);
                steps.Add((entry.Invoked.Index, Step(TraceKind.Requested, entry.Invoked.Time, entry.Operation)));
                if (!entry.HasEnded) continue;
                var answer = entry.Result ?? (object?)entry.Reason;
                steps.Add((entry.Completed.Index, Step(TraceKind.Answered, entry.Completed.Time, answer)));
            }

            foreach (var (_, step) in steps.OrderBy(static step => step.Index)) features.OnTrace(step);
        }
    }
}

/// <summary>A kind of fault that a test asks for.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Shortest">The shortest time that a fault lasts.</param>
/// <param name="Longest">The longest.</param>
internal sealed record AskedKind(string Name, TimeSpan Shortest, TimeSpan Longest)
{
    public FaultKind ToKind() => FaultKinds.All.First(kind => kind.Name == Name) with { Shortest = Shortest, Longest = Longest };
}

/// <summary>An event for which a fault could have waited.</summary>
/// <param name="Event">The event.</param>
/// <param name="Type">Its type.</param>
/// <param name="Count">The number of times that it occurred.</param>
internal sealed record SeenMoment(string Event, string? Type, long Count)
{
    public (Moment Moment, long Count) ToMoment() => (new Moment { Event = Event, Type = Type }, Count);
}
