using Faultline.Internet.Phone.Switches;
using Faultline.Model.Nodes;
using Faultline.Model.Randomness;

namespace Faultline.Internet.Tests.Phone;

/// <summary>
/// The software of 1990 on 114 switches, with only the calls that can corrupt memory. The scenario phone-att-1990 also has phones and
/// circuits.
/// </summary>
public sealed class CascadeTests
{
    private const int Switches = 114;

    /// <summary>With few calls, a reset causes less than one other.</summary>
    [Theory]
    [InlineData(1, 18, 4)]
    [InlineData(48, 72, 10)]
    public void With_80_calls_a_second_it_ends(int down, double seconds, double tolerance)
    {
        var runs = Enumerable.Range(1, 100).Select(seed => Run(80, down, (ulong)seed)).ToArray();

        Assert.All(runs, static run => Assert.False(run.GoesOn));
        Assert.Equal(seconds, runs.Average(static run => run.End), tolerance);
    }

    [Theory, Slow]
    [InlineData(200, 0.82, 0.42)]
    [InlineData(300, 0.92, 0.60, Explicit = true)]
    public void With_more_calls_most_cascades_go_on_for_half_an_hour(int calls, double share, double down)
    {
        var runs = Enumerable.Range(1, 30).Select(seed => Run(calls, 1, (ulong)seed)).ToArray();

        Assert.Equal(share, runs.Average(static run => run.GoesOn ? 1.0 : 0), 0.2);
        Assert.Equal(down, runs.Where(static run => run.GoesOn).Average(static run => run.Down), 0.04);
    }

    /// <summary>The second call from a restarted switch only corrupts the memory while the first one is being recorded.</summary>
    [Fact]
    public void Two_calls_within_10_ms_damage_the_memory()
    {
        var (map, other) = (new StatusMap(), NodeId.Node(2));

        Assert.False(map.IsDamagedBy(other, isFirst: true, TimeSpan.FromSeconds(1)));
        Assert.False(map.IsDamagedBy(NodeId.Node(3), isFirst: false, TimeSpan.FromSeconds(1)));
        Assert.False(map.IsDamagedBy(other, isFirst: false, TimeSpan.FromSeconds(1.010)));
        Assert.True(map.IsDamagedBy(other, isFirst: false, TimeSpan.FromSeconds(1.009)));
    }

    private static (bool GoesOn, double End, double Down) Run(int calls, int down, ulong seed)
    {
        const int halfAnHour = 1800;
        var random = new Prng(seed);
        var lives = new int[Switches];
        var isUp = new bool[Switches];
        Array.Fill(isUp, true);
        var events = new PriorityQueue<(int Node, int From, int Life), double>();
        var (now, count, area) = (0.0, 0, 0.0);
        for (var node = 0; node < down; node++) Reset(node);
        while (events.TryDequeue(out var next, out var at))
        {
            area += count * (Math.Min(at, halfAnHour) - now);
            if (at > halfAnHour) return (true, halfAnHour, area / halfAnHour / Switches);
            now = at;
            if (next.From >= 0)
            {
                if (isUp[next.Node] && isUp[next.From] && lives[next.From] == next.Life) Reset(next.Node);
                continue;
            }

            isUp[next.Node] = true;
            count--;
            for (var other = 0; other < Switches; other++)
            {
                var (first, gap) = Crowd.Draw(random, calls, Switches - 1);
                if (other != next.Node && gap < StatusMap.Update) events.Enqueue((other, next.Node, lives[next.Node]), now + (first + gap).TotalSeconds);
            }
        }

        return (false, now, 0);

        void Reset(int node)
        {
            (isUp[node], lives[node]) = (false, lives[node] + 1);
            count++;
            events.Enqueue((node, -1, 0), now + random.Between(TimeSpan.FromSeconds(4), SwitchNode.LongestReset).TotalSeconds);
        }
    }
}
