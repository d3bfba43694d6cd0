using Faultline.Exploring.Hosts;

namespace Faultline.Exploring.States;

/// <summary>Finds nodes that behave alike, so that one is explored of all states that differ only in which of them is which.</summary>
/// <remarks>
/// Ip and Dill, "Better Verification Through Symmetry" (1996), where authors declare it. Here it is assumed of all nodes that no client
/// asks, and each step is compared with its image under each <see cref="Swap"/>. The exploration begins again without a swap that is
/// refuted.
/// </remarks>
internal sealed class Symmetry
{
    /// <summary>The largest number of interchangeable nodes. Each state is hashed once for each order of them.</summary>
    private const int MaxNodes = 5;

    private readonly SmallCase _small;
    private readonly HostSteps _steps;
    private readonly Swap[] _swaps;

    /// <summary>All orders of the nodes. Each but the first one follows from an earlier one by a swap.</summary>
    private readonly List<(int[] Places, int Earlier, Swap? Swap)> _renamings;

    public Symmetry(SmallCase small, HostSteps steps, IReadOnlyList<(int One, int Other)> swaps)
    {
        (_small, _steps, _swaps) = (small, steps, [.. swaps.Select(places => new Swap(steps, places))]);
        _renamings = [([.. Enumerable.Range(0, small.Places)], 0, null)];
        for (var earlier = 0; earlier < _renamings.Count; earlier++)
        {
            foreach (var swap in _swaps)
            {
                int[] places = [.. _renamings[earlier].Places.Select(swap.OfPlace)];
                if (!_renamings.Exists(known => known.Places.SequenceEqual(places))) _renamings.Add((places, earlier, swap));
            }
        }
    }

    /// <summary>The number of images of a state, with itself.</summary>
    public int Count => _renamings.Count;

    /// <summary>Whether a swap was refuted, so that states may have been left out wrongly.</summary>
    public bool IsRefuted => Array.Exists(_swaps, static swap => swap.IsRefuted);

    /// <summary>The swaps that were not refuted.</summary>
    public (int One, int Other)[] Remaining => [.. _swaps.Where(static swap => !swap.IsRefuted).Select(static swap => swap.Places)];

    /// <summary>The groups of interchangeable nodes that take part in runs.</summary>
    public IReadOnlyList<IReadOnlyList<NodeId>> Groups =>
    [
        .. _swaps.Where(static swap => swap.IsUsed).SelectMany(static swap => (int[])[swap.Places.One, swap.Places.Other]).Distinct()
            .Order().GroupBy(place => _renamings.Min(renaming => renaming.Places[place]), _small.HostAt)
            .Select(static group => group.ToArray()),
    ];

    /// <summary>The swaps that are worth a try. A run without faults has one order, so there are none if progress is checked.</summary>
    public static (int One, int Other)[] Candidates(SmallCase small)
    {
        if (small is not { SwapsNames: true, HasProgress: false, Path: null }) return [];
        var asked = small.Operations.Concat(small.CalmOperations).Select(static operation => operation.Host).ToHashSet();
        var places = Enumerable.Range(0, small.Hosts.Count)
            .Where(place => small.Hosts[place] is { IsClient: false } node && !asked.Contains(node) && node != small.Liar?.Node)
            .Take(MaxNodes).ToArray();
        return [.. places.SelectMany(one => places.Where(other => one < other).Select(other => (one, other)))];
    }

    /// <summary>Begins at the state from which runs are explored.</summary>
    public void Begin(in SystemState first)
    {
        if (_swaps.Length == 0 || _steps.News is not null) return;
        _steps.News = [];
        foreach (var swap in _swaps) swap.Begin(first);
    }

    /// <summary>Compares all new steps with their images. Afterwards each state has its images, unless a swap was refuted.</summary>
    public void CatchUp()
    {
        while (_steps.News is [_, ..] news && !IsRefuted)
        {
            _steps.News = [];
            _steps.TakeAll(news.SelectMany(at => _swaps.Select(swap => swap.OfStep(at))).OfType<StepAt>());
            foreach (var at in news)
                foreach (var swap in _swaps) swap.Follow(at);
        }
    }

    /// <summary>The images of a packet, the first of which is itself.</summary>
    public int[] ImagesOf(int packet)
    {
        var images = new int[Count];
        for (var i = 0; i < Count; i++) images[i] = _renamings[i].Swap?.OfPacket(images[_renamings[i].Earlier]) ?? packet;
        return images;
    }

    /// <summary>Computes one image of a state, with its packets in any order.</summary>
    /// <param name="state">The state.</param>
    /// <param name="number">The number of the image. All lower ones were computed before, with the same buffer.</param>
    /// <param name="buffer">Holds the images.</param>
    public SystemState ImageOf(scoped in SystemState state, int number, scoped ref int[] buffer)
    {
        var (length, hosts) = (state.Numbers.Length, state.Hosts.Length);
        if (buffer.Length < Count * length) buffer = new int[2 * Count * length];
        var image = buffer.AsSpan(number * length, length);
        state.Numbers.CopyTo(image);
        if (_renamings[number] is not (_, var earlier, { } swap)) return new SystemState(image, hosts);
        var before = buffer.AsSpan(earlier * length, length);
        for (var place = 0; place < hosts; place++) image[swap.OfPlace(place)] = swap.OfHost(before[place]);
        for (var i = hosts + SystemState.Others; i < length; i++)
            image[i] = swap.OfPacket(before[i] & ~Absorption.Mark) | (before[i] & Absorption.Mark);
        return new SystemState(image, hosts);
    }
}
