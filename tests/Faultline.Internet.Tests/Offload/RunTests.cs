using Faultline.Systems.Tests.Sweeps;

namespace Faultline.Internet.Tests.Offload;

/// <summary>The whole system in the simulator. The scenarios of its README run in tests/Faultline.Sweeps.</summary>
public sealed class RunTests
{
    [Fact]
    public void It_keeps_its_promises_under_all_faults() => Sweep.Holds(Sweep.Of("offload"), 10);

    [Fact]
    public void It_keeps_them_where_devices_do_a_part_of_the_work_to_save_energy() =>
        Sweep.Holds(Sweep.Of("offload", ("split", "on"), ("goal", "energy")), 5);

    [Fact, Slow]
    public void It_keeps_its_promises_with_200_seeds() => Sweep.Holds(Sweep.Of("offload"), 200);

    [Fact]
    public void Texts_of_recordings_with_gaps_are_found() =>
        Sweep.Breaks(Sweep.Of("offload", ("mistake", "gaps")) with { Faults = "loss" }, 5, "right-texts");

    [Fact]
    public void A_text_of_what_was_said_before_is_found()
    {
        var settings = Sweep.Of("offload", ("mistake", "old-texts"), ("place", "server"), ("fallback", "off"), ("deadline", "300"), ("refuse", "off"));

        Sweep.Breaks(settings with { Rate = 20, Faults = "slow-links" }, 20, "right-texts");
    }

    [Fact]
    public void A_device_that_waits_for_ever_is_found() => Sweep.Breaks(
        Sweep.Of("offload", ("mistake", "no-deadline"), ("fallback", "off"), ("place", "server")) with { Faults = "crash,pause" }, 10,
        "answers-in-time");

    [Fact]
    public void Devices_that_often_ask_two_servers_are_found() =>
        Sweep.Breaks(Sweep.Of("offload", ("mistake", "endless-hedges"), ("slow-server", "8")) with { Faults = "none" }, 3, "few-hedges");
}
