using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.References;
using Faultline.Workbench.Workloads;
using Faultline.Workbench.Workloads.Generating;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.Experiments.Predicting;

/// <summary>Has the model of each write of a workload, from the calls that it has made when it was tried.</summary>
/// <remarks>It needs no run of its own. Several threads can use it.</remarks>
internal sealed class Forecast
{
    private const int MaxWriters = 2;

    private readonly Rehearsal _workload;
    private readonly OrderedDictionary<string, (Step Step, RequestTrace? Trace, OperationModel Model)> _writes = [];
    private readonly ILookup<string, Step> _writersOfTable;

    public Forecast(Rehearsal workload, Reach reach)
    {
        _workload = workload;
        var sent = workload.Sent.ToLookup(static one => one.Step.Name);
        foreach (var step in workload.Requests.Steps.Where(static step => !step.IsRead))
        {
            var trace = sent[step.Name].Select(RequestTrace.Of).FirstOrDefault() ?? reach.TraceOf(step);
            _writes[step.Name] = (step, trace, Model(step, trace?.Calls ?? []));
        }

        _writersOfTable = _writes.Values.Where(static write => MayBePartner(write.Step))
            .SelectMany(static write => write.Model.Writes, static (write, access) => (access.Table, write.Step))
            .DistinctBy(static writer => (writer.Table, writer.Step.Name))
            .ToLookup(static writer => writer.Table, static writer => writer.Step);
    }

    /// <summary>Gets the model of a step that writes.</summary>
    public OperationModel ModelOf(Step step) => _writes[step.Name].Model;

    /// <summary>Gets what a step has caused when it was tried; null if that is unknown.</summary>
    public RequestTrace? TraceOf(Step step) => _writes.GetValueOrDefault(step.Name).Trace;

    /// <summary>Gets the model of a write from its study, which has waited for its jobs too.</summary>
    public OperationModel ModelOf(OperationStudy study) =>
        new(WithoutIdle(study.Sent.Calls.Where(call => !study.Sent.IsRelay(call))), study.Matters);

    /// <summary>Gets the writes that conflict most with one: a deletion, and then writers of its rows.</summary>
    public List<Step> PartnersOf(OperationStudy study)
    {
        var (step, model) = (study.Step, ModelOf(study));
        if (step.IsDeletion || study.Obstacle is not null) return [];
        var conflicts = CandidatesFor(model).Where(other => other.Key != step.Key)
            .Select(other => Conflict.Between(step, model, other, ModelOf(other)))
            .Where(static conflict => conflict.IsPossible);
        var partners = Conflict.Rank(conflicts, IsDear).Select(static conflict => conflict.Partner).ToList();
        var deletions = partners.Where(other => other.IsDeletion && study.Prepare(other) is not null);
        var writers = partners.Where(other => !other.IsDeletion && study.Prepare(other) is not null);
        return [.. deletions.Take(1), .. writers.DistinctBy(static other => other.Key).Take(MaxWriters)];
    }

    private static bool MayBePartner(Step step) =>
        step is { IsSetup: false, Variant: null } && !OperationNames.IsHazard(step.Key);

    private bool IsDear(Step step) => TraceOf(step) is not { } trace || !_workload.Sweeps.MaySuit(trace);

    private IEnumerable<MadeCall> WithoutIdle(IEnumerable<MadeCall> calls) =>
        calls.Where(call => !_workload.Branches.Idle.Has(call) || call.Transaction is not null);

    private OperationModel Model(Step step, IEnumerable<MadeCall> calls) => new(
        WithoutIdle(calls), call => _workload.IsWork(call) && !_workload.IsOnTheSide(call.SubjectOf() ?? "", step));

    /// <summary>Without exact calls, as with data in memory, any deletion may take its object away.</summary>
    private IEnumerable<Step> CandidatesFor(OperationModel model)
    {
        var writers = model.Accesses.Select(static access => access.Table).Distinct()
            .SelectMany(table => _writersOfTable[table]);
        var unseen = _writes.Values.Select(static write => write.Step)
            .Where(other => (model.IsLocal || (!model.IsExact && other.IsDeletion)) && MayBePartner(other));
        return writers.Concat(unseen).DistinctBy(static other => other.Name);
    }
}
