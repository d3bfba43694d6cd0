using Faultline.Programs.Probing;
using Faultline.Workbench.Judging.Data;
using Faultline.Workbench.Workloads;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.References;

/// <summary>Opens the new objects that lists show, also those whose ids no response has told.</summary>
/// <param name="study">The operation that creates them.</param>
internal sealed class ListedObjects(OperationStudy study)
{
    private const int MaxReads = 3, MaxIds = 3;

    private readonly List<(Step Read, string Id)> _reads = [.. ReadsOf(study).Take(MaxReads)];

    /// <summary>Gets whether the workload has a read that takes the id of such an object.</summary>
    public bool HasReads => _reads.Count > 0;

    /// <summary>Gets how they open after two requests without a fault.</summary>
    public Lazy<List<OpenedObject>> Usual => field ??= new(OpenInReference);

    /// <summary>Opens them in an experiment. Late is not lost, so it waits if one cannot be opened.</summary>
    public List<OpenedObject> Await(DataTrial trial, Branch branch)
    {
        var opened = Open(branch, trial.Look());
        if (OpenedObject.FindBroken(opened, Usual) is null) return opened;
        trial.Session.Wait(RecoveryWatch.UsualPatience);
        return Open(branch, trial.Look());
    }

    /// <summary>Gets the reads with the expression by which each names an object of the operation.</summary>
    private static IEnumerable<(Step Read, string Id)> ReadsOf(OperationStudy study)
    {
        var requests = study.Rehearsal.Requests;
        var reads = requests.Steps.Where(static step => step is { IsRead: true, IsLogin: false, User: "" });
        return reads.Select(read => (Read: read, Id: NewObjects.IdIn(read, study.Step, requests) ?? ""))
            .Where(static one => one.Id is not "").DistinctBy(static one => one.Read.Key);
    }

    private List<OpenedObject> OpenInReference()
    {
        using var branch = study.Rehearsal.Open(study.Step);
        var trial = new DataTrial(study, branch, []);
        trial.SendAndSettle(study.Move);
        trial.SendAndSettle(study.Move);
        return Open(branch, trial.Look());
    }

    private List<OpenedObject> Open(Branch branch, Observation data)
    {
        var old = new DataColumns(study.Never.Data.Records);
        var opened = new List<OpenedObject>();
        foreach (var (read, expression) in _reads)
        {
            var ids = IdsIn(data, expression.Split('.')[^1]).Where(id => !old.Has(id.Column, id.Value));
            foreach (var (column, id) in ids.DistinctBy(static id => id.Value).Take(MaxIds))
            {
                var value = Uri.EscapeDataString(id);
                var step = read.Map(text => Expressions.Replace(text, content => content == expression ? value : null));
                if (branch.Client.Prepare(step) is { } request)
                    opened.Add(new(column, read.Operation, branch.SendPatiently(request)));
            }
        }

        return opened;
    }

    private static IEnumerable<(Column Column, string Value)> IdsIn(Observation data, string name) =>
        from record in data.Records
        where record.View.Kind == ViewKind.Read
        from field in record.Fields
        where field.Name == name && field is { Items: null, Value: not DataRecord.Null }
        select (Column.Of(record, field), field.Value);
}
