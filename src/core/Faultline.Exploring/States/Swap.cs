using Faultline.Exploring.Hosts;

namespace Faultline.Exploring.States;

/// <summary>Two nodes with their names exchanged: the image of each state of a host, and of each packet.</summary>
/// <remarks>
/// Names are in ballots, signatures and journals, so no object is renamed. The image of a state is the state that the code reaches with the
/// images of the same steps. If two ways to one state give different images, or a step and its image have different effects, the nodes are
/// not interchangeable.
/// </remarks>
/// <param name="steps">The steps of the hosts.</param>
/// <param name="places">The places of the two nodes.</param>
internal sealed class Swap(HostSteps steps, (int One, int Other) places)
{
    private const int Unknown = -1;

    private readonly List<int> _hosts = [], _packets = [];

    public (int One, int Other) Places => places;

    /// <summary>Whether the nodes have turned out to be different.</summary>
    public bool IsRefuted { get; private set; }

    /// <summary>Whether one of the two nodes has taken a step. Spare nodes often take none.</summary>
    public bool IsUsed { get; private set; }

    public int OfPlace(int place) => place == places.One ? places.Other : place == places.Other ? places.One : place;

    public int OfHost(int host) => host < _hosts.Count ? _hosts[host] : Unknown;

    public int OfPacket(int packet) => packet < _packets.Count ? _packets[packet] : Unknown;

    /// <summary>The image of a step; null if it is not known yet.</summary>
    public StepAt? OfStep(in StepAt at)
    {
        var (host, number) = (OfHost(at.Host), at.Step.IsArrival ? OfPacket(at.Step.Number) : at.Step.Number);
        return host == Unknown || number == Unknown ? null : new StepAt(host, at.Step with { Number = number }, at.Time);
    }

    /// <summary>Makes the first state its own image.</summary>
    public void Begin(in SystemState first)
    {
        for (var place = 0; place < first.Hosts.Length; place++) IsRefuted |= !PairHosts(first.Hosts[place], first.Hosts[OfPlace(place)]);
        int[] packets = [.. first.Packets];
        IsRefuted |= !PairPackets(packets, packets);
    }

    /// <summary>Compares a step with its image. All steps that have led to it were compared before.</summary>
    public void Follow(in StepAt at)
    {
        if (IsRefuted) return;
        IsUsed |= steps[at.Host].Place == places.One;
        var image = OfStep(at)!.Value;
        var (outcomes, images) = (steps.Of(at.Host, at.Step, at.Time), steps.Of(image.Host, image.Step, image.Time));
        IsRefuted = outcomes.Length != images.Length || !outcomes.Zip(images, Pair).All(static fits => fits);
    }

    private bool Pair(HostOutcome one, HostOutcome image) =>
        (one.Finding is null, one.IsSilent, one.DiskRequests) == (image.Finding is null, image.IsSilent, image.DiskRequests)
        && one.Noticed.Select(Renamed).SequenceEqual(image.Noticed) && PairHosts(one.Host, image.Host) && PairPackets(one.Sent, image.Sent);

    private ClientEvent Renamed(ClientEvent noticed) =>
        noticed.Kind == ClientEventKind.HostLost ? noticed with { Number = OfPlace(noticed.Number) } : noticed;

    /// <summary>Pairs two states, which must allow the same steps.</summary>
    private bool PairHosts(int host, int image)
    {
        var (one, other) = (steps[host].Host, steps[image].Host);
        return (one.Disk.IsBusy, one.Disk.HasUnsyncedWrites) == (other.Disk.IsBusy, other.Disk.HasUnsyncedWrites)
            && one.Timers.Select(static timer => timer.Due).SequenceEqual(other.Timers.Select(static timer => timer.Due))
            && Pair(_hosts, host, image);
    }

    /// <summary>Pairs the packets on each link with those on its image, in their order.</summary>
    private bool PairPackets(int[] packets, int[] images)
    {
        var renamed = packets.Select(packet => (Link: Renamed(LinkOf(packet)), Packet: packet)).OrderBy(static one => one.Link);
        return packets.Length == images.Length && renamed.Zip(images.OrderBy(LinkOf))
            .All(pair => pair.First.Link == LinkOf(pair.Second) && Pair(_packets, pair.First.Packet, pair.Second));
    }

    private (int From, int To) LinkOf(int packet) => (steps.PacketOf(packet).Sender, steps.PacketOf(packet).To);

    private (int From, int To) Renamed((int From, int To) link) => (OfPlace(link.From), OfPlace(link.To));

    /// <summary>Makes two numbers each other's image; false if one of them has another one.</summary>
    private static bool Pair(List<int> images, int one, int other)
    {
        while (images.Count <= Math.Max(one, other)) images.Add(Unknown);
        if (images[one] == Unknown && images[other] == Unknown) (images[one], images[other]) = (other, one);
        return images[one] == other;
    }
}
