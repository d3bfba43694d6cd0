using Faultline.Checking.Verdicts;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Tests.Runs;

/// <summary>A system of another assembly keeps its data in a <see cref="Systems.Journals.Journal{TRecord}"/>.</summary>
public sealed class OwnJournalTests
{
    [Fact, Slow]
    public void What_a_journal_confirms_survives_crashes_and_broken_disks() =>
        Assert.All(VerdictsOf(new JournaledTickets()), static verdict => Assert.Equal(Verdict.Held, verdict));

    [Fact]
    public void An_answer_that_does_not_wait_for_the_journal_is_forgotten() =>
        Assert.Contains(Verdict.Broken, VerdictsOf(new JournaledTickets(waits: false)));

    private static IEnumerable<Verdict> VerdictsOf(JournaledTickets system) => Enumerable.Range(1, 20).Select(seed =>
    {
        var settings = RunSetup.DefaultsOf(system) with { Duration = TimeSpan.FromMinutes(1), Seed = (ulong)seed };
        return Runner.Run(RunSetup.Create(system, settings), new RunOptions()).Report.Verdict;
    });
}
