using Faultline.Systems.Tests.Sweeps;
using Faultline.Workbench.Runs;

namespace Faultline.Internet.Tests.Phone;

/// <summary>The whole system in the simulator. The scenarios of its README run in tests/Faultline.Sweeps.</summary>
[Slow]
public sealed class RunTests
{
    [Fact]
    public void It_keeps_its_promises_under_all_faults() => Sweep.Holds(Of(), 5);

    [Fact]
    public void It_keeps_its_promises_without_faults() => Sweep.Holds(Of(("talk", "20")) with { Faults = "none" }, 5);

    [Fact]
    public void It_keeps_its_promises_with_200_seeds() => Sweep.Holds(Of(), 200);

    /// <summary>A run and its repetition with decoded messages have the same trace.</summary>
    [Fact]
    public void Messages_are_the_same_after_their_way_over_the_wire()
    {
        var setup = RunSetup.Create(Of() with { Duration = TimeSpan.FromMinutes(2) });

        var report = Runner.Run(setup, new RunOptions()).Report;

        Assert.Equal(report.TraceHash, Runner.Run(setup, new RunOptions { CarryBytes = true }).Report.TraceHash);
    }

    /// <summary>Calls end after 32 s, because the callee waits for an ACK that goes to the wrong place.</summary>
    [Fact]
    public void Acks_that_go_astray_are_found() => Breaks("stray-ack", "none", "answers-acknowledged");

    [Fact]
    public void Answers_that_are_not_repeated_are_found() => Breaks("single-answer", "loss", "answers-acknowledged", "same-state");

    [Fact]
    public void Callers_who_ignore_repeated_answers_are_found() => Breaks("deaf-caller", "loss", "answers-acknowledged");

    /// <summary>The ACK for a refusal belongs to the INVITE, and has its branch.</summary>
    [Fact]
    public void Acks_of_refusals_with_a_branch_of_their_own_are_found() => Breaks("strange-ack", "none", "answers-acknowledged");

    /// <summary>A caller that cancels may learn that the call was answered in the meantime: then it has to send an ACK and a BYE.</summary>
    [Fact]
    public void Cancelled_calls_that_were_answered_meanwhile_are_found() => Sweep.Breaks(
        Of(("mistake", "lost-cancel")) with { Faults = "none", Latency = TimeSpan.FromMilliseconds(200) }, 10, "answers-acknowledged", "same-state");

    [Fact]
    public void Circuits_that_both_ends_keep_are_found() =>
        Sweep.Breaks(Of(("mistake", "double-seizure"), ("circuits", "1")) with { Faults = "none", Rate = 20 }, 10, "one-call-per-circuit");

    [Fact]
    public void Circuits_that_are_kept_after_a_call_are_found() => Breaks("kept-circuit", "none", "no-leaks");

    [Fact]
    public void Charges_for_calls_that_nobody_answered_are_found() => Breaks("charged-ringing", "none", "one-charge");

    /// <summary>A switch that records charges only at the end of a call loses those of open calls when it fails.</summary>
    [Fact]
    public void Charges_that_are_written_down_too_late_are_found() => Breaks("late-charge", "crash", "one-charge");

    /// <summary>Calls last longer than the 32 s for which a callee waits.</summary>
    private static void Breaks(string mistake, string faults, params string[] promises) =>
        Sweep.Breaks(Of(("mistake", mistake), ("talk", "40")) with { Faults = faults }, 10, promises);

    private static RunSettings Of(params (string Name, string Value)[] options) =>
        Sweep.Of("phone", options) with { Duration = TimeSpan.FromMinutes(4) };
}
