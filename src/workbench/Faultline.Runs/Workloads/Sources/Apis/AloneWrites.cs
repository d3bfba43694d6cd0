using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Generating;

namespace Faultline.Workbench.Workloads.Sources.Apis;

/// <summary>A write that works alone, with the choices that make it work.</summary>
internal sealed record WorkingWrite(ApiOperation Operation, Attempt Attempt, Found Found);

/// <summary>
/// Finds one request for each write of an API, which is tested in the state that the kept steps make.
/// </summary>
internal sealed class AloneWrites(Api api, ObjectMaker maker)
{
    private const int LeastAlike = 3;

    /// <summary>The paths of the objects that have been deleted since the last undo.</summary>
    private readonly List<string> _deleted = [];

    /// <summary>Whether a write has worked since the last undo.</summary>
    private bool _isChanged;

    private Explorer Explorer => api.Explorer;

    /// <summary>A restore is costly, so a large API is restored only when writes begin to fail alike.</summary>
    public List<WorkingWrite> Add(List<ApiOperation> writes)
    {
        var worked = new List<WorkingWrite>();
        var failed = new List<(ApiOperation Operation, string? Error)>();
        var suspected = new HashSet<string>();
        foreach (var operation in writes.OrderBy(RankOf))
        {
            var attempt = FirstAttempt(operation);
            if (Add(operation, attempt) is { } write)
            {
                worked.Add(write);
                continue;
            }

            failed.Add((operation, attempt.Error));
            var alike = failed.FindAll(other => other.Error == attempt.Error);
            var isSuspicious = _isChanged && (attempt.IsClosed || alike.Count >= LeastAlike);
            if (!isSuspicious || attempt.Error is not { } error || !suspected.Add(error)) continue;

            Undo();
            var again = alike.Select(other => Add(other.Operation, FirstAttempt(other.Operation)))
                .OfType<WorkingWrite>().ToList();
            worked.AddRange(again);
            failed.RemoveAll(alike.Contains);
            if (again.Count > 0 || attempt.IsClosed) suspected.Remove(error);
        }

        foreach (var operation in writes.Except(worked.Select(static write => write.Operation)))
            Explorer.Promote(api.NameOf(operation));
        return worked;
    }

    /// <summary>Parts are deleted before their wholes, so that little must be undone.</summary>
    private static (int, int) RankOf(ApiOperation write) => write switch
    {
        { Procedure: not null } when OperationNames.IsDeletion(write.Name) => (2, -write.Procedure.Length),
        { Method: "POST" } => (0, 0),
        { Method: "DELETE" } => (2, -write.Route.AsSpan().Count('/')),
        _ => (1, -write.Depth),
    };

    private Attempt FirstAttempt(ApiOperation operation) => maker.CreationOf(operation)?.Attempt.Copy() ?? new();

    private WorkingWrite? Add(ApiOperation operation, Attempt attempt)
    {
        if (_deleted.Count > 0 && api.Bind(operation).Take(1).Any(IsDeleted)) Undo();
        var creation = maker.CreationOf(operation);
        var found = api.Search(operation, attempt).FirstOrDefault(
            one => (creation?.HasWritten != true || one.Sent.HasWritten) && !maker.IsRepeatedAction(one.Step));
        if (found is null && creation is null) found = maker.LastResort.Search(operation, ref attempt);
        if (found is null || found.Step.IsQuery) return null;

        _isChanged = true;
        Explorer.Add(found.Step with { IsAlone = true });
        AddReadsOf(operation, found);
        if (found.Step.IsDeletion) _deleted.Add(found.Path.Seen + '/');
        if (NeedsUndo(operation, found)) Undo();
        return new WorkingWrite(operation, attempt, found);
    }

    private bool NeedsUndo(ApiOperation operation, Found found)
    {
        if (api.IsSmall || OperationNames.IsHazard(operation.Address) || Transitions.IsOnlyTransition(operation))
            return true;
        if (!found.Step.IsDeletion) return api.Site.IsSpoiled(found.Path.Proofs);
        return !operation.HasObject || !api.Site.IsIntact();
    }

    /// <summary>An object can have several paths, so its reads are tried too.</summary>
    private bool IsDeleted(ApiPath path) =>
        _deleted.Exists(deleted => $"{path.Seen}/".StartsWith(deleted, StringComparison.Ordinal))
        || api.Site.IsSpoiled(path.Proofs);

    private void Undo()
    {
        _deleted.Clear();
        _isChanged = false;
        Explorer.Undo();
    }

    /// <summary>Adds the reads of the objects that a write names, and of the one that it creates.</summary>
    private void AddReadsOf(ApiOperation operation, Found found)
    {
        var named = api.Objects.NamedBy(found.Step).Select(api.ReadOf).OfType<Step>();
        foreach (var read in found.Path.Proofs.Concat(named))
            Explorer.Add(read with { Name = Explorer.NameFor(read.Operation) });
        if (api.Paths.ReadOf(operation.Route) is { } same) Explorer.Add(api.Paths.Read(same, found.Path.Text));
        if (ReadsOfNewObject(operation, found).FirstOrDefault(step => Explorer.Send(step).HasWorked) is { } own)
            Explorer.Add(own with { IsAlone = true });
    }

    private IEnumerable<Step> ReadsOfNewObject(ApiOperation operation, Found found)
    {
        if (operation.Call is not null)
            return KnownObjects.TypedIn(found.Sent).Take(operation.HasObject ? 0 : 1).Select(api.ReadOf).OfType<Step>();
        if (operation.Method != "POST" || api.Paths.ReadOf(operation.Route.TrimEnd('/') + "/{}") is not { } read)
            return [];

        var parameter = read.Route.Split('{')[^1].TrimEnd('/', '}');
        return KnownObjects.ObjectOf(found.Sent, found.Path).IdentitiesFor(parameter, isNumber: false).Take(2)
            .Select(id => api.Paths.Read(read, $"{found.Path.Text.TrimEnd('/')}/{Expressions.ForUrl(id.Text)}"));
    }
}
