using Faultline.Exploring.Hosts;

namespace Faultline.Exploring.States;

/// <summary>
/// Lets messages arrive at once whose time does not matter, so that the states between are never seen. This is partial order reduction: of
/// many orders with the same result, one is explored.
/// </summary>
/// <remarks>
/// <para>
/// A message qualifies if nothing but the receiver's memory changes when it arrives, such as the first of several votes. That its time does
/// not matter is an assumption about everything that can happen to the receiver later. <see cref="FindMistakes"/> checks it after the
/// exploration, when all later steps of each host are known: each of them must lead to the same state and the same messages whether the
/// message arrives before or after it. The exploration is repeated without the messages for which that is false.
/// </para>
/// <para>
/// A host that crashes forgets what it has absorbed, and may get it again: in another run it would arrive only then.
/// </para>
/// </remarks>
/// <param name="small">The system.</param>
/// <param name="steps">The steps of its hosts.</param>
/// <param name="outcomes">What these steps lead to.</param>
/// <param name="timely">The hashes of messages that arrive at their own time.</param>
internal sealed class Absorption(SmallCase small, HostSteps steps, IOutcomes outcomes, HashSet<UInt128> timely)
{
    /// <summary>Added to the number of a packet that its receiver has absorbed.</summary>
    public const int Mark = 1 << 30;

    private int _time;

    /// <summary>For each event, the packets that were in flight when it became possible. Operations come first, then packets.</summary>
    private readonly List<EventSet> _met = [];

    /// <summary>Whether messages are absorbed.</summary>
    public bool IsOn { get; private set; }

    /// <summary>Begins, unless times matter later or each single state is checked.</summary>
    /// <param name="time">The number of the time.</param>
    public void Begin(int time)
    {
        _time = time;
        IsOn = small is { IsReduced: true, HasAllOrders: false, HasInnerDelays: false } && !(steps.IsTimed && steps.HasTimers)
            && small.Guarantees.All(static one => one is ObservedGuarantee);
    }

    /// <summary>Lets the hosts of a state absorb what they can.</summary>
    /// <param name="hosts">The states of the hosts.</param>
    /// <param name="packets">The packets in flight; those that were absorbed are marked and moved to the end.</param>
    /// <param name="trail">Writes down what was absorbed; null for nothing.</param>
    public void Settle(Span<int> hosts, Span<int> packets, StepTrail? trail)
    {
        if (!IsOn) return;
        var hasAbsorbed = false;
        for (var i = 0; i < packets.Length; i++)
        {
            if (packets[i] >= Mark) continue;
            var place = steps.PacketOf(packets[i]).To;
            if (OutcomeIfAbsorbed(hosts[place], packets[i]) is not { } outcome) continue;
            trail?.Absorb(place, hosts[place], packets[i], outcome);
            packets[i] += Mark;
            hasAbsorbed = true;
            if (hosts[place] == outcome.Host) continue;

            // The host may now absorb what it could not before.
            hosts[place] = outcome.Host;
            i = -1;
        }

        if (hasAbsorbed) packets.Sort();
    }

    /// <summary>Notes what can still happen together, in a state that is new.</summary>
    /// <param name="sent">The packets that were sent last.</param>
    /// <param name="packets">All packets in flight, and those that were absorbed.</param>
    /// <param name="requests">The operations that clients can ask.</param>
    /// <param name="hasNewRequests">Whether some of these are new.</param>
    public void NoteInFlight(ReadOnlySpan<int> sent, ReadOnlySpan<int> packets, int[] requests, bool hasNewRequests)
    {
        if (!IsOn) return;
        foreach (var one in sent)
        {
            var met = MetBy(OfPacket(one & ~Mark));
            foreach (var other in packets) met.Add(other & ~Mark);
        }

        foreach (var request in requests)
            foreach (var packet in hasNewRequests ? packets : sent) MetBy(request).Add(packet & ~Mark);
    }

