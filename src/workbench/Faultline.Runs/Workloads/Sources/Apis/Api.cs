using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Entering;
using Faultline.Workbench.Workloads.Generating;
using Faultline.Workbench.Workloads.Sending;
using Faultline.Workbench.Workloads.Sources.OpenApi;

namespace Faultline.Workbench.Workloads.Sources.Apis;

/// <summary>A request that has worked.</summary>
/// <param name="Sent">It and its reply.</param>
/// <param name="Path">Its path and its object.</param>
/// <param name="Fields">Its fields, each with its value, or with null if it was left out.</param>
internal sealed record Found(SentStep Sent, ApiPath Path, IReadOnlyList<(string Name, string? Value)> Fields)
{
    public Step Step => Sent.Step;
}

/// <summary>The operations of an API at the site that serves them. It searches for requests that work.</summary>
internal sealed class Api
{
    /// <summary>An API with at most so many operations is cheap to restore.</summary>
    private const int Small = 60;

    private const int MaxTries = 14, MaxOwners = 3;

    private readonly ILookup<string?, ApiOperation> _readsOfType;

    public Api(Site site, ApiDocument document, string basePath)
    {
        Site = site;
        Document = document;
        BasePath = basePath;
        Paths = new PathBinder(site, document, basePath, Objects);
        _readsOfType = document.Operations.Where(static one => one is { IsRead: true, OwnId: not null })
            .OrderBy(static read => read.Name.Length).ToLookup(static read => read.Subject);
    }

    public Site Site { get; }

    public Explorer Explorer => Site.Explorer;

    public ApiDocument Document { get; }

    public string BasePath { get; }

    public bool IsSmall => Document.Operations.Count <= Small;

    /// <summary>Gets the target at which the site serves the document; null if it does not.</summary>
    public string? Target { get; init; }

    /// <summary>Gets the path of its GraphQL endpoint; null for another kind of API.</summary>
    public string? Endpoint => Document.Operations is [{ Call: not null } first, ..] ? first.Route : null;

    /// <summary>Gets whether scripts are its source.</summary>
    public bool IsGuessed => Document.Operations is [{ IsGuessed: true }, ..];

    public KnownObjects Objects { get; } = new();

    public PathBinder Paths { get; }

    public string NameOf(ApiOperation operation) => $"{operation.Method} {BasePath}{operation.Address}";

    /// <summary>Says why an operation is not sent, unless it has been.</summary>
    public void Skip(ApiOperation operation, WriteGap gap) =>
        Explorer.Reach.Skip(Site.Node, NameOf(operation), gap, operation.IsRead);

    /// <summary>Gets the ways to name the objects of an operation, with the most likely first.</summary>
    public List<ApiPath> Bind(ApiOperation operation)
    {
        var paths = Paths.Bind(operation);
        if (operation.OwnId is null) return paths;
        var owners = Objects.Like(operation.Subject ?? "", operation.Address)
            .Where(static known => known.Id is not null);
        var bound = owners.Take(MaxOwners).Select(owner => paths[0] with
        {
            Seen = $"{paths[0].Seen}/{owner.Collection}/{owner.Id!.Seen}",
            Owner = owner,
            Proofs = !operation.IsRead && ReadOf(owner) is { } read ? [read] : [],
        });
        return [.. bound.DefaultIfEmpty(paths[0])];
    }

    /// <summary>Gets a GraphQL query for one object; null if there is none.</summary>
    public Step? ReadOf(KnownObject owner) => _readsOfType[owner.Collection].FirstOrDefault() is { } read
        ? RequestFor(read, new ApiPath(read.Route, read.Route) { Owner = owner }, new Attempt())
        : null;

    /// <summary>Makes a request without sending it.</summary>
    public Step RequestFor(ApiOperation operation, ApiPath path, Attempt attempt, Account? account = null) =>
        MakerFor(operation, path, attempt, account).Complete(StartOf(operation, path));

    /// <summary>Sends requests, and gets each that succeeds. The caller stops when it has enough.</summary>
    /// <param name="operation">The operation.</param>
    /// <param name="attempt">The choices for the first request. They are those of the last success afterwards.</param>
    /// <param name="tries">The most requests.</param>
    /// <param name="account">The account, if it is a login or a sign-up.</param>
    public IEnumerable<Found> Search(
        ApiOperation operation, Attempt attempt, int tries = MaxTries, Account? account = null)
    {
        var paths = Explorer.IsExhausted ? [] : Bind(operation);
        var tried = new HashSet<string>();
        for (var goesOn = paths.Count > 0; goesOn && tried.Count < tries;)
        {
            var path = paths[attempt.Variant < paths.Count ? attempt.Variant : 0];
            var maker = MakerFor(operation, path, attempt, account);
            var newest = Explorer.Values.Next();
            var step = maker.Complete(StartOf(operation, path));

            // A request that differs only in its new texts would fail again.
            var shape = SampleValues.Text.Replace(
                string.Concat(step.Texts), text => string.CompareOrdinal(text.Value, newest) > 0 ? "" : text.Value);
            var sent = tried.Add(shape) ? Send(step) : null;
            if (sent is { HasWorked: true }) yield return new Found(sent, path, maker.Fields);
            if (sent is not { HasWorked: false }) goesOn = attempt.Advance();
            else if (operation.Call?.Learn(sent.Reply) == true || Site.LearnOrigin(sent.Reply)) tries++;
            else goesOn = attempt.Learn(sent, maker.Fields, operation.IsGuessed);
        }

        if (!Explorer.IsExhausted) Skip(operation, WriteGap.NoObject);
    }

    /// <summary>A mutation that finds nothing to change often returns null, and no error.</summary>
    private static bool HasDoneNothing(SentStep sent) => sent is { Step: { IsRead: false, Procedure: not null } }
        && sent.Calls.Count > 0 && !sent.HasWritten && ApiErrors.HasNoResult(sent.Reply.Body);

    private RequestMaker MakerFor(ApiOperation operation, ApiPath path, Attempt attempt, Account? account) =>
        new(operation, path, attempt, Objects, Explorer.Values) { Account = account, Tokens = Site.Tokens };

    private Step StartOf(ApiOperation operation, ApiPath path) =>
        Site.Request(operation.Method, BasePath + path.Text, BasePath + operation.Address) with
        {
            IsQuery = operation.Call?.IsQuery == true,
        };

    private SentStep Send(Step step)
    {
        var sent = Explorer.Send(step);
        if (Site.IsFallback(sent) || HasDoneNothing(sent)) sent = sent with { HasWorked = false };
        if (sent.HasWorked) Objects.Words.Take(sent.Reply);
        Explorer.Reach.Take(sent);
        return sent;
    }
}
