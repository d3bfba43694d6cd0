using Faultline.Model.Randomness;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Transport;
using static Faultline.Simulation.Tests.Nodes.TestWorld;

namespace Faultline.Simulation.Tests.Transport;

/// <summary>What the comparison with a real kernel cannot show: exact times, chance, and bad networks.</summary>
public sealed class TcpTests
{
    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, 20)];

    [Theory, MemberData(nameof(Seeds))]
    public void Both_streams_arrive_whole_whatever_the_network_does(int seed)
    {
        var kinds = FaultKinds.OfProfile("loss,duplication,reordering,slow-links,corruption,congested-links,partition")
            .Select(static kind => kind with { MeanPause = Ms(2000), Longest = Ms(2000) });
        var wire = new Wire((ulong)seed, [.. FaultPlan.Draw([.. kinds], (ulong)seed, Cluster(2), Ms(1000), Ms(30_000)).Faults]);
        var random = Prng.Stream((ulong)seed, "test");
        byte[] content = [.. Enumerable.Range(0, 400_000).Select(static place => (byte)(place % 251))];
        (TcpSocket Socket, int Sent, List<byte> Got)[] ends = [(wire.Client, 0, []), (wire.Server, 0, [])];
        wire.Server.Options.NoDelay = true;
        var buffer = new byte[20_000];

        while (Array.Exists(ends, static end => end.Socket.State != TcpState.Close || end.Socket.Available > 0))
        {
            ref var end = ref ends[random.Below(2)];
            var wanted = Math.Min(content.Length - end.Sent, 1 << random.Below(16));
            if (end.Socket.Send(content.AsSpan(end.Sent, wanted), out var count) == TcpError.None) end.Sent += count;
            if (end.Sent == content.Length) end.Socket.Shutdown(reading: false, writing: true);
            var error = end.Socket.Receive(buffer.AsSpan(0, random.Below(buffer.Length)), peeks: false, out count);
            end.Got.AddRange(buffer.AsSpan(0, count));
            wire.Pass(Ms(random.Below(100)));
            Assert.True(error is TcpError.None or TcpError.EAGAIN && wire.World.Now < Ms(200_000), $"{error} at {wire.World.Now}");
        }

        Assert.All(ends, end => Assert.True(content.AsSpan().SequenceEqual([.. end.Got])));
    }

    [Fact]
    public void One_read_is_not_one_message_within_ten_seeds_and_mostly_is()
    {
        int[] firstReads = [.. Enumerable.Range(1, 10).Select(static seed => FirstReads((ulong)seed, 1)[0])];

        Assert.Contains(firstReads, static length => length is > 0 and < 5);
        Assert.InRange(FirstReads(seed: 1, messages: 2000).Count(static length => length < 5), 10, 200);

        static List<int> FirstReads(ulong seed, int messages)
        {
            var (wire, reads) = (new Wire(seed), new List<int>());
            for (var sent = 0; sent < messages; sent++)
            {
                wire.Server.Changed = () =>
                {
                    wire.Server.Receive(new byte[9], peeks: false, out var count);
                    if (reads.Count == sent) reads.Add(count);
                };
                wire.Client.Send("hello"u8, out _);
                wire.Pass(Ms(5));
            }

            return reads;
        }
    }

    [Theory]
    [InlineData(false, 40, 48), InlineData(true, 0, 3)]
    public void A_second_small_write_waits_for_the_delayed_acknowledgement(bool noDelay, int least, int most)
    {
        var wire = new Wire(seed: 1);
        wire.Client.Options.NoDelay = noDelay;
        wire.Client.Send("?"u8, out _);
        wire.Pass(Ms(5));
        wire.Server.Send("!"u8, out _);
        wire.Pass(Ms(5));
        var start = wire.World.Now;

        wire.Client.Send("a"u8, out _);
        wire.Client.Send("b"u8, out _);
        while (wire.Server.Available < 3) wire.Pass(Ms(1));

        Assert.InRange(wire.World.Now - start, Ms(least), Ms(most));
    }

    [Fact]
    public void Without_answers_a_sender_backs_off_and_gives_up_after_a_quarter_of_an_hour()
    {
        var wire = new Wire(seed: 1, new PowerLossFault { Start = Ms(1000), End = Ms(1000), Forever = true, Nodes = [N2] });

        wire.Client.Send("?"u8, out _);
        wire.Pass(Ms(924_000));
        Assert.Equal((TcpState.Established, 15), (wire.Client.State, wire.Client.Connection!.Retransmissions));
        wire.Pass(Ms(1000));

        Assert.Equal(TcpError.ETIMEDOUT, wire.Client.TakeError());
    }

    [Fact]
    public void The_kernel_of_a_paused_process_acknowledges_and_a_closed_window_is_no_error()
    {
        var wire = new Wire(seed: 1, new PauseFault { Start = Ms(1000), End = Ms(9_000_000), Nodes = [N2] });

        for (var i = 0; i < 3; i++)
        {
            wire.Client.Send(new byte[1 << 20], out _);
            wire.Pass(Ms(2_000_000));
        }

        Assert.Equal((TcpState.Established, 128 * 1024), (wire.Client.State, wire.Server.Available));
    }

    [Fact]
    public void A_burst_on_a_clear_link_needs_few_events()
    {
        var wire = new Wire(seed: 1);
        var before = wire.World.NetworkCounters.Sent;

        wire.Client.Send(new byte[100_000], out _);
        wire.Pass(Ms(100));

        Assert.Equal(100_000, wire.Server.Available);
        Assert.InRange(wire.World.NetworkCounters.Sent - before, 2, 10);
    }

    [Fact]
    public void A_port_in_TIME_WAIT_is_free_after_a_minute()
    {
        var wire = new Wire(seed: 1);
        var again = new TcpSocket(NetworkStack.Of(wire.World, N1), new TcpOptions());
        wire.Client.Close();
        wire.Pass(Ms(10));
        wire.Server.Close();

        wire.Pass(Ms(59_000));
        Assert.Equal(TcpError.EADDRINUSE, again.Bind(wire.Client.Local));
        wire.Pass(Ms(2000));

        Assert.Equal(TcpError.None, again.Bind(wire.Client.Local));
    }
}
