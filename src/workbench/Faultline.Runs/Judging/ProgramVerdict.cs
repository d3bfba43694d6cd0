using Faultline.Workbench.Assertions;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Judging;

/// <summary>The rule by which a run of programs gets its verdict, besides the checks of its history.</summary>
/// <remarks>
/// 1. A mistake in the test is bad input (<see cref="TestMistakes"/>).
/// 2. It is broken only if the system under test has a culprit (<see cref="Culprits"/>).
/// 3. It holds only if it has shown enough, and is otherwise undecided (<see cref="MissingEvidence"/>).
/// 4. All else that has happened is a note (<see cref="Observations"/>), and so is each problem that its file allows.
/// </remarks>
internal static class ProgramVerdict
{
    /// <summary>Judges the end of a run.</summary>
    /// <exception cref="BadInputException">The test has a mistake.</exception>
    public static RunEnd Of(EndedRun run)
    {
        var (spec, culprits) = (run.Spec, Culprits.Of(run).ToList());
        TestMistakes.Refuse(run);
        var end = run.HasFormed
            ? Decide(run, culprits, [.. MissingEvidence.Of(run)])
            : FailedStart.Judge(run, culprits.Find(one => !spec.Allowed.Has(one.Name)));
        return end with { Assertions = RunAssertions.Of(run.Cluster, run.Result) };
    }

    private static RunEnd Decide(EndedRun run, List<Problem> culprits, List<Problem> missing)
    {
        var (allowed, undecided) = (run.Spec.Allowed, run.Spec.Undecided);
        var culprit = culprits.Find(one => !allowed.Has(one.Name) && !undecided.Has(one.Name));
        var doubt = culprits.Find(one => !allowed.Has(one.Name))?.With(" (the file says that the test may be to blame)")
            ?? missing.Find(one => !allowed.Has(one.Name))?.WithRemedy;
        return new RunEnd(culprit?.WithRemedy, culprit?.Time, IsStopped: false)
        {
            Doubt = culprit is null ? doubt : null,
            Notes =
            [
                .. Observations.Of(run),
                .. culprits.Concat(missing).Where(one => allowed.Has(one.Name))
                    .Select(static one => Observations.Allowed(one.Name!, one.Finding.Text)),
            ],
        };
    }
}

/// <summary>Something that keeps a run from holding.</summary>
/// <param name="Finding">What has happened.</param>
/// <param name="Name">The name under which <see cref="Allowances"/> accept it; null if nothing does.</param>
/// <param name="Remedy">The end of the message, which says what the user can do.</param>
internal sealed record Problem(RunFinding Finding, string? Name = null, string Remedy = "")
{
    /// <summary>Gets when it was noticed.</summary>
    public TimeSpan? Time { get; init; }

    /// <summary>
    /// Gets the host whose process has ended the run, and that end without its reason; null for others.
    /// </summary>
    public (NodeId Host, string What)? Ended { get; init; }

    public RunFinding WithRemedy => With(Remedy);

    public RunFinding With(string more) => Finding with { Text = Finding.Text + more };
}
