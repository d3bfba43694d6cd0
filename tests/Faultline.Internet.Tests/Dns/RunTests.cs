using Faultline.Systems.Tests.Sweeps;

namespace Faultline.Internet.Tests.Dns;

/// <summary>The whole system in the simulator. tests/Faultline.Sweeps has more seeds, and the historic outages.</summary>
public sealed class RunTests
{
    [Fact]
    public void It_keeps_its_promises_under_all_faults() => Sweep.Holds(Sweep.Of("dns"), 3);

    /// <summary>Addresses change so often, especially those of popular names, that stale ones are seen.</summary>
    [Fact]
    public void Resolvers_that_never_forget_are_found() =>
        Sweep.Breaks(Sweep.Of("dns", ("mistake", "no-expiry"), ("ttl", "5"), ("change-every", "200")) with { Faults = "none" }, 3, "fresh-answers");

    [Fact, Slow]
    public void Changes_that_are_told_before_they_are_on_the_disk_are_found() => Sweep.Breaks(
        Sweep.Of("dns", ("mistake", "early-serial"), ("change-every", "20"), ("names", "20"), ("zones", "1")) with { Faults = "power-loss,crash" }, 30,
        "ascending-serials");

    [Fact]
    public void Servers_that_speak_of_names_of_others_are_found_where_they_are_believed()
    {
        var settings = Sweep.Of("dns", ("attack", "foreign-records")) with { Faults = "none" };

        Sweep.Holds(settings, 2);
        Sweep.Breaks(Sweep.Of("dns", ("attack", "foreign-records"), ("mistake", "no-bailiwick")) with { Faults = "none" }, 2, "authentic-answers", "bailiwick");
    }

    [Fact]
    public void Lookups_without_a_limit_are_found() => Sweep.Breaks(
        Sweep.Of("dns", ("mistake", "no-limits"), ("lame", "1"), ("back-off", "off")) with { Faults = "crash,partition" }, 10, "bounded-lookups");
}
