using Faultline.Internet.Arena;
using Faultline.Internet.Arena.Players;
using Faultline.Internet.Arena.Rules;
using Faultline.Internet.Arena.Wire;
using Faultline.Model.Randomness;
using Faultline.Model.Systems;

namespace Faultline.Internet.Tests.Arena;

/// <summary>The positions at which players see themselves and others.</summary>
public sealed class PlayerTests
{
    private const int Every = 3;

    /// <summary>With 21 snapshots/s and a view delay of 100 ms, a single lost snapshot is never visible.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(90)]
    [InlineData(93)]
    [InlineData(96)]
    public void One_lost_snapshot_never_shows(int lost)
    {
        var (view, baseline) = (new OthersView(Settings(), 0, 2), default(View));
        for (var tick = Every; tick <= 120; tick++)
        {
            view.Advance(tick * TickClock.Length);
            if (tick % Every == 0 && tick != lost) baseline = Read(view, tick, baseline);
            if (tick > 60) Assert.InRange(view.At(1, view.Time).X - PlaceAt(view.Time), -1, 1);
        }
    }

    /// <summary>
    /// Valve's example: the last snapshot is from 1.30 s, the player's clock shows 1.32 s, and others are shown with a delay of 0.1 s: at 1.22 s,
    /// between two snapshots. It still works if the one in between is lost.
    /// </summary>
    [Theory]
    [InlineData(0)]
    [InlineData(81)]
    public void Others_are_shown_between_the_snapshots_around_their_time(int lost)
    {
        const int seen = (16 * ArenaRules.Rate * 132 / 100) - (16 * ArenaRules.Rate / 10);
        var (view, baseline) = (new OthersView(Settings(), 0, 2), default(View));
        for (var tick = Every; tick <= 84; tick += Every)
            if (tick != lost)
                baseline = Read(view, tick, baseline);

        Assert.InRange(seen, 78 << 4, 81 << 4);
        Assert.InRange(view.At(1, seen).X - PlaceAt(seen), -1, 1);
    }

    /// <summary>One in ten snapshots is lost. Others are extrapolated only if two in a row are lost: one time in a hundred.</summary>
    [Fact]
    public void Only_two_lost_snapshots_in_a_row_show()
    {
        const int snapshots = 20_000;
        var (view, baseline, random, runs, isOut) = (new OthersView(Settings(), 0, 2), default(View), new Prng(11), 0, false);
        for (var tick = 1; tick <= snapshots * Every; tick++)
        {
            view.Advance(tick * TickClock.Length);
            if (tick % Every == 0 && (tick == Every || random.Below(10) > 0)) baseline = Read(view, tick, baseline);
            var wasOut = isOut;
            isOut = view.Time > view.Newest?.Tick << 4;
            if (isOut && !wasOut) runs++;
        }

        // The probability that a sequence of two or more losses starts: 0.1 * 0.1 * 0.9.
        Assert.InRange(runs, snapshots * 7 / 1_000, snapshots * 11 / 1_000);
    }

    /// <summary>
    /// Snapshots come at most 94 ms apart. The one of tick 60 is 47 ms late, the next two are lost, and meanwhile the
    /// other player turns round.
    /// </summary>
    [Fact]
    public void A_short_gap_after_a_late_snapshot_makes_nobody_jump()
    {
        var (view, baseline, shown) = (new OthersView(Settings(), 0, 2), default(View), new List<int>());
        for (var tick = Every; tick <= 120; tick++)
        {
            view.Advance(tick * TickClock.Length);
            shown.Add(view.At(1, view.Time).Spot.X);
            if (tick % Every != 0 || tick is 60 or 66) continue;
            var sent = tick == 63 ? 60 : tick;
            baseline = Read(view, sent, baseline, late: tick - sent, x: PlaceAt((60 - Math.Abs(60 - sent)) << 4));
        }

        Assert.All(shown.Zip(shown.Skip(1)).Skip(30), static pair =>
            Assert.InRange(Math.Abs(pair.Second - pair.First), 0, ArenaRules.Step * 5 / 4));
        Assert.InRange(view.Time, 112 << 4, 114 << 4);
    }

    [Fact]
    public void Others_go_on_for_a_quarter_of_a_second_without_news()
    {
        var (view, baseline) = (new OthersView(Settings(), 0, 2), default(View));
        for (var tick = Every; tick <= 60; tick += Every) baseline = Read(view, tick, baseline);

        Assert.InRange(view.At(1, 70 << 4).X - PlaceAt(70 << 4), -1, 1);
        Assert.InRange(view.At(1, 200 << 4).X - PlaceAt((60 + OthersView.MaxExtrapolated) << 4), -1, 1);
    }

