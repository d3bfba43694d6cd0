using Faultline.Programs.BuiltIn;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Judging;

/// <summary>
/// Lets the built-in client read at every node after a run, until late data can be told from lost data.
/// </summary>
/// <remarks>The history keeps only the last response of each node, so the guarantees judge what stays.</remarks>
internal sealed class FinalReads(BoundCluster cluster, Liveness liveness)
{
    /// <summary>A node must miss so many reads, however long each of them waits.</summary>
    private const int MinRounds = 3;

    private static readonly TimeSpan FirstPause = TimeSpan.FromSeconds(2), LongestPause = TimeSpan.FromSeconds(30);

    /// <summary>The time after which missing data is lost, unless <c>recovery</c> is longer.</summary>
    private static readonly TimeSpan DataPatience = TimeSpan.FromMinutes(5);

    /// <summary>The last response of each target in words, or null; and its last error.</summary>
    private readonly (string? Answer, string Error)[] _targets =
        [.. cluster.ReadTargets.Select(static _ => ((string?)null, ""))];

    private readonly UnreadableElement _element = new();

    private TimeSpan? _begun;
    private TimeSpan _waited;
    private int _rounds;
    private bool _hasWorked, _hasReadValue, _wasWrong, _isWrong;
    private string? _unreadable;

    /// <summary>
    /// Gets why the built-in client has never understood a value, if a response had one; otherwise null.
    /// </summary>
    public string? Unreadable => _hasReadValue || _targets is [] ? null : _unreadable;

    /// <summary>Gets when the final reads began; null if they have not.</summary>
    public TimeSpan? Begun => _begun;

    public IEnumerable<RunNote> Notes
    {
        get
        {
            if (_rounds == 0) yield break;
            var answered = cluster.ReadTargets.Zip(_targets).ToLookup(static one => one.Second.Answer is not null);
            if (answered[true].Any())
                yield return new(NoteKind.Checked, $"a final read{At(answered[true].Select(static one => one.First))}");
            if (answered[false].Any())
            {
                yield return new(
                    NoteKind.NotChecked, $"the final data{At(answered[false].Select(static one => one.First))}"
                    + PrintedHistory.Quote(answered[false].First().Second.Error));
            }

            var waited = Duration.Format(TimeSpan.FromSeconds(Math.Ceiling(_waited.TotalSeconds)));
            var results = answered[true].Select(static one => $"{one.Second.Answer}{At([one.First])}");
            if (_isWrong)
                yield return new(
                    NoteKind.Happened, $"the final read was still wrong after {waited}: {string.Join(", ", results)}");
            else if (_wasWrong)
                yield return new(NoteKind.Happened, $"data arrived late: the final read was right only after {waited}");
        }
    }

    /// <summary>Takes the end of any read.</summary>
    /// <param name="line">The line.</param>
    /// <param name="answer">Its value in words; null unless it has succeeded.</param>
    /// <param name="target">The place of its target, if it is a final read.</param>
    public void Add(OperationLine line, string? answer, int? target)
    {
        _hasWorked |= answer is not null;
        _hasReadValue |= answer is not (null or "0" or "0 elements");
        if (line.Error.StartsWith(ObjectReader.CannotRead, StringComparison.Ordinal)
            && !(target is { } other && cluster.ReadTargets[other].IsOptional))
            _unreadable = Printable.Line(line.Error);
        if (target is not { } place) return;
        _targets[place] = (answer ?? _targets[place].Answer, line.Error);
        if (answer is not null || !cluster.ReadTargets[place].IsOptional) _element.Add(place, line.Error);
    }

    /// <summary>Decides whether the nodes are read once more.</summary>
    /// <param name="now">The time.</param>
    /// <param name="isBroken">Checks the history, with or without the final reads.</param>
    /// <returns>The pause before that; null if they are not.</returns>
    public TimeSpan? NextPause(TimeSpan now, Func<bool, bool> isBroken)
    {
        if (_begun is not { } begun)
        {
            _begun = now;
            return FirstPause;
        }

        (_waited, _rounds) = (now - begun, _rounds + 1);
        if (Unreadable is not null) return null;
        var (isBrokenWith, recovery) = (isBroken(true), cluster.Spec.Recovery);
        if (isBrokenWith && !_wasWrong && isBroken(false)) return null;
        _wasWrong |= _isWrong = isBrokenWith;
        var goesOn = (_isWrong && (_waited < DataPatience || _waited < recovery)) || (Silent.Any() && !IsOverdue);
        return goesOn ? new TimeSpan(Math.Clamp(_waited.Ticks / 3, FirstPause.Ticks, LongestPause.Ticks)) : null;
    }

    /// <summary>Finds a lost element, or a node that never responds to the final read although reads work.</summary>
    public IEnumerable<Problem> Unanswered(EndedRun run) => !_hasWorked || !IsOverdue || run.HasEndlessFault ? []
        : _element.Find(_waited) is { } loss ? [loss]
        : Silent.Select(one => new Problem(
            new(FindingKind.NoRecovery,
                $"no final read{At([one.Target])} has succeeded from {TimeWords.Of(_begun!.Value)} to "
                + $"{TimeWords.Of(_begun.Value + _waited)}{EndedRun.AfterFaults(run.Result.Healed)}"
                + PrintedHistory.Quote(one.Error), "read"),
            Allowances.NoRecovery, Culprits.MoreTime));

    private bool IsOverdue => _rounds >= MinRounds && _waited >= cluster.Spec.Recovery
        && _begun + _waited >= liveness.Recovered + cluster.Spec.Recovery;

    private IEnumerable<(ReadTarget Target, string Error)> Silent => cluster.ReadTargets.Zip(_targets)
        .Where(static one => one is ({ IsOptional: false }, (null, _)))
        .Select(static one => (one.First, one.Second.Error));

    private static string At(IEnumerable<ReadTarget> targets) =>
        targets.Select(static target => target.Node).OfType<string>().Distinct().ToList() switch
        {
            [] => "",
            { Count: > 5 } many => $" at {many.Count} nodes",
            var few => $" at {string.Join(", ", few)}",
        };
}
