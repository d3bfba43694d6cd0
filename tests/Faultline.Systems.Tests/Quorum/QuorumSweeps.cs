using Faultline.Systems.Tests.Sweeps;
using Faultline.Workbench;
using Faultline.Workbench.Runs;

namespace Faultline.Systems.Tests.Quorum;

/// <summary>Each configuration keeps its guarantees under all faults, and planted mistakes break them.</summary>
public sealed class QuorumSweeps
{
    [Theory, Slow]
    [InlineData("")]
    [InlineData("quorum=sloppy")]
    [InlineData("r=1,w=1")]
    [InlineData("conflicts=last-writer-wins")]
    [InlineData("register=abd")]
    [InlineData("spares=3")]
    public void A_configuration_keeps_what_it_promises(string options) => Sweep.Holds(Sweep.Of("kv-quorum", Read(options)), 3);

    [Theory, Slow]
    [InlineData("", "early-answer", "read-your-writes monotonic-writes")]
    [InlineData("", "early-answer", "bounded-staleness")]
    [InlineData("r=1,w=1", "drops-siblings", "no-lost-writes")]
    public void A_mistake_is_found(string options, string mistake, string promises) =>
        Sweep.Breaks(Sweep.Of("kv-quorum", [.. Read(options), ("mistake", mistake)]), 30, promises.Split(' '));

    /// <summary>Keys are written rarely: otherwise the next write hides that a replica has missed one.</summary>
    [Fact]
    public void Replicas_that_never_get_what_they_missed_are_found() =>
        Sweep.Breaks(Sweep.Of("kv-quorum", ("keys", "2000"), ("mistake", "no-repair")), 10, "convergence");

    [Theory]
    [InlineData("r=1,w=1", "")]
    [InlineData("quorum=sloppy", "")]
    [InlineData("tombstones=timed", "")]
    [InlineData("", "read-your-writes monotonic-writes bounded-staleness")]
    [InlineData("conflicts=last-writer-wins", "read-your-writes monotonic-writes")]
    [InlineData("register=abd", "linearizable")]
    public void A_configuration_promises_no_more_than_its_quorums_allow(string options, string promises)
    {
        var setup = RunSetup.Create(Sweep.Of("kv-quorum", Read(options)));

        Assert.Equal(
            promises.Split(' ', StringSplitOptions.RemoveEmptyEntries),
            setup.Promises.Select(static promise => promise.Name).Except(["no-lost-writes", "convergence", "progress"]));
    }

    [Theory]
    [InlineData("r=4", "option r cannot be 4: a key has 3 replicas, so it is 1 to 3")]
    [InlineData("w=0", "option w cannot be 0: a key has 3 replicas, so it is 1 to 3")]
    [InlineData("n=6", "option n cannot be 6: with 5 nodes, a key has 1 to 5 replicas")]
    [InlineData("register=abd,r=1", "register=abd needs r + w > n, and 1 + 2 is not more than 3: raise r or w")]
    public void Options_that_do_not_fit_are_refused(string options, string message) => Assert.Equal(
        message, Assert.Throws<BadInputException>(() => RunSetup.Create(Sweep.Of("kv-quorum", Read(options)))).Message);

    private static (string Name, string Value)[] Read(string options) =>
        [.. options.Split(',', StringSplitOptions.RemoveEmptyEntries).Select(static option => (option.Split('=')[0], option.Split('=')[1]))];
}
