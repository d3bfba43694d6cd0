using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Generating;

namespace Faultline.Workbench.Workloads.Sources.Apis;

/// <summary>What came of the search for one write while the objects were made.</summary>
/// <param name="Operation">The write.</param>
/// <param name="Attempt">Its last choices.</param>
/// <param name="Kept">Its steps in the workload; none if it has failed.</param>
internal sealed record Creation(ApiOperation Operation, Attempt Attempt, List<Step> Kept)
{
    public bool HasWritten { get; set; }

    /// <summary>Gets or sets whether it has made an object that later requests can name.</summary>
    public bool HasMadeObject { get; set; }
}

/// <summary>Builds the state on which the writes of an API are tested: objects, and the actions on them.</summary>
internal sealed class ObjectMaker(Api api)
{
    /// <summary>An operation may need what a later one creates, although no name says so.</summary>
    private const int Rounds = 3;

    private const int TriesOfRepeat = 5, MaxTransitions = 3;

    /// <summary>After this share of the time, the reads and the writes that run alone need the rest.</summary>
    private const double CreationEnd = 0.55;

    /// <summary>A request with more counted work is kept rarely, because the workload runs several times.</summary>
    private const long CostlyRequest = 5_000;

    private readonly HashSet<string> _costlyNouns = [];
    private readonly List<Creation> _history = [];

    /// <summary>The kept requests that act on an object. Sent again, many of them change nothing.</summary>
    private readonly HashSet<(string Method, string Url, string Body)> _actions = [];

    /// <summary>Gets the writes that have turned out to be reads.</summary>
    public List<ApiOperation> Queries { get; } = [];

    /// <summary>Gets the operations that have not worked yet, in the order of their needs.</summary>
    public List<ApiOperation> Waiting { get; private set; } = [];

    public LastResort LastResort { get; } = new(api);

    private Explorer Explorer => api.Explorer;

    public void Run(List<ApiOperation> writes)
    {
        var creators = writes.Where(MayCreate).Where(static write => !Transitions.IsOnlyTransition(write));

        // Later, the background jobs of other writes could make a query look like a write.
        var queriesFirst = creators.OrderBy(static one => one.Depth > 0 || !OperationNames.IsQuery(one.Name));
        Waiting = OperationGraph.Order([.. queriesFirst]);
        CreateAll(isFresh: true);
        var blockers = new Blockers(api);
        while (!Explorer.IsPast(CreationEnd) && blockers.RemoveOne(_history)) CreateAll(isFresh: true);

        var transitions = new Transitions(api, this, writes);
        for (var count = 0; count < MaxTransitions && !Explorer.IsPast(CreationEnd) && transitions.OpenOne(); count++)
            CreateAll(isFresh: false);
    }

    /// <summary>Gets how an operation was kept; null if it was not.</summary>
    public Creation? CreationOf(ApiOperation operation) =>
        _history.Find(creation => creation.Operation == operation && creation.Kept.Count > 0);

    public bool IsRepeatedAction(Step step) => _actions.Contains((step.Method, step.Url, step.Body));

    /// <summary>Tries a waiting operation again.</summary>
    /// <returns>Whether it is kept now.</returns>
    public bool Retry(ApiOperation operation)
    {
        if (!Create(operation, isFresh: false) || CreationOf(operation) is null) return false;
        return Waiting.Remove(operation);
    }

    /// <summary>A name only keeps an operation out of the state. It is still tried alone.</summary>
    private static bool MayCreate(ApiOperation write) => write.Method is "POST" or "PUT"
        && !OperationNames.IsHazard(write.Address) && !OperationNames.IsDeletion(write.Name)
        && !OperationNames.IsUpdate(write.Procedure ?? "");

