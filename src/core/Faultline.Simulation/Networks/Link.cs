using Faultline.Simulation.Faults;

namespace Faultline.Simulation.Networks;

/// <summary>One direction between two ends, with its own random numbers, so that traffic elsewhere does not change its fate.</summary>
internal sealed class Link(LatencyDistribution latency, Prng random)
{
    // Most links never have any of these, and each object that a message looks at costs time.
    private List<LinkImpairment>? _impairments;
    private List<LinkQueue>? _queues;

    /// <summary>The effects of all current faults, in the order in which they began.</summary>
    public List<LinkImpairment> Impairments => _impairments ??= [];

    /// <summary>The queues in front of the link; none if its bandwidth is unlimited.</summary>
    public List<LinkQueue> Queues => _queues ??= [];

    public Prng Random { get; } = random;

    /// <summary>The messages handed to the link while it is held, which are sent on release; null if it is not held.</summary>
    public List<Action>? Held { get; set; }

    /// <summary>Whether a fault blocks the link.</summary>
    public bool IsCut => CutBy() is not null;

    /// <summary>Whether a fault can lose, delay or change messages.</summary>
    public bool IsImpaired => _impairments is { Count: > 0 };

    /// <summary>Whether its bandwidth is limited.</summary>
    public bool HasQueues => _queues is { Count: > 0 };

    /// <summary>Decides a message's fate on this link.</summary>
    /// <param name="now">The time at which the link gets it, in ticks.</param>
    /// <param name="bytes">The message's size.</param>
    /// <param name="mayCopy">Whether it may be copied: in a loop, copies of copies would fill the world.</param>
    /// <param name="message">The message, for faults that look at its type.</param>
    /// <returns>The fate.</returns>
    public Passage Carry(long now, int bytes, bool mayCopy = true, Message? message = null) =>
        !HasQueues && !IsImpaired
            ? new Passage(latency.Draw(Random), CopyDelay: -1)
            : CarryPastObstacles(now, bytes, mayCopy, message);

    private Passage CarryPastObstacles(long now, int bytes, bool mayCopy, Message? message)
    {
        var onTheLink = now;
        foreach (var queue in Queues)
        {
            onTheLink = queue.Admit(onTheLink, bytes);
            if (onTheLink < 0) return Passage.LostBy(LossReason.Congested);
        }

        var (delay, copyDelay, corrupted) = (onTheLink - now + latency.Draw(Random), -1L, false);
        foreach (var impairment in Impairments)
        {
            if (!impairment.Concerns(message)) continue;
            if (impairment.Cut || Random.Happens(impairment.Loss))
            {
                impairment.Effect.Add(EffectUnit.MessagesDropped, 1);
                return Passage.LostBy(impairment.Cut ? LossReason.Cut : LossReason.Chance);
            }

            if (Random.Happens(impairment.Delayed))
            {
                delay += Random.Below(impairment.Delay.Ticks) + 1;
                impairment.Effect.Add(EffectUnit.MessagesDelayed, 1);
            }

            if (impairment.HeldUntil > now)
            {
                delay += impairment.HeldUntil - now;
                impairment.Effect.Add(EffectUnit.MessagesDelayed, 1);
            }

            if (message is not null && impairment.Priorities?.DelayOf(message) is > 0 and var late)
            {
                delay += late;
                impairment.Effect.Add(EffectUnit.MessagesDelayed, 1);
            }

            if (mayCopy && copyDelay < 0 && Random.Happens(impairment.Duplication))
            {
                copyDelay = onTheLink - now + latency.Draw(Random);
                impairment.Effect.Add(EffectUnit.MessagesDuplicated, 1);
            }

            if (Random.Happens(impairment.Corruption))
            {
                corrupted = true;
                impairment.Effect.Add(EffectUnit.MessagesCorrupted, 1);
            }
        }

        return new Passage(delay, copyDelay, Corrupted: corrupted);
    }

    /// <summary>The fault that blocks messages between its ends, even if they travel over other links; null if there is none.</summary>
    public LinkImpairment? CutBy() => Impairments.Find(static impairment => impairment.Cut);
}
