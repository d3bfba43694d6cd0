using Faultline.Workbench.Conventions;
using Faultline.Workbench.Experiments.Data;
using Faultline.Workbench.Experiments.Predicting;
using Faultline.Workbench.Experiments.Sweeping;
using Faultline.Workbench.Workloads;

namespace Faultline.Workbench.Experiments.Planning;

/// <summary>A write whose turn has not come.</summary>
/// <param name="Subject">The write.</param>
/// <param name="Step">The step at which it is studied.</param>
internal sealed record WaitingWrite(DataSubject Subject, Step Step)
{
    /// <summary>Gets what its study after the workload has given, if it now gets a second one.</summary>
    public StudiedWrite? AtEnd { get; init; }
}

/// <summary>The writes that have not been studied, in the order in which they probably show bugs soonest.</summary>
/// <remarks>Generated ones in the middle of the workload come last and in its order, so one walk serves all.</remarks>
internal sealed class WriteQueue
{
    /// <summary>A sweep checks a whole write for less than one ordinary experiment with its study costs.</summary>
    private const int BonusOfSweep = 5;

    /// <summary>Operations with the same writes share their code, so one of each comes first.</summary>
    private const int PenaltyOfCopy = 4;

    /// <summary>Each thread gets so many writes at once if they share a state, so that none waits for long.</summary>
    private const int WritesOfThread = 4;

    private readonly ProjectOutline _project;
    private readonly List<WaitingWrite> _ahead = [], _onTheWay = [];

    /// <param name="project">The project.</param>
    /// <param name="subjects">The writes, with the team's own first.</param>
    /// <param name="isUrgent">Says which come before all others.</param>
    public WriteQueue(ProjectOutline project, List<DataSubject> subjects, Func<DataSubject, bool> isUrgent)
    {
        _project = project;
        var seen = new HashSet<string>();
        var ranked = subjects.ConvertAll(subject => (Subject: subject, Rank: RankOf(subject.Step, seen)));
        foreach (var (subject, _) in ranked.OrderBy(one => !isUrgent(one.Subject)).ThenBy(static one => one.Rank))
        {
            var write = new WaitingWrite(subject, subject.Step);
            if (subject.Step is { IsGenerated: true, IsAlone: false } && !isUrgent(subject)) Postpone(write);
            else _ahead.Add(write);
        }
    }

    public int Count => _ahead.Count + _onTheWay.Count;

    public IEnumerable<DataSubject> Subjects => _ahead.Concat(_onTheWay).Select(static write => write.Subject);

    /// <summary>Gets the next writes, and leaves them in the queue.</summary>
    public List<WaitingWrite> Peek(int threads)
    {
        if (_ahead.Count == 0) return [.. _onTheWay.Take(threads)];
        var alone = _ahead.TakeWhile(static write => write.Step.IsAlone).Take(WritesOfThread * threads).Count();
        return [.. _ahead.Take(threads == 1 ? 1 : Math.Max(threads, alone))];
    }

    public void Remove(WaitingWrite write)
    {
        if (!_ahead.Remove(write)) _onTheWay.Remove(write);
    }

    /// <summary>Adds a write that is studied in the middle of the workload.</summary>
    public void Postpone(WaitingWrite write)
    {
        var earlier = _project.Workload.Requests.Before(write.Step).Select(static step => step.Name).ToHashSet();
        _onTheWay.Insert(_onTheWay.FindLastIndex(other => earlier.Contains(other.Step.Name)) + 1, write);
    }

    private (bool, bool, int) RankOf(Step step, HashSet<string> seen)
    {
        if (!step.IsGenerated) return default;
        var model = _project.Forecast.ModelOf(step);
        var score = Risks.Of(model).Select(static risk => risk.Weight).DefaultIfEmpty().Max();
        if (WriteSweep.Suits(_project, step)) score += BonusOfSweep;
        if (!seen.Add(string.Join(' ', _project.WritesOf(step)))) score -= PenaltyOfCopy;
        return (true, PathNames.IsAdministration(step.Operation), -score);
    }
}