    private void CreateAll(bool isFresh)
    {
        for (var round = 0; round < Rounds; round++)
        {
            var before = _history.Sum(static creation => creation.Kept.Count);
            var isFirst = isFresh && round == 0;
            Waiting.RemoveAll(operation => (isFirst || MayWorkNow(operation)) && Create(operation, isFirst));
            api.Paths.ForgetMisses();
            if (_history.Sum(static creation => creation.Kept.Count) == before) break;
        }
    }

    /// <summary>
    /// Types say what a mutation needs. Unless that has changed since its last try, it would fail again.
    /// </summary>
    private bool MayWorkNow(ApiOperation operation)
    {
        if (operation.Call is null || api.IsSmall) return true;
        var needs = OperationGraph.NeedsOf(operation).Append(operation.Noun).ToList();
        var last = _history.FindLastIndex(creation => creation.Operation == operation);
        var later = _history.Skip(last + 1).Where(static creation => creation.Kept.Count > 0).ToList();
        var steps = later.SelectMany(static creation => creation.Kept).Select(static step => step.Name).ToHashSet();
        return later.Exists(creation => needs.Contains(creation.Operation.Noun))
            || api.Objects.Created.Any(known => steps.Contains(known.Source) && needs.Contains(known.Noun));
    }

    /// <returns>Whether the operation needs no further round.</returns>
    private bool Create(ApiOperation operation, bool isFresh)
    {
        if (IsUpdate(operation) || IsCostly(operation)) return true;
        if (api.Objects.Created.Count > 0 && Explorer.IsPast(CreationEnd)) return true;
        var attempt = new Attempt();
        var found = isFresh
            ? api.Search(operation, attempt).FirstOrDefault() ?? LastResort.Search(operation, ref attempt)
            : api.Search(operation, attempt, TriesOfRepeat).FirstOrDefault();
        var creation = new Creation(operation, attempt, []);
        _history.Add(creation);
        if (found is null) return false;

        var copies = api.IsSmall ? 3 : 2;
        while (found is not null && Keep(creation, found) && creation.Kept.Count < copies)
            found = api.Search(operation, attempt.Copy(), tries: 1).FirstOrDefault();
        return true;
    }

    /// <returns>Whether a further object of its kind is worth making.</returns>
    private bool Keep(Creation creation, Found found)
    {
        var (operation, sent) = (creation.Operation, found.Sent);
        if (sent.Step.IsQuery)
        {
            Queries.Add(operation);
            return false;
        }

        if (api.Site.IsSpoiled(found.Path.Proofs))
        {
            Explorer.Undo();
            return false;
        }

        Explorer.Keep(sent.Step with { IsSetup = true });
        creation.Kept.Add(sent.Step);
        creation.HasWritten |= sent.HasWritten;
        var isAction = (operation.HasObject || Nouns.IsAction(operation.Route)) && sent.Reply.Status != 201;
        if (operation.Call is not null && KnownObjects.TypedIn(sent) is [_, ..] typed)
        {
            creation.HasMadeObject = api.Objects.AddCreated(typed);
            isAction = !creation.HasMadeObject;
        }
        else
        {
            var created = KnownObjects.ObjectOf(sent, found.Path);
            creation.HasMadeObject = created.IdentitiesFor("id", isNumber: false).Any();
            if (operation.Call is null || (creation.HasMadeObject && !isAction)) api.Objects.AddCreated(created);
        }

        if (isAction) _actions.Add((sent.Step.Method, sent.Step.Url, sent.Step.Body));
        var isCostly = sent.Work > CostlyRequest && operation.Call is null;
        if (isCostly) _costlyNouns.Add(operation.Noun);
        return creation.HasMadeObject && !isAction && (!isCostly || api.IsSmall);
    }

    private bool IsCostly(ApiOperation operation) => operation.Depth <= 1 && _costlyNouns.Contains(operation.Noun);

    private bool IsUpdate(ApiOperation operation) => operation is { Method: "PUT", MediaType: not null }
        && api.Bind(operation) is [var path, ..] && (path.Last is null || path.Owner?.Noun == operation.Noun);
}
