using System.Runtime.InteropServices;
using Faultline.Exploring.Hosts;

namespace Faultline.Exploring.States;

/// <summary>Computes the state of the system after a step.</summary>
/// <remarks>It leaves out no orders before <see cref="Reduce"/>. Each thread has its own.</remarks>
internal sealed class Transitions
{
    /// <summary>What a crash, a timer and a duplicate add to the hash of a state, since each is allowed only a few times.</summary>
    private static readonly UInt128 CrashMark = Times.Mark(-1), TimerMark = Times.Mark(-2), DuplicateMark = Times.Mark(-3);

    private readonly int _hosts;
    private readonly HostSteps _steps;
    private readonly IOutcomes _outcomes;
    private readonly Pasts _pasts;
    private readonly Times _times;
    private readonly PersistentSteps _persistent;
    private readonly List<int> _sent = [];
    private int[] _scratch = [], _spare = [];

    public Transitions(SmallCase small, Knowledge known, IOutcomes outcomes)
    {
        (_hosts, _steps, _outcomes, _pasts, _times) = (small.Places, known.Steps, outcomes, known.Pasts, known.Times);
        _persistent = new PersistentSteps(small, _steps, outcomes, _pasts, known.Independence);
        Successors = new Successors(small, _steps, outcomes, _pasts, _times, _persistent);
        Absorption = new Absorption(small, _steps, outcomes, known.Timely);
    }

    public Successors Successors { get; }

    public Absorption Absorption { get; }

    /// <summary>Whether orders are left out.</summary>
    public bool LeavesOut => Absorption.IsOn || _persistent.IsOn;

    /// <summary>The packets that were sent on the way to the last state.</summary>
    public ReadOnlySpan<int> Sent => CollectionsMarshal.AsSpan(_sent);

    /// <summary>Leaves out orders from now on, as far as the case allows it.</summary>
    /// <param name="first">The state from which runs are explored.</param>
    /// <param name="trail">Writes down what happens; null for nothing.</param>
    /// <returns>That state after the messages that arrive at once.</returns>
    public SystemState Reduce(int[] first, StepTrail? trail = null)
    {
        int[] numbers = [.. first];
        var state = new SystemState(numbers, _hosts);
        _persistent.Begin(state);
        if (!_persistent.IsOn) Absorption.Begin(state.Time);
        Absorption.Settle(numbers.AsSpan(0, _hosts), numbers.AsSpan(_hosts + SystemState.Others), trail);
        return Settle(state, trail);
    }

    /// <summary>The state after a step. It is valid until the next call.</summary>
    /// <param name="state">The state before.</param>
    /// <param name="successor">The step.</param>
    /// <param name="trail">Writes down what happens; null for nothing.</param>
    public SystemState After(scoped in SystemState state, scoped in Successor successor, StepTrail? trail = null)
    {
        _sent.Clear();
        return Settle(Take(state, successor, trail), trail);
    }

    /// <summary>Takes steps as long as there is a single one that is explored.</summary>
    private SystemState Settle(SystemState state, StepTrail? trail)
    {
        while (_persistent.Choose(state) is [var packet])
        {
            var place = _steps.PacketOf(packet).To;
            var step = new HostStep(StepKind.Message, packet);
            if (_outcomes.Of(state.Hosts[place], step, state.Time) is not [{ Finding: null } outcome]) break;
            state = Take(state, new Successor(place, step, outcome, state.Time), trail);
        }

        return state;
    }

    /// <summary>The state after a single step. It is valid until the next call but one.</summary>
    private SystemState Take(scoped in SystemState state, scoped in Successor successor, StepTrail? trail)
    {
        var (place, step, outcome, time) = successor;
        trail?.Add(place, state.Hosts[place], step, outcome, _times[time]);
        _sent.AddRange(outcome.Sent);
        (_scratch, _spare) = (_spare, _scratch);
        var removed = step.Kind == StepKind.Message ? step.Number : -1;
        var length = state.Numbers.Length + outcome.Sent.Length - (removed >= 0 ? 1 : 0);
        if (_scratch.Length < length) _scratch = new int[2 * length];
        var numbers = _scratch.AsSpan(0, length);
        state.Hosts.CopyTo(numbers);
        numbers[place] = outcome.Host;
        numbers[_hosts] = _pasts.After(state.Past, outcome);
        numbers[_hosts + 1] = time;
        numbers[_hosts + 2] = state.Crashes - (step.Crashes ? 1 : 0);
        numbers[_hosts + 3] = state.Duplicates - (step.Kind == StepKind.Duplicate ? 1 : 0);
        numbers[_hosts + 4] = state.Timers - (step.Kind == StepKind.Timer ? 1 : 0);
        var packets = numbers[(_hosts + SystemState.Others)..];
        Move(state.Packets, removed, outcome.Sent, packets);
        if (step.Crashes) Forget(place, packets);
        Absorption.Settle(numbers[.._hosts], packets, trail);
        return new SystemState(numbers, _hosts);
    }

    /// <summary>The hash of a state: the sum of those of its parts, so that the order of packets does not matter.</summary>
    public UInt128 HashOf(in SystemState state)
    {
        var hash = unchecked(_pasts.HashOf(state.Past) + _times.HashOf(state.Time) + ((uint)state.Crashes * CrashMark)
            + ((uint)state.Duplicates * DuplicateMark) + ((uint)state.Timers * TimerMark));
        foreach (var host in state.Hosts) hash = unchecked(hash + _steps[host].Hash);

        // The hash must tell which packets were absorbed, and not only how many.
        foreach (var packet in state.Packets)
            hash = unchecked(hash + (packet < Absorption.Mark ? _steps.PacketOf(packet).Hash : AbsorbedHashOf(packet & ~Absorption.Mark)));
        return hash;
    }

    private UInt128 AbsorbedHashOf(int packet) => UInt128.RotateLeft(_steps.PacketOf(packet).Hash, 64);

    /// <summary>Writes the packets in flight after a step, in the order of their numbers.</summary>
    private static void Move(ReadOnlySpan<int> packets, int removed, int[] sent, Span<int> target)
    {
        var count = 0;
        foreach (var packet in packets)
        {
            if (packet == removed) removed = -1;
            else target[count++] = packet;
        }

        foreach (var packet in sent)
        {
            var place = count++;
            for (; place > 0 && target[place - 1] > packet; place--) target[place] = target[place - 1];
            target[place] = packet;
        }
    }

    /// <summary>Lets a host that has crashed get again what it had absorbed.</summary>
    private void Forget(int place, Span<int> packets)
    {
        foreach (ref var packet in packets)
            if (_steps.PacketOf(packet & ~Absorption.Mark).To == place) packet &= ~Absorption.Mark;
        packets.Sort();
    }
}
