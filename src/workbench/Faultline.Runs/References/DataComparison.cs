using Faultline.Workbench.Conventions;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Judging.Data;
using Faultline.Workbench.Workloads;

namespace Faultline.Workbench.References;

/// <summary>
/// Compares the data of one experiment with references, and measures its masks as far as it needs them.
/// </summary>
/// <remarks>Its masks begin with those of the study, so no result depends on other experiments.</remarks>
internal sealed class DataComparison
{
    /// <summary>The pauses between two looks. They add up to the time that a correct system may need.</summary>
    private static readonly TimeSpan[] Pauses =
        [TimeSpan.FromSeconds(10), TimeSpan.FromSeconds(50), TimeSpan.FromSeconds(300)];

    private readonly DataTrial _trial;
    private readonly HashSet<string> _measured = [];
    private DataJudge _judge;

    /// <param name="trial">The experiment.</param>
    /// <param name="hasFailure">Whether one of its calls or requests has failed.</param>
    public DataComparison(DataTrial trial, bool hasFailure)
    {
        _trial = trial;

        // References are simulated, so on the real kernel even old times and ids differ from theirs.
        var masks = Study.Judge.Masks with { Blur = trial.Session.IsLive ? ValueShapes.Blur : null };
        _judge = Study.Judge with { Masks = masks, HasFailure = hasFailure };
    }

    /// <summary>Gets why the last look could not see the data; null if it could.</summary>
    public string? Blindness { get; private set; }

    /// <summary>Gets what it has masked so far.</summary>
    public IReadOnlyList<MaskedField> Masked => [.. _judge.Masks.List(Study.Step.Operation)];

    /// <inheritdoc cref="GivenUpWork.Halfway"/>
    public Lazy<Observation?> Halfway { get; init; } = new((Observation?)null);

    /// <inheritdoc cref="BatchedWork.Hasty"/>
    public IEnumerable<SerialRun>? Hasty { get; init; }

    private OperationStudy Study => _trial.Study;

    /// <summary>In a sweep, each reference draws other ids anyway.</summary>
    private MaskReason[] UsualVariations =>
        Study.Rehearsal.Sweep is null ? [MaskReason.Sequences, MaskReason.Clock] : [MaskReason.Clock];

    /// <summary>Compares data with references, without waiting for it.</summary>
    public DataVerdict Compare(Observation data, IEnumerable<SerialRun> allowed)
    {
        var verdict = _judge.Judge(data, allowed);
        foreach (var reason in UsualVariations)
        {
            if (!verdict.HasNoDifference && Measure([Study.Move], reason)) verdict = _judge.Judge(data, allowed);
            if (!verdict.HasNoDifference && Measure(MovesToVary(verdict), reason))
                verdict = _judge.Judge(data, allowed);
        }

        if (!verdict.Visible.Any(MayRecur)) return verdict;
        _judge = _judge with { Masks = _judge.Masks.WithRecurrences(Study.Twice.Data, Study.Often.Value) };
        return _judge.Judge(data, allowed);

        bool MayRecur(DataChange change) =>
            change is { Field: [_, ..], Column: { } column } && _judge.Masks.RenamesOneToOne(column);
    }

    /// <summary>Waits until the data equals a reference. Late is not lost, so only the full wait can accuse.</summary>
    /// <param name="allowed">The references that it may equal.</param>
    /// <param name="ifGivenUp">Those that the rest may equal, if the application has given up some work.</param>
    public DataVerdict Await(IEnumerable<SerialRun> allowed, IEnumerable<SerialRun> ifGivenUp)
    {
        var data = _trial.Look();
        Observation? early = null;
        foreach (var pause in Pauses.TakeWhile(_ => !Compare(data, allowed).LooksRight || !UsesAllStores(data)))
        {
            var youth = _trial.Start + Study.Quiet + VariedReferences.Age - _trial.Session.Now;
            if (youth > TimeSpan.Zero && youth <= pause) early = _trial.WithRows(data);
            _trial.Session.Wait(pause);
            data = _trial.Look();
        }

        data = _trial.WithRows(data);
        var verdict = Compare(data, allowed);
        Study.Rehearsal.Sweep?.Differences.UnionWith(verdict.InRows.Select(static change => change.Subject));
        foreach (var reason in CostlyDoubts(verdict, early))
        {
            if (verdict is { LooksRight: true } or { Excuse: not null }) break;
            var moves = reason == MaskReason.Age ? MovesToVary(verdict) : [Study.Move];
            if (Measure(moves, reason)) verdict = _judge.Judge(data, allowed);
        }

        Blindness = BlindnessOf(data, verdict);
        if (Blindness is not null || verdict is { LooksRight: true } or { Excuse: not null }) return verdict;

        if (Study.OneReplica.Explain(verdict) is { } repeated) return verdict with { Excuse = repeated };

        // These masks would only make the sentence of a finding vague, so they stay only if they explain all.
        foreach (var masks in MasksOfLastDoubts(verdict))
        {
            var judge = _judge with { Masks = masks };
            if (judge.Judge(data, allowed) is not { LooksRight: true } explained) continue;
            _judge = judge;
            return explained;
        }

        var batch = Hasty is null ? null : new BatchedWork(_judge, Study.Never.Data, Hasty).Explain(data, verdict);
        var givenUp = new GivenUpWork(_judge, [.. allowed, Study.Once, Study.Twice], Halfway);
        return verdict with { Excuse = batch ?? givenUp.Explain(data, [.. ifGivenUp]) };
    }

