using Faultline.Systems.Tests.Sweeps;

namespace Faultline.Internet.Tests.Mail;

/// <summary>The whole system in the simulator. The scenarios of its README run in tests/Faultline.Sweeps.</summary>
[Slow]
public sealed class RunTests
{
    private static readonly TimeSpan Long = TimeSpan.FromMinutes(2);

    [Fact]
    public void It_keeps_its_promises_under_all_faults() => Sweep.Holds(Sweep.Of("mail") with { Duration = Long }, 3);

    [Fact]
    public void Answers_before_the_mail_is_on_the_disk_are_found() => Sweep.Breaks(
        Sweep.Of("mail", ("mistake", "early-250")) with { Duration = Long, Faults = "power-loss,crash,slow-disk" }, 20, "mail-arrives");

    /// <summary>Because of greylisting, some recipients get a mail earlier than others.</summary>
    [Fact]
    public void Retries_to_those_who_have_the_mail_are_found()
    {
        (string, string)[] options = [("greylist", "3"), ("drop-doubles", "off"), ("forwards", "none")];

        Sweep.Holds(Sweep.Of("mail", options) with { Faults = "none" }, 1);
        Sweep.Breaks(Sweep.Of("mail", [.. options, ("mistake", "forgotten-recipients")]) with { Faults = "none" }, 1, "no-doubles");
    }

    [Fact]
    public void Final_answers_to_passing_problems_are_found() => Sweep.Breaks(
        Sweep.Of("mail", ("mistake", "final-errors")) with { Duration = Long, Faults = "disk-full,io-error" }, 5, "one-outcome");

    [Fact]
    public void Mail_behind_a_dot_between_bare_line_ends_is_found()
    {
        Sweep.Holds(Sweep.Of("mail", ("attack", "smuggling")) with { Nodes = 7, Faults = "none" }, 1);
        Sweep.Breaks(Sweep.Of("mail", ("attack", "smuggling"), ("mistake", "raw-lines")) with { Nodes = 7, Faults = "none" }, 1, "genuine-mail");
    }

    [Fact]
    public void Queues_without_a_limit_are_found()
    {
        var settings = Sweep.Of("mail", ("queue", "30"), ("relays", "0"), ("mistake", "endless-queue"));

        Sweep.Breaks(settings with { Duration = Long, Nodes = 4, Faults = "partition,crash" }, 10, "bounded-queue");
    }
}
