using System.Runtime.InteropServices;
using Faultline.Exploring.Hosts;

namespace Faultline.Exploring.States;

/// <summary>A state, and where its steps lead as far as a <see cref="Scout"/> has found out. It is used again for other states.</summary>
internal sealed class Expansion
{
    /// <summary>The numbers of the state, and then those of the new states with the packets that were sent on the way.</summary>
    private readonly List<int> _numbers = [];
    private readonly List<Arrival> _arrivals = [];
    private int _length;

    public ReadOnlySpan<int> State => Numbers[.._length];

    /// <summary>The number of its steps.</summary>
    public int Count => _arrivals.Count;

    /// <summary>The steps of hosts that must be taken before more can be found out; none if it is complete.</summary>
    public List<StepAt> Missing { get; } = [];

    private ReadOnlySpan<int> Numbers => CollectionsMarshal.AsSpan(_numbers);

    public Arrival this[int choice] => _arrivals[choice];

    /// <summary>Forgets everything, and takes another state.</summary>
    public void Reset(ReadOnlySpan<int> state)
    {
        _numbers.Clear();
        _numbers.AddRange(state);
        _arrivals.Clear();
        _length = state.Length;
    }

    /// <summary>Sets the number of steps.</summary>
    public void Begin(int count)
    {
        while (_arrivals.Count < count) _arrivals.Add(default);
    }

    /// <summary>Notes that a step fails an assertion.</summary>
    public void Fail(int choice, string finding) => _arrivals[choice] = new Arrival { IsKnown = true, Finding = finding };

    /// <summary>Notes that a step leads to a state that was visited.</summary>
    public void Skip(int choice) => _arrivals[choice] = new Arrival { IsKnown = true };

    /// <summary>Notes that a step leads to a state that was not visited.</summary>
    public void Reach(int choice, UInt128 hash, ReadOnlySpan<int> state, ReadOnlySpan<int> sent)
    {
        _arrivals[choice] = new Arrival(IsKnown: true, Finding: null, hash, _numbers.Count, state.Length, sent.Length);
        _numbers.AddRange(state);
        _numbers.AddRange(sent);
    }

    public ReadOnlySpan<int> StateOf(in Arrival arrival) => Numbers.Slice(arrival.Start, arrival.Length);

    public ReadOnlySpan<int> SentBefore(in Arrival arrival) => Numbers.Slice(arrival.Start + arrival.Length, arrival.Sent);
}

/// <summary>Where a step leads.</summary>
/// <param name="IsKnown">Whether that was found out.</param>
/// <param name="Finding">The assertion that fails; null if none does.</param>
/// <param name="Hash">The hash of the new state.</param>
/// <param name="Start">Where its numbers begin.</param>
/// <param name="Length">How many numbers it has; 0 if there is no new state.</param>
/// <param name="Sent">How many packets were sent on the way.</param>
internal readonly record struct Arrival(bool IsKnown, string? Finding, UInt128 Hash, int Start, int Length, int Sent);
