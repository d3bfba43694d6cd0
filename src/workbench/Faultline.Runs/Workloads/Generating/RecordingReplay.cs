using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Sending;
using Faultline.Workbench.Workloads.Sources.Recording;

namespace Faultline.Workbench.Workloads.Generating;

/// <summary>Sends the steps of a plan, and adds those that work to the workload.</summary>
internal sealed class RecordingReplay(Explorer explorer, RecordingPlan plan)
{
    /// <summary>Each costs a run of the steps before it, here and in the references.</summary>
    private const int MaxInPlace = 6;

    private readonly List<SentStep> _sent = [];

    /// <summary>The objects of the writes since the last undo.</summary>
    private readonly HashSet<string> _changed = [];

    private bool _isChanged;
    private int _inPlace;

    /// <returns>All that it has sent.</returns>
    public List<SentStep> Run()
    {
        if (explorer.HasUnkeptEffect) explorer.Undo();
        foreach (var step in plan.State)
            if (Send(step) is var sent && (sent.HasWorked || step is { IsLogin: true, IsRead: true }))
                explorer.Keep(sent.Step);
        foreach (var read in plan.Reads)
            if (Send(Anew(read)) is { HasWorked: true, Reply.IsCut: false } sent)
                explorer.Add(sent.Step);
        plan.Writes.ForEach(AddWrite);
        Undo();
        return _sent;
    }

    private SentStep Send(Step step)
    {
        var sent = explorer.Send(plan.WithRecordedValues(step, IsLacking));
        Note(sent);
        return sent;
    }

    private bool IsLacking(string expression) =>
        explorer.Client.Fill(Expressions.Of(expression)) == Expressions.Of(expression);

    private void Note(SentStep sent)
    {
        _sent.Add(sent);
        explorer.Reach.Take(sent);
        var gap = explorer.IsExhausted ? WriteGap.SearchEnded : WriteGap.NoObject;
        if (sent is { Request: null, Step.IsRead: false } && Routes.NodeOf(explorer.Cluster, sent.Step) is { } node)
            explorer.Reach.Skip(node, sent.Step.Operation, gap);
    }

    /// <summary>Gives a step a name of its own, since the state may have it too.</summary>
    private Step Anew(Step step) =>
        explorer.Reserve(step with { Name = explorer.NameFor(step.Operation), Delay = TimeSpan.Zero });

    private void AddWrite(List<Step> examples)
    {
        var requests = examples.Select(Repeat).OfType<Step>().ToList();
        if (requests.Exists(request => request.Objects.Any(_changed.Contains))) Undo();
        if (requests.Exists(WorksAlone)) return;
        if (requests.Count > 0 && _isChanged)
        {
            Undo();
            if (requests.Exists(WorksAlone)) return;
        }

        // It works only at its own moment, as the payment of an order does.
        if (examples.Find(explorer.IsKept) is { } kept) explorer.Promote(kept.Operation);
        else if (_inPlace++ < MaxInPlace) TryInPlace(examples[0]);
    }

    /// <summary>Gets a write as it can be sent after the state; null if that would only repeat an action.</summary>
    private Step? Repeat(Step write)
    {
        if (!explorer.IsKept(write)) return Anew(write);
        var renewed = write;
        foreach (var text in plan.OwnTextsOf(write))
        {
            var other = SampleValues.IsOwn(text) ? explorer.Values.Next() : ClientIds.Vary(text, '5');
            renewed = renewed.Map(old => old.Replace(text, other, StringComparison.Ordinal));
        }

        if (!plan.Creates(write)) return renewed.Text == write.Text ? null : Anew(renewed);
        return Anew(write.Samples.Any() ? renewed : Move.WithOtherWords(renewed));
    }

    private bool WorksAlone(Step write)
    {
        var sent = Send(write);
        if (!sent.HasWorked) return false;
        explorer.Add(sent.Step with { IsAlone = !sent.Step.IsQuery });
        if (sent.Step.IsQuery) return true;
        _isChanged = true;
        _changed.UnionWith(write.Objects);
        if (OperationNames.IsHazard(write.Operation) || AccountNames.IsPassword(write.Body)) Undo();
        return true;
    }

    private void TryInPlace(Step write)
    {
        if (explorer.KeepAloneBefore(Anew(write), plan.After(write)) is not { } sent) return;
        Note(sent);
        _isChanged = false;
    }

    private void Undo()
    {
        if (_isChanged) explorer.Undo();
        _isChanged = false;
        _changed.Clear();
    }
}
