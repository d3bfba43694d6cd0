using Faultline.Internet.Arena.Rules;
using Faultline.Internet.Arena.Wire;
using Faultline.Model.Randomness;

namespace Faultline.Internet.Tests.Arena;

/// <summary>The binary encoding of packets.</summary>
public sealed class WireTests
{
    private const int Players = 16;

    /// <summary>Clients in other languages are tested with this file. <c>FAULTLINE_REWRITE=1</c> rewrites it.</summary>
    [Fact]
    public void The_committed_examples_are_what_the_code_writes()
    {
        var file = Path.Combine(Checkout.Root, "tests", "Faultline.Internet.Tests", "Arena", "vectors.json");
        var text = Vectors.Text();
        if (Environment.GetEnvironmentVariable("FAULTLINE_REWRITE") == "1") File.WriteAllText(file, text);

        Assert.Equal(File.ReadAllText(file), text);
    }

    [Fact]
    public void Snapshots_survive_the_way_there_and_back()
    {
        var random = new Prng(1);
        var views = new Dictionary<int, View>();
        View? newest = null;
        for (var tick = 64_000; tick < 67_000; tick += 3)
        {
            var baseline = newest is null || random.Below(10) == 0 ? null : views[newest.Tick - (3 * random.Below(Math.Min(views.Count, 40)))];
            var view = Draw(random, tick, baseline);
            var output = new BitWriter(new byte[Packets.MaxBytes]);
            SnapshotWire.Write(ref output, view, baseline, place: 5);

            var read = new View(Players);
            var input = new BitReader(output.ToArray());
            Assert.Equal(SnapshotResult.Read, SnapshotWire.Read(ref input, read, newest, views.GetValueOrDefault, place: 5));

            Assert.Equal((view.Tick, view.Executed, view.Reserve, view.Self), (read.Tick, read.Executed, read.Reserve, read.Self));
            Assert.Equal(view.Bodies, read.Bodies);
            Assert.Equal(view.Scores, read.Scores);
            views.Add(tick, newest = read);
        }
    }

    [Fact]
    public void Differences_from_a_state_that_is_not_here_are_noticed()
    {
        var random = new Prng(2);
        var baseline = Draw(random, 100, null);
        var other = Draw(random, 100, null);
        var output = new BitWriter(new byte[Packets.MaxBytes]);
        SnapshotWire.Write(ref output, Draw(random, 103, baseline), baseline, place: 5);
        var bytes = output.ToArray();

        Assert.Equal(SnapshotResult.MissesBaseline, Read(static _ => null));
        Assert.Equal(SnapshotResult.Diverged, Read(_ => other));

        SnapshotResult Read(Func<int, View?> find)
        {
            var input = new BitReader(bytes);
            return SnapshotWire.Read(ref input, new View(Players), null, find, place: 5);
        }
    }

    [Fact]
    public void Commands_survive_the_way_there_and_back()
    {
        var random = new Prng(3);
        for (var first = 65_400; first < 65_700; first += 7)
        {
            Command[] commands = [.. Enumerable.Range(first, 1 + random.Below(InputWire.MaxCommands)).Select(Draw)];
            var output = new BitWriter(new byte[Packets.MaxBytes]);
            InputWire.Write(ref output, new InputReport(first - 9, 6, commands));

            var input = new BitReader(output.ToArray());
            Assert.True(InputWire.TryRead(ref input, now: first, executed: first - 1, out var read));

            Assert.Equal((first - 9, 6), (read.Seen, read.Delay));
            Assert.Equal(commands, read.Commands);

            Command Draw(int number)
            {
                var fires = random.Below(5) == 0;
                return new Command(
                    number, random.Below(3) - 1, random.Below(3) - 1, random.Below(Heading.One), fires,
                    fires ? ((first - random.Below(60)) << 4) + random.Below(16) : 0);
            }
        }
    }

    [Theory]
    [InlineData(65_535, 0, 65_536)]
    [InlineData(65_536, 65_535, 65_535)]
    [InlineData(0, 1, 1)]
    [InlineData(1_000_000, 1_000_000 & 0xFFFF, 1_000_000)]
    public void Numbers_go_on_where_their_16_bits_begin_again(int to, int lowest, int expected) =>
        Assert.Equal(expected, Wrapped.Nearest(to, lowest));

    /// <summary>Invalid input: packets with altered, missing and random bytes.</summary>
    [Fact]
    public void Readers_survive_everything()
    {
        var random = new Prng(4);
        var baseline = Draw(random, 100, null);
        var output = new BitWriter(new byte[Packets.MaxBytes]);
        SnapshotWire.Write(ref output, Draw(random, 103, baseline), baseline, place: 5);
        var sample = output.ToArray();
        for (var i = 0; i < 50_000; i++)
        {
            var bytes = sample[..random.Below(sample.Length + 1)];
            for (var change = random.Below(4) * (bytes.Length == 0 ? 0 : 1); change > 0; change--)
                bytes[random.Below(bytes.Length)] = (byte)random.Below(256);

            var input = new BitReader(bytes);
            SnapshotWire.Read(ref input, new View(Players), baseline, _ => baseline, place: 5);
            input = new BitReader(bytes);
            InputWire.TryRead(ref input, 100, 50, out _);
            input = new BitReader(bytes);
            new Channel(1).TryRead(ref input, 1, []);
            Notices.Read(bytes, 100, 100);
        }
    }

    [Fact]
    public void A_name_is_cut_between_two_characters()
    {
        var name = new string('é', 20) + "\n";

        var read = Assert.IsType<NameNotice>(Notices.Read(Notices.Write(new NameNotice(3, name)), 0, 0));

        Assert.Equal(new string('é', 15), read.Name);
    }

    private static View Draw(Prng random, int tick, View? baseline)
    {
        var view = new View(Players)
        {
            Tick = tick,
            Executed = tick / 2,
            Reserve = random.Below(64),
            Self = new Self(new Spot(random.Below(ArenaRules.Size), random.Below(ArenaRules.Size)), random.Below(101), random.Below(9)),
        };
        for (var place = 0; place < Players; place++)
        {
            if (place != 5) view.Bodies[place] = baseline is null || random.Below(3) > 0 ? Draw(place) : baseline.Bodies[place];
            view.Scores[place] = baseline is null || random.Below(9) == 0 ? new Score(random.Below(70_000) & 0xFFFF, random.Below(9)) : baseline.Scores[place];
        }

        return view;

        Body Draw(int place)
        {
            if (baseline is not null && random.Below(2) == 0) return baseline.Bodies[place] with { Told = tick };
            return random.Below(8) == 0
                ? new Body(0, 0, 0, false, tick)
                : Body.Of(new Spot(random.Below(ArenaRules.Size - 4), random.Below(ArenaRules.Size - 4)), random.Below(Heading.One), tick);
        }
    }
}
