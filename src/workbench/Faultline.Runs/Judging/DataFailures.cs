using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;
using Faultline.Programs;
using Faultline.Programs.Probing;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Judging;

/// <summary>Says in a few words what has happened to the data of a run in which a guarantee has failed.</summary>
internal static class DataFailures
{
    private const string Twice = "an operation takes effect twice", Lost = "an acknowledged operation is lost";

    /// <summary>Gets the failures of the final read, of <c>finally</c>, and of guarantees and assertions.</summary>
    public static IEnumerable<Finding> Of(EndedRun run, RunReport report)
    {
        foreach (var problem in run.Record.FinalReads.Unanswered(run))
        {
            var text = problem.Finding.Text;
            yield return problem.Finding.Anomaly is null
                ? new("clients", Symptom.Operation, $"cannot read: {text}") { Allowance = problem.Name }
                : new(Finding.OfData, Symptom.WrongData, Lost) { Allowance = null, Evidence = text };
        }

        if (run.Result is { Phase: RunPhase.Finishing, Exits: [.., { Host.IsClient: true, ExitCode: not 0 } exit] })
        {
            yield return new("finally", Symptom.WrongData, $"`finally` fails with exit code {exit.ExitCode}")
            {
                Allowance = null,
                Log = run.Logs.Reason(exit),
            };
        }

        foreach (var guarantee in report.Promises.Where(static guarantee => guarantee.Result.Verdict == Verdict.Broken))
        {
            var harm = Harm(report.History) ?? $"the check {guarantee.Name} fails";
            yield return new(Finding.OfData, Symptom.WrongData, harm)
            {
                Allowance = null,
                Guarantee = guarantee.Name,
                Evidence = guarantee.Result.Detail,
            };
        }
    }

    /// <summary>Only a set or a counter shows what has become of each operation.</summary>
    private static string? Harm(History history)
    {
        var entries = history.Entries.ToLookup(static entry => entry.Outcome);
        var reads = entries[OperationOutcome.Ok].Where(static entry => entry.Operation is SetRead or CounterRead)
            .OrderBy(static entry => entry.Completed).Select(static entry => entry.Result).ToList();
        long Sum(IEnumerable<HistoryEntry> some) => some.Sum(static entry => (entry.Operation as CounterAdd)?.By ?? 0);
        var (least, most) =
            (Sum(entries[OperationOutcome.Ok]), Sum(history.Entries) - Sum(entries[OperationOutcome.Fail]));
        return reads.LastOrDefault() switch
        {
            CounterValue { Value: var last } =>
                last > most ? Twice : last < least ? Lost : "a read returns a wrong value",
            Elements { Values: var all } when all.Distinct().Count() < all.Count => Twice,
            Elements { Values: var all } when entries[OperationOutcome.Ok].Select(static entry => entry.Operation)
                .OfType<SetAdd>().Select(static add => add.Value).Except(all).Any() => Lost,
            _ => null,
        };
    }
}