    /// <summary>Gets whether one verdict has all the differences of another.</summary>
    private static bool ShowsAll(DataVerdict verdict, DataVerdict other)
    {
        return !ChangesOf(other).Except(ChangesOf(verdict)).Any();

        static IEnumerable<(DataView, string, string?, string)> ChangesOf(DataVerdict some) => some.Visible
            .Concat(some.InRows).Select(static change => (change.View, change.Path, change.Field, change.Actual));
    }

    /// <summary>A restart costs much, and can explain only values that have nothing in common.</summary>
    private static bool MayBeRandom(DataChange change)
    {
        const int leastDifferences = 3;
        return change.Field is not null && change.Actual is not (DataRecord.Null or "true" or "false")
            && change.Actual.Zip(change.Expected).Count(static pair => pair.First != pair.Second) >= leastDifferences;
    }

    /// <summary>
    /// Gets the variations that might explain a difference just as well, and that only an accusation is worth.
    /// </summary>
    /// <param name="verdict">The difference.</param>
    /// <param name="early">The data at an age that the usual variations cover; null if that is unknown.</param>
    private IEnumerable<MaskReason> CostlyDoubts(DataVerdict verdict, Observation? early)
    {
        if (early is null || !ShowsAll(_judge.Judge(early, [verdict.Nearest]), verdict)) yield return MaskReason.Age;
        if (_trial.HasRestart) yield return MaskReason.Restart;

        var values = verdict.Visible.Where(static change => change.Field is not null).ToList();
        if (_judge.HasFailure && values.Count > 0) yield return MaskReason.FailedTry;
        if (verdict.Visible.All(static change => change.Surplus == 0) && values.Exists(MayBeRandom))
            yield return MaskReason.RandomNumbers;
    }

    /// <summary>Measures whether a request chooses among objects, or takes numbers from a block.</summary>
    private IEnumerable<DataMasks> MasksOfLastDoubts(DataVerdict verdict)
    {
        if (!verdict.Visible.Any(static change => change.Field is [_, ..])) yield break;
        var often = Study.Often.Value;
        yield return _judge.Masks.WithRecurrences(Study.Twice.Data, often).WithChoices(Study.Once.Data, often);

        var blocks = new ReservedBlocks(_judge, Study.Never, Study.Once, Study.Twice, Study.Restarted);
        yield return _judge.Masks.WithCounters(blocks.FindIn(verdict.Visible));
    }

    private IReadOnlyList<Move> MovesToVary(DataVerdict verdict) =>
        verdict.Nearest.Moves.Any(move => move.Step != Study.Move.Step) ? verdict.Nearest.Moves : [Study.Move];

    /// <summary>Also masks what a harmless variation changes.</summary>
    /// <returns>False if that was done before.</returns>
    private bool Measure(IReadOnlyList<Move> moves, MaskReason reason)
    {
        if (!_measured.Add(OperationStudy.KeyOf(moves, reason))) return false;
        var (usual, varied) = (Study.Run(moves), Study.Run(moves, reason));
        Study.Rehearsal.Sweep?.ExpectAlike(usual, varied);
        _judge = _judge with { Masks = _judge.Masks.With(usual.Data, varied.Data, reason) };
        return true;
    }

    /// <summary>A read that fails shows wrong data only if the rows are wrong too.</summary>
    private string? BlindnessOf(Observation data, DataVerdict verdict)
    {
        if (_trial.Session.HasEnded)
            return "a service has run away, so the run has ended before its data could be read";
        var failed = data.Failed.Except(verdict.Nearest.Data.Failed).FirstOrDefault();
        var isWrongElsewhere = verdict.InRows.Any(static change => !change.View.IsOnTheSide)
            && verdict.Visible.Any(change => !data.Failed.Contains(change.View));
        return failed is null || isWrongElsewhere
            ? null
            : $"`{failed.Name}` does not work afterwards, so the data cannot be read";
    }

    /// <summary>While a client reconnects to its cache, reads go past a stale entry.</summary>
    private bool UsesAllStores(Observation data)
    {
        var usual = CachesOf(Study.Never.Data).Intersect(CachesOf(Study.Once.Data));
        return !usual.Except(CachesOf(data)).Any();

        IEnumerable<NodeId> CachesOf(Observation some) => some.Calls
            .Where(read =>
                read.Call is { IsSql: false, Http: null } && Study.Observer.Reads.Any(kept => kept.View == read.View))
            .Select(static read => read.Call.Point.Callee);
    }
}