    /// <summary>Finds the absorbed messages whose time does matter, and lets them arrive at their own time from now on.</summary>
    /// <returns>Whether there are any.</returns>
    public bool FindMistakes(Symmetry symmetry)
    {
        if (!IsOn) return false;
        MeetImages(symmetry);
        HostStep[][] later = [.. Enumerable.Range(0, steps.Count).Select(host => steps[host].Tried.ToArray())];
        var open = new Stack<(int Host, int Packet)>();
        var known = new HashSet<(int Host, int Packet)>();
        var before = timely.Count;
        foreach (var (host, taken) in later.Index())
            foreach (var step in taken)
                if (step.Kind == StepKind.Message && OutcomeIfAbsorbed(host, step.Number) is not null && known.Add((host, step.Number)))
                    open.Push((host, step.Number));
        while (open.TryPop(out var pair))
        {
            var (host, packet) = pair;
            if (timely.Contains(steps.PacketOf(packet).Hash)) continue;
            var arrival = new HostStep(StepKind.Message, packet);
            if (Single(host, arrival) is not { } first || !HaveSameTimers(host, first.Host))
            {
                timely.Add(steps.PacketOf(packet).Hash);
                continue;
            }

            if (first.Host >= later.Length) continue;
            foreach (var step in later[first.Host])
            {
                if (step == arrival || !CanMeet(packet, step)) continue;
                if (Single(host, step) is not { } without || Single(first.Host, step) is not { } with
                    || !(step.Crashes ? AreSameAfterCrash(without, first, with)
                        : Single(without.Host, arrival) is { } last && AreSame((without, last), (first, with))))
                {
                    timely.Add(steps.PacketOf(packet).Hash);
                    break;
                }

                if (!step.Crashes && known.Add((without.Host, packet))) open.Push((without.Host, packet));
            }
        }

        return timely.Count > before;
    }

    /// <summary>What has met in a state also meets in the states that were left out because they only have other names.</summary>
    private void MeetImages(Symmetry symmetry)
    {
        foreach (var (one, packets) in _met.Select(static (met, one) => (one, met.Members().ToArray())).ToArray())
        {
            if (packets.Length == 0) continue;
            var images = one < OfPacket(0) ? null : symmetry.ImagesOf(one - OfPacket(0));
            foreach (var packet in packets)
                foreach (var (renaming, image) in symmetry.ImagesOf(packet).Index())
                    MetBy(images is null ? one : OfPacket(images[renaming])).Add(image);
        }
    }

    private bool CanMeet(int packet, HostStep step) => step.Kind switch
    {
        StepKind.Message => MetBy(OfPacket(packet)).Contains(step.Number) || MetBy(OfPacket(step.Number)).Contains(packet),
        StepKind.Request => MetBy(step.Number).Contains(packet),
        _ => true,
    };

    private int OfPacket(int packet) => small.Operations.Count + packet;

    private EventSet MetBy(int one)
    {
        while (_met.Count <= one) _met.Add(new EventSet());
        return _met[one];
    }

    /// <summary>The outcome of a message that a host absorbs; null if the message arrives at its own time.</summary>
    private HostOutcome? OutcomeIfAbsorbed(int host, int packet) =>
        outcomes.Of(host, new HostStep(StepKind.Message, packet), _time) is [{ IsSilent: true } outcome]
        && !timely.Contains(steps.PacketOf(packet).Hash) ? outcome : null;

    /// <summary>The outcome of a step; null if there are several, or if an assertion fails.</summary>
    private HostOutcome? Single(int host, HostStep step) =>
        outcomes.Of(host, step, _time) is [{ Finding: null } outcome] ? outcome : null;

    private bool HaveSameTimers(int one, int other) =>
        !steps.HasTimers || steps[one].Host.Timers.SequenceEqual(steps[other].Host.Timers);

    /// <summary>Whether two steps lead to the same in both orders.</summary>
    private static bool AreSame((HostOutcome First, HostOutcome Last) one, (HostOutcome First, HostOutcome Last) other) =>
        one.Last.Host == other.Last.Host
        && one.First.Sent.Concat(one.Last.Sent).Order().SequenceEqual(other.First.Sent.Concat(other.Last.Sent).Order())
        && one.First.Noticed.Length + one.Last.Noticed.Length == other.First.Noticed.Length + other.Last.Noticed.Length
        && !one.First.Noticed.Concat(one.Last.Noticed).Except(other.First.Noticed.Concat(other.Last.Noticed)).Any();

    /// <summary>
    /// Whether a crash makes a host forget that a message had arrived. What it had sent and reported because of it may be lost or late as
    /// well.
    /// </summary>
    private bool AreSameAfterCrash(HostOutcome without, HostOutcome first, HostOutcome with) =>
        steps[without.Host].Memory == steps[with.Host].Memory && !without.Sent.Except(first.Sent.Concat(with.Sent)).Any();
}
