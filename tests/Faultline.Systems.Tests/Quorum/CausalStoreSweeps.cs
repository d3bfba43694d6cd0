using Faultline.Systems.Tests.Sweeps;
using Faultline.Workbench.Runs;

namespace Faultline.Systems.Tests.Quorum;

/// <summary>kv-crdt keeps causal order under all faults, and planted mistakes are found.</summary>
[Slow]
public sealed class CausalStoreSweeps
{
    [Fact]
    public void It_keeps_what_it_promises() => Sweep.Holds(Sweep.Of("kv-crdt"), 5);

    /// <summary>The session guarantees follow from causal order. A store that answers from any single replica gives none of them.</summary>
    [Theory]
    [InlineData("read-your-writes")]
    [InlineData("monotonic-reads")]
    [InlineData("monotonic-writes")]
    [InlineData("writes-follow-reads")]
    public void Clients_get_what_sessions_promise_and_where_nobody_promises_it_that_is_found(string promise)
    {
        Sweep.Holds(Disturbed(Sweep.Of("kv-crdt")), 2);
        Sweep.Breaks(Disturbed(Sweep.Of("kv-quorum", ("quorum", "sloppy"), ("r", "1"), ("w", "1"))), 30, promise);

        RunSettings Disturbed(RunSettings settings) =>
            settings with { Duration = TimeSpan.FromSeconds(25), Faults = "loss,slow-links,partition", Check = promise };
    }

    [Theory]
    [InlineData("any-order", "causal")]
    [InlineData("no-exchange", "convergence")]
    public void A_mistake_is_found(string mistake, string promise)
    {
        var settings = Sweep.Of("kv-crdt", ("mistake", mistake)) with { Duration = TimeSpan.FromSeconds(25), Faults = "loss,slow-links,partition" };

        Sweep.Breaks(settings, 30, promise);
    }
}
