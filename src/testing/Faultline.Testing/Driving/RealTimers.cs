using System.Reflection;
using System.Runtime.CompilerServices;
using Faultline.Testing.Interposition;

namespace Faultline.Testing.Driving;

/// <summary>
/// Makes the framework's own timers fire in virtual time, for code that was given no <see cref="TimeProvider"/>.
/// </summary>
/// <remarks>
/// <para>
/// While it holds the timers, none of them fires by itself: the framework's queue is told that its timer is about to fire, so that it
/// never sets one. Whenever the code has come to rest, new timers are taken out of the queue and scheduled in the world. Later changes by
/// the code are visible in the timer's period, which contains a mark meanwhile.
/// </para>
/// <para>This depends on the internals of the runtime (TimerQueue of .NET 10); if they are not as expected, there is no such object.</para>
/// </remarks>
internal sealed class RealTimers
{
    private const BindingFlags Inside = BindingFlags.Instance | BindingFlags.Static | BindingFlags.NonPublic | BindingFlags.Public;

    /// <summary>A period that no code can set: the mark of a timer that waits in virtual time.</summary>
    private const uint Mark = 0xFFFF_FFFD;

    private const uint Never = uint.MaxValue;

    private readonly ConditionalWeakTable<object, RealTimer> _newest = [];
    private readonly object _queue;
    private readonly Func<long> _count;
    private readonly Insides _insides;

    private RealTimers(object queue, Insides insides)
    {
        (_queue, _insides) = (queue, insides);
        _count = insides.ActiveCount.CreateDelegate<Func<long>>(queue);
        insides.IsScheduled.SetValue(queue, true);
        insides.Duration.SetValue(queue, 0u);

        // All go to one list, the newest first, whatever the real time is.
        insides.Threshold.SetValue(queue, long.MinValue / 4);
    }

    /// <summary>Whether there are new ones.</summary>
    public bool HasNew => _count() != 0;

    /// <summary>Whether the runtime keeps them as is expected.</summary>
    public static bool AreKnown => Insides.Find()?.Queues.GetValue(null) is Array { Length: 1 };

    /// <summary>Takes over the timers of this process. Existing ones, from earlier runs, never fire.</summary>
    /// <returns>The timers; null if the runtime keeps them in another way, or in the queues of several processors.</returns>
    public static RealTimers? TryTake()
    {
        if (Insides.Find() is not { } insides || insides.Queues.GetValue(null) is not Array { Length: 1 } queues) return null;
        var timers = new RealTimers(queues.GetValue(0)!, insides);
        timers.TakeNew();
        return timers;
    }

    /// <summary>Takes the new ones out of the queue, in the order in which they were set.</summary>
    public IReadOnlyList<RealTimer> TakeNew()
    {
        var timers = new List<RealTimer>();
        for (var timer = _insides.First.GetValue(_queue); timer is not null; timer = _insides.Next.GetValue(timer))
            timers.Add(new RealTimer(this, timer));
        timers.Reverse();

        // Their hash codes are the simulator's business, and no use of the seed.
        var hashes = ObjectHashes.State;
        foreach (var timer in timers) timer.Leave();
        ObjectHashes.State = hashes;
        return timers;
    }

    /// <summary>One of them.</summary>
    internal sealed class RealTimer(RealTimers all, object timer)
    {
        private readonly Insides _insides = all._insides;
        private readonly uint _period = (uint)all._insides.Period.GetValue(timer)!;

        /// <summary>The time until it first fires.</summary>
        public TimeSpan Due { get; } = TimeSpan.FromMilliseconds((uint)all._insides.Due.GetValue(timer)!);

        /// <summary>The time between later expirations; null if there are none.</summary>
        public TimeSpan? Period => _period is Never or 0 ? null : TimeSpan.FromMilliseconds(_period);

        /// <summary>Whether it is unchanged.</summary>
        public bool IsValid =>
            (uint)_insides.Period.GetValue(timer)! == Mark && all._newest.TryGetValue(timer, out var newest) && newest == this;

        public void Ring() => _insides.Fire.Invoke(timer, [false]);

        /// <summary>Leaves the framework's queue.</summary>
        public void Leave()
        {
            _insides.Delete.Invoke(all._queue, [timer]);
            _insides.Period.SetValue(timer, Mark);
            all._newest.AddOrUpdate(timer, this);
        }

        /// <summary>The callback of the timer, if known.</summary>
        public override string ToString() => ((Delegate?)_insides.Callback.GetValue(timer))?.Method is { } method
            ? $"{method.DeclaringType?.FullName}.{method.Name}"
            : "a timer";
    }

    private sealed record Insides(
        FieldInfo Queues, MethodInfo ActiveCount, FieldInfo IsScheduled, FieldInfo Duration, FieldInfo Threshold, FieldInfo First,
        MethodInfo Delete, FieldInfo Next, FieldInfo Due, FieldInfo Period, FieldInfo Callback, MethodInfo Fire)
    {
        public static Insides? Find()
        {
            var library = typeof(object).Assembly;
            return library.GetType("System.Threading.TimerQueue") is { } queue
                && library.GetType("System.Threading.TimerQueueTimer") is { } timer
                && queue.GetField("<Instances>k__BackingField", Inside) is { } queues
                && queue.GetMethod("get_ActiveCount", Inside) is { } count
                && queue.GetField("_isTimerScheduled", Inside) is { } scheduled
                && queue.GetField("_currentTimerDuration", Inside) is { } duration
                && queue.GetField("_currentAbsoluteThreshold", Inside) is { } threshold
                && queue.GetField("_longTimers", Inside) is { } first
                && queue.GetMethod("DeleteTimer", Inside) is { } delete
                && timer.GetField("_next", Inside) is { } next
                && timer.GetField("_dueTime", Inside) is { } due
                && timer.GetField("_period", Inside) is { } period
                && timer.GetField("_timerCallback", Inside) is { } callback
                && timer.GetMethod("Fire", Inside) is { } fire
                ? new Insides(queues, count, scheduled, duration, threshold, first, delete, next, due, period, callback, fire)
                : null;
        }
    }
}
