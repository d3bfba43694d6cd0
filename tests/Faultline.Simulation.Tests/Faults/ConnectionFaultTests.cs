using Faultline.Simulation.Faults;
using Faultline.Simulation.Tests.Nodes;
using Faultline.Simulation.Tests.Transport;
using Faultline.Simulation.Transport;
using static Faultline.Simulation.Tests.Nodes.TestWorld;

namespace Faultline.Simulation.Tests.Faults;

public sealed class ConnectionFaultTests
{
    [Theory]
    [InlineData(500, true), InlineData(2000, false)]
    public void A_reset_strikes_both_ends_of_a_connection_that_carries_data(int sentAfter, bool isReset)
    {
        var wire = new Wire(seed: 1, new ConnectionResetFault { Start = Ms(1000), End = Ms(2000), Nodes = [N2] });

        wire.Pass(Ms(sentAfter));
        wire.Client.Send("?"u8, out _);
        wire.Pass(Ms(10));

        var error = isReset ? TcpError.ECONNRESET : TcpError.None;
        Assert.Equal((error, error), (wire.Client.TakeError(), wire.Server.TakeError()));
        Assert.Equal(isReset ? (0, 1) : (1, 0), (wire.Server.Available, wire.World.Effects[0][EffectUnit.ConnectionsReset]));
    }

    [Theory]
    [InlineData(false), InlineData(true)]
    public void A_middlebox_forgets_an_idle_connection_unless_it_is_kept_alive(bool keepsAlive)
    {
        var fault = new IdleTimeoutFault { Start = Ms(1000), End = Ms(60_000), Nodes = [N1], After = Ms(5000) };
        var wire = new Wire(seed: 1, fault);
        (wire.Client.Options.KeepsAlive, wire.Client.Options.KeepIdle) = (keepsAlive, Ms(4000));
        wire.Client.Connection!.Proceed();

        wire.Pass(Ms(20_000));
        wire.Client.Send("?"u8, out _);
        wire.Pass(Ms(20_000));

        Assert.Equal((keepsAlive ? 1 : 0, TcpError.None), (wire.Server.Available, wire.Client.TakeError()));
        Assert.Equal(keepsAlive, wire.World.Effects[0].Count == 0);
    }

    [Fact]
    public void A_node_loses_the_message_whose_connection_is_reset()
    {
        var chatter = new Chatter(2, 30, faults: new ConnectionResetFault { Start = Ms(10.5), End = Ms(20.5), Nodes = [N2] });

        Assert.Equal((20, 20, 20), (chatter.HeardBy(N1, N2).Length, chatter.HeardBy(N2, N1).Length, chatter.Effect.Count));
    }

    [Theory]
    [InlineData(0.5, 10), InlineData(1.5, 0)]
    public void A_node_loses_its_first_message_after_an_idle_time(double after, int lost)
    {
        var fault = new IdleTimeoutFault { Start = Ms(10.2), End = Ms(20.5), Nodes = [N2], After = Ms(after) };

        var chatter = new Chatter(2, 30, faults: fault);

        Assert.Equal((60 - lost, lost), (chatter.Heard.Count, chatter.Effect.Count));
    }

    [Theory]
    [InlineData(true), InlineData(false)]
    public void A_node_that_starts_without_names_reaches_nobody_until_they_are_back(bool restarts)
    {
        Fault[] crash = restarts ? [new CrashFault { Start = Ms(101), End = Ms(102), Nodes = [N2] }] : [];

        var chatter = new Chatter(2, 30, faults: [new DnsOutageFault { Start = Ms(20.5), End = Ms(112.5), Nodes = [N2] }, .. crash]);

        Assert.Equal(restarts ? (50, 10) : (30, 0), (chatter.HeardBy(N1, N2).Length, chatter.Effect.Count));
    }
}
