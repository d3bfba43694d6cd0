using System.IO.Enumeration;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Judging;

/// <summary>Applies <c>allow</c>, <c>accept</c> and <c>undecided</c>, and gives a run of programs its end.</summary>
/// <remarks>Every command judges through it, so one execution has one verdict.</remarks>
/// <param name="cluster">The programs, with the keys of their file.</param>
/// <param name="experiment">The name of the experiment that the run is; null for none.</param>
internal sealed class Policy(BoundCluster cluster, string? experiment = null)
{
    /// <summary>Gets whether a pattern, in which <c>*</c> is any text, means an experiment.</summary>
    public static bool Matches(string pattern, string experiment) =>
        FileSystemName.MatchesSimpleExpression(pattern, experiment, ignoreCase: false);

    /// <summary>Says what a failure means for its run.</summary>
    public Ruling RulingOn(Problem failure)
    {
        if (cluster.Spec.Allowed.Has(failure.Name) || IsAccepted(failure)) return Ruling.Tolerated;
        return failure.IsUnproven || cluster.Spec.Undecided.Has(failure.Name) ? Ruling.Undecided : Ruling.Broken;
    }

    /// <summary>Decides how a run has ended.</summary>
    /// <param name="failures">What has failed, with the nearest to the cause first.</param>
    /// <param name="gaps">Why the run has shown too little to hold.</param>
    /// <param name="notes">What else has happened.</param>
    public RunEnd Decide(IReadOnlyList<Problem> failures, IReadOnlyList<Problem> gaps, IEnumerable<RunNote> notes)
    {
        var byRuling = failures.ToLookup(RulingOn);
        var allowedGaps = gaps.Where(gap => cluster.Spec.Allowed.Has(gap.Name)).ToList();
        var culprit = byRuling[Ruling.Broken].FirstOrDefault();
        var doubt = byRuling[Ruling.Undecided].Select(DoubtOf).FirstOrDefault()
            ?? gaps.Except(allowedGaps).FirstOrDefault()?.WithRemedy;
        return new RunEnd(culprit?.WithRemedy, culprit?.Time, IsStopped: false)
        {
            Doubt = culprit is null ? doubt : null,
            Notes = [.. notes, .. byRuling[Ruling.Tolerated].Concat(allowedGaps).Select(NoteOf)],
        };
    }

    private static RunFinding DoubtOf(Problem failure) =>
        failure.IsUnproven ? failure.Finding : failure.With(" (the file says that the test may be to blame)");

    private bool IsAccepted(Problem failure)
    {
        var ofService = failure.Host is { IsClient: false } node ? cluster.SpecOf(node).Accepted : [];
        var patterns = cluster.Spec.Accepted.Concat(ofService).Select(static pattern => pattern.Text).ToList();
        return experiment is not null && failure.Subjects.Append([experiment])
            .Any(names => names.All(name => patterns.Exists(pattern => Matches(pattern, name))));
    }

    private RunNote NoteOf(Problem problem) => cluster.Spec.Allowed.Has(problem.Name)
        ? Observations.Allowed(problem.Name!, problem.Finding.Text)
        : new RunNote(NoteKind.Happened, $"{problem.Finding.Text} (accepted: {experiment})");
}

/// <summary>What a failure means for its run.</summary>
internal enum Ruling
{
    Broken,

    /// <summary>It is not proven, or the file says that the test may be to blame.</summary>
    Undecided,

    /// <summary>The file allows or accepts it, so it is only a note.</summary>
    Tolerated,
}
