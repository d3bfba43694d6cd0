using Faultline.Internet.Phone.Trunks;
using Faultline.Model.Randomness;

namespace Faultline.Internet.Tests.Phone;

/// <summary>Published figures for blocked calls: Erlang's formulas, and networks that can route calls through a third switch.</summary>
public sealed class LossTests
{
    [Theory]
    [InlineData(5, 1.361)]
    [InlineData(10, 4.461)]
    [InlineData(20, 12.031)]
    [InlineData(50, 37.901)]
    [InlineData(100, 84.064)]
    public void One_call_in_a_hundred_is_blocked(int circuits, double load) => Assert.Equal(0.01, Erlang.Blocked(circuits, load), 0.00001);

    /// <summary>Erlang's formula C: the share of calls that would have to wait.</summary>
    [Theory]
    [InlineData(10, 7, 0.221731)]
    [InlineData(5, 4, 0.5541)]
    [InlineData(10, 8, 0.4092)]
    [InlineData(20, 16, 0.2561)]
    [InlineData(50, 40, 0.0870)]
    [InlineData(100, 80, 0.0196)]
    public void Shares_that_wait_follow_from_those_that_are_blocked(int circuits, double load, double waiting)
    {
        var blocked = Erlang.Blocked(circuits, load);

        Assert.Equal(waiting, blocked / (1 - (load / circuits * (1 - blocked))), 0.00005);
        Assert.Equal(load, Erlang.Offered(circuits, load * (1 - blocked)), 0.0001);
    }

    [Fact]
    public void Ten_circuits_with_a_load_of_seven() => Assert.Equal(0.078741, Erlang.Blocked(10, 7), 0.000001);

    /// <summary>
    /// 20 switches with 100 circuits between any two. In percent, with a tolerance of at least a twentieth of each figure.
    /// </summary>
    [Theory, Slow]
    [InlineData(0.85, false, 0, false, 1.3, 0.15)]
    [InlineData(0.85, true, 0, false, 0.12, 0.06)]
    [InlineData(0.85, true, 0, true, 0.13, 0.06)]
    [InlineData(0.85, true, 5, false, 0.42, 0.08)]
    [InlineData(0.95, false, 0, false, 4.7, 0.25)]
    [InlineData(0.95, true, 0, false, 11.4, 0.6)]
    [InlineData(0.95, true, 0, true, 11.2, 0.6)]
    [InlineData(0.95, true, 5, false, 4.5, 0.25)]
    public void Detours_help_below_a_certain_load_and_harm_above_it(
        double load, bool hasDetours, int reserved, bool beginsFull, double percent, double tolerance) =>
        Assert.Equal(percent, Lost(100, load, hasDetours, reserved, beginsFull, 40), tolerance);

    /// <summary>With 1,000 circuits, the same network stays in the good or bad state in which it began.</summary>
    [Theory, Slow]
    [InlineData(false, 0, false, 0.37, 0.06, Explicit = true)]
    [InlineData(true, 0, false, 0.015, 0.02)]
    [InlineData(true, 0, true, 7.4, 0.5)]
    [InlineData(true, 15, false, 0.13, 0.04, Explicit = true)]
    public void A_short_overload_of_a_large_network_sticks(bool hasDetours, int reserved, bool beginsFull, double percent, double tolerance) =>
        Assert.Equal(percent, Lost(1000, 0.95, hasDetours, reserved, beginsFull, 40), tolerance);

    /// <summary>Simulates calls between random pairs, and returns the percentage that was blocked in the second half.</summary>
    private static double Lost(int circuits, double load, bool hasDetours, int reserved, bool beginsFull, int holdingTimes)
    {
        const int switches = 20;
        var random = new Prng(1);
        var idle = new int[switches, switches];
        for (var a = 0; a < switches; a++) for (var b = 0; b < switches; b++) idle[a, b] = circuits;
        var ends = new PriorityQueue<(int From, int Via, int To), double>();
        var now = 0.0;
        if (beginsFull)
        {
            for (var from = 0; from < switches; from++)
                for (var to = 0; to < from; to++)
                    for (var tries = 0; tries < circuits; tries++)
                        if (random.Below(switches) is var via && via != from && via != to && Admits(from, via, 0) && Admits(via, to, 0)) Take(from, via, to);
        }

        var rate = load * circuits * switches * (switches - 1) / 2;
        var (offered, lost) = (0, 0);
        while ((now += Exponential() / rate) < holdingTimes)
        {
            while (ends.TryPeek(out var call, out var end) && end <= now)
            {
                ends.Dequeue();
                Change(call.From, call.Via, 1);
                if (call.Via != call.To) Change(call.Via, call.To, 1);
            }

            var from = random.Below(switches);
            var to = (from + 1 + random.Below(switches - 1)) % switches;
            var third = random.Below(switches);
            while (third == from || third == to) third = random.Below(switches);
            var isLost = false;
            if (TrunkGroup.Admits(idle[from, to], reserved, isDetour: false)) Take(from, to, to);
            else if (hasDetours && Admits(from, third, reserved) && Admits(third, to, reserved)) Take(from, third, to);
            else isLost = true;
            if (now < holdingTimes / 2.0) continue;
            offered++;
            if (isLost) lost++;
        }

        return 100.0 * lost / offered;

        double Exponential() => -Math.Log(PortableMath.Share(random));

        bool Admits(int a, int b, int kept) => TrunkGroup.Admits(idle[a, b], kept, isDetour: true);

        void Take(int from, int via, int to)
        {
            Change(from, via, -1);
            if (via != to) Change(via, to, -1);
            ends.Enqueue((from, via, to), now + Exponential());
        }

        void Change(int a, int b, int by) => idle[b, a] = idle[a, b] += by;
    }
}