    /// <summary>The server moves the player by 10 units. The predicted position follows at once, and the drawn one gradually.</summary>
    [Fact]
    public void A_correction_is_spread_over_several_ticks()
    {
        var own = new Prediction(Settings());
        var start = new Spot(40_000, 30_000);
        own.Confirm(ViewOf(start, executed: 0), 0);
        for (var number = 1; number <= 5; number++) own.Act(new Command(number, 1, 0, 0, false, 0));
        var drawn = own.Drawn;

        var moved = own.Confirm(ViewOf(start with { Y = start.Y + (10 * ArenaRules.Unit) }, executed: 0), 0);

        Assert.Equal(10 * ArenaRules.Unit, moved);
        Assert.Equal(drawn, own.Drawn);
        Assert.Equal(start.X + (5 * ArenaRules.Step), own.Self.Spot.X);
        for (var number = 6; number <= 60; number++)
        {
            var before = own.Drawn;
            own.Act(new Command(number, 0, 0, 0, false, 0));
            Assert.InRange(own.Drawn.Y - before.Y, 0, 2 * ArenaRules.Unit);
        }

        Assert.Equal(own.Self.Spot, own.Drawn);
    }

    /// <summary>The player's clock is adjusted to a server that is 10 ticks away, with up to 2 ticks of jitter.</summary>
    [Fact]
    public void The_reserve_settles_and_does_not_swing()
    {
        var patient = Swing(InputClock.Gain);
        Assert.InRange(patient, 0, 5);

        // With a gain that is too high, the clock oscillates forever.
        Assert.InRange(Swing(gain: 4), patient + 2, 1_000);
    }

    [Fact]
    public void Ticks_are_neither_lost_nor_made_up()
    {
        var (clock, random, now, ticks) = (new TickClock(0), new Prng(8), 0L, 0);
        for (var i = 0; i < 10_000; i++)
        {
            now += random.Below(5 * TickClock.Length);
            ticks += clock.Take(now, TickClock.Length);
        }

        Assert.Equal(now / TickClock.Length, ticks);
    }

    [Fact]
    public void After_a_long_pause_most_of_the_time_is_given_up()
    {
        var clock = new TickClock(0);

        Assert.Equal(TickClock.Max, clock.Take(100 * TickClock.Length, TickClock.Length));

        Assert.Equal(100 - TickClock.Max, clock.Dropped);
        Assert.Equal(1, clock.Take(101 * TickClock.Length, TickClock.Length));
    }

    /// <summary>Gets the difference between the largest and the smallest reserve in the last of five minutes.</summary>
    private static double Swing(int gain)
    {
        const int delay = 10, minutes = 5;
        var (clock, random, sent) = (new InputClock(gain), new Prng(9), 0.0);
        var (way, reports) = (new Queue<double>(), new Queue<int>());
        var (least, most, executed, fewest) = (double.MaxValue, double.MinValue, -30.0, int.MaxValue);
        for (var tick = 0; tick < minutes * 60 * ArenaRules.Rate; tick++)
        {
            sent += TickClock.Length / (double)clock.Length;
            way.Enqueue(sent);
            var come = way.Count > delay ? way.Dequeue() - random.Below(3) : 0;
            var waiting = (int)Math.Floor(come - executed);
            fewest = Math.Min(fewest, Math.Max(0, waiting));
            if (waiting > 0) executed++;
            if (tick > (minutes - 1) * 60 * ArenaRules.Rate) (least, most) = (Math.Min(least, waiting), Math.Max(most, waiting));
            if (tick % Every != 0) continue;
            reports.Enqueue(Math.Min(fewest, SnapshotWire.MaxReserve));
            fewest = int.MaxValue;
            if (reports.Count > delay / Every) clock.Report(reports.Dequeue());
        }

        return most - least;
    }

    private static ArenaSettings Settings() => new(new SystemOptions(ArenaSettings.Options));

    /// <summary>Gets the position of another player, who runs to the right, in eighths of a unit.</summary>
    private static int PlaceAt(int time) => 2_000 + (ArenaRules.Step * time / 16 / 4);

    private static View ViewOf(Spot spot, int executed) => new(2) { Tick = 1, Executed = executed, Self = new Self(spot, ArenaRules.FullHealth, 0) };

    private static View Read(OthersView view, int tick, View? baseline, int late = 0, int? x = null)
    {
        var next = new View(2) { Tick = tick, Self = new Self(default, 1, 0) };
        next.Bodies[1] = new Body(x ?? PlaceAt(tick << 4), 5_000, 0, true, tick);
        var output = new BitWriter(new byte[Packets.MaxBytes]);
        SnapshotWire.Write(ref output, next, baseline, place: 0);
        var input = new BitReader(output.ToArray());
        Assert.Equal(SnapshotResult.Read, view.Read(ref input, (tick + late) * TickClock.Length, out _));
        return next;
    }
}
