using System.Globalization;
using System.Text.Json;
using Faultline.Model.Keys;
using Faultline.Model.Operations;
using Faultline.Runtime.Security;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Faultline.Service.Keys;

/// <summary>
/// The HTTP API for the keys of a cluster: maps each route to an operation, and its result to an answer. See <c>openapi.json</c>.
/// </summary>
/// <param name="clients">The clients that send operations to the cluster.</param>
/// <param name="watches">Streams changes.</param>
/// <param name="userOf">Gets the sender of a request, with its permissions.</param>
internal sealed class KeysApi(KeysClients clients, KeysWatches watches, Func<HttpContext, Identity> userOf)
{
    private static readonly string[] RangeParameters = ["key", "prefix", "from", "to"];

    /// <summary>Adds the routes.</summary>
    public void Map(IEndpointRouteBuilder routes)
    {
        routes.MapGet("/v1/keys", ListAsync);
        routes.MapDelete("/v1/keys", DeleteRangeAsync);
        routes.MapGet("/v1/keys/{**key}", GetAsync);
        routes.MapPut("/v1/keys/{**key}", PutAsync);
        routes.MapDelete("/v1/keys/{**key}", DeleteAsync);
        routes.MapPost("/v1/txn", TransactAsync);
        routes.MapGet("/v1/leases", ListLeasesAsync);
        routes.MapPost("/v1/leases", GrantAsync);
        routes.MapGet("/v1/leases/{lease:long}", context => LeaseAsync(context, static lease => new KvLeaseGet(lease)));
        routes.MapPost("/v1/leases/{lease:long}", context => LeaseAsync(context, static lease => new KvKeepAlive(lease)));
        routes.MapDelete("/v1/leases/{lease:long}", context => LeaseAsync(context, static lease => new KvRevoke(lease)));
        routes.MapGet("/v1/watch", WatchAsync);
    }

    /// <summary>Writes an answer as one line of JSON.</summary>
    public static async Task AnswerAsync(HttpContext context, int status, object answer)
    {
        context.Response.StatusCode = status;
        context.Response.ContentType = "application/json";
        await JsonSerializer.SerializeAsync(context.Response.Body, answer, answer.GetType(), KeysJson.Readable, context.RequestAborted)
            .ConfigureAwait(false);
        await context.Response.WriteAsync("\n", context.RequestAborted).ConfigureAwait(false);
    }

    private static Task OkAsync(HttpContext context, object answer) => AnswerAsync(context, StatusCodes.Status200OK, answer);

    private async Task GetAsync(HttpContext context)
    {
        KeysRequest.AllowOnly(context, "revision");
        var key = KeysRequest.KeyOf(context);
        var read = ReadOf(key, null, 1, KeysRequest.Number(context, "revision") ?? 0);
        var page = (KvPage)await AskAsync(context, read).ConfigureAwait(false);
        if (page.Items.Count == 0)
        {
            throw new RefusedException(
                StatusCodes.Status404NotFound,
                new ErrorAnswer($"key {key} does not exist{(context.Request.Query.Count == 0 ? "" : $" at revision {page.Revision}")}"));
        }

        await OkAsync(context, ItemAnswer.From(page.Items[0]) with { Revision = page.Revision }).ConfigureAwait(false);
    }

    private async Task ListAsync(HttpContext context)
    {
        KeysRequest.AllowOnly(context, KeysRequest.ListParameters);
        var (start, end) = KeysRequest.Range(context);

        // The smallest text after a key is the key plus the first character.
        if (KeysRequest.Text(context, "after") is { } after && string.CompareOrdinal(after, start) >= 0) start = after + '\0';
        var limit = (int)Math.Min(KeysRequest.Number(context, "limit") ?? KeySpace.MaxItems, KeySpace.MaxItems);
        var revision = KeysRequest.Number(context, "revision") ?? 0;
        if (KeysRequest.Flag(context, "countOnly"))
        {
            var count = (KvCount)await AskAsync(context, new KvRead(start, end, 1, revision, KvDetail.Count)).ConfigureAwait(false);
            await OkAsync(context, new CountAnswer(count.Revision, count.Count)).ConfigureAwait(false);
            return;
        }

        var keysOnly = KeysRequest.Flag(context, "keysOnly");
        var read = keysOnly ? new KvRead(start, end, limit, revision, KvDetail.Keys) : ReadOf(start, end, limit, revision);
        var page = (KvPage)await AskAsync(context, read).ConfigureAwait(false);
        var items = page.Items.Select(ItemAnswer.From).Select(item => keysOnly ? item with { Value = null } : item);
        var answer = new ListAnswer(page.Revision, [.. items], page.More ? page.Items[^1].Key : null);
        await OkAsync(context, answer).ConfigureAwait(false);
    }

    private async Task PutAsync(HttpContext context)
    {
        KeysRequest.AllowOnly(context, "lease", "ifValue", "ifModified");
        var key = KeysRequest.KeyOf(context);
        var value = await KeysRequest.BodyAsync(context).ConfigureAwait(false);
        await WriteAsync(
            context, new KvAction(KvActionKind.Put, key, null, value, KeysRequest.Number(context, "lease") ?? 0)).ConfigureAwait(false);
    }

    private Task DeleteAsync(HttpContext context)
    {
        KeysRequest.AllowOnly(context, "ifValue", "ifModified");
        return WriteAsync(context, new KvAction(KvActionKind.Delete, KeysRequest.KeyOf(context)));
    }

    private Task DeleteRangeAsync(HttpContext context)
    {
        KeysRequest.AllowOnly(context, RangeParameters);
        if (context.Request.Query.Count == 0)
            throw RefusedException.BadRequest("specify the keys to delete: prefix=, or from= and to=; an empty prefix means all keys");
        var (start, end) = KeysRequest.Range(context);
        return WriteAsync(context, new KvAction(KvActionKind.Delete, start, end));
    }

    /// <summary>Performs one action if the key meets the request's conditions. If not, the answer contains the current value.</summary>
    private async Task WriteAsync(HttpContext context, KvAction action)
    {
        List<KvCompare> comparisons = [];
        if (KeysRequest.Text(context, "ifValue") is { } value) comparisons.Add(new(action.Key, KvField.Value, KvRelation.Equal, value));
        if (KeysRequest.Number(context, "ifModified") is { } modified)
            comparisons.Add(new(action.Key, KvField.Modified, KvRelation.Equal, null, modified));
        KvAction[] otherwise = comparisons.Count == 0 ? [] : [new(KvActionKind.Get, action.Key)];
        var transaction = new KvTxn(comparisons, [action], otherwise, KeysRequest.IdOf(context, userOf(context)));
        var commit = (KvCommit)await AskAsync(context, transaction).ConfigureAwait(false);
        if (!commit.Succeeded)
        {
            var item = commit.Outcomes[0].Items.Select(ItemAnswer.From).FirstOrDefault();
            var found = item is null
                ? $"key {action.Key} does not exist"
                : $"the condition on key {action.Key} is not met: it was last modified at revision {item.Modified}";
            throw new RefusedException(StatusCodes.Status412PreconditionFailed, new ErrorAnswer(found, Outcome: "none", Item: item));
        }

        var answer = new WriteAnswer(commit.Revision, action.Kind == KvActionKind.Delete ? commit.Outcomes[0].Deleted : null);
        await OkAsync(context, answer).ConfigureAwait(false);
    }

    private async Task TransactAsync(HttpContext context)
    {
        KeysRequest.AllowOnly(context);
        var transaction = await KeysRequest.TransactionAsync(context, userOf(context)).ConfigureAwait(false);
        var commit = (KvCommit)await AskAsync(context, transaction).ConfigureAwait(false);
        await OkAsync(context, TransactionJson.AnswerOf(transaction, commit)).ConfigureAwait(false);
    }

    private async Task ListLeasesAsync(HttpContext context)
    {
        KeysRequest.AllowOnly(context, "after");
        var list = new KvLeaseList(KeysRequest.Number(context, "after") ?? 0);
        var leases = (KvLeases)await AskAsync(context, list).ConfigureAwait(false);
        var answer = new LeasesAnswer([.. leases.Items.Select(LeaseAnswer.From)], leases.More ? leases.Items[^1].Lease : null);
        await OkAsync(context, answer).ConfigureAwait(false);
    }

    private async Task GrantAsync(HttpContext context)
    {
        KeysRequest.AllowOnly(context, "ttl");
        var ttl = KeysRequest.Number(context, "ttl")
            ?? throw RefusedException.BadRequest("specify the duration of the lease in seconds, such as ttl=30");
        await AnswerLeaseAsync(context, new KvGrant(ttl)).ConfigureAwait(false);
    }

    private Task LeaseAsync(HttpContext context, Func<long, KeySpaceOperation> operation)
    {
        KeysRequest.AllowOnly(context);
        var lease = long.Parse((string)context.GetRouteValue("lease")!, CultureInfo.InvariantCulture);
        return AnswerLeaseAsync(context, operation(lease));
    }

    private async Task AnswerLeaseAsync(HttpContext context, KeySpaceOperation operation)
    {
        var lease = (KvLease)await AskAsync(context, operation).ConfigureAwait(false);
        await OkAsync(context, LeaseAnswer.From(lease)).ConfigureAwait(false);
    }

    private async Task WatchAsync(HttpContext context)
    {
        KeysRequest.AllowOnly(context, [.. RangeParameters, "revision", "previous"]);
        var (start, end) = KeysRequest.Range(context);
        var watch = new KvWatch(start, end, KeysRequest.Number(context, "revision") ?? 0);

        // Ask the leader first, because it knows the current revision and whether all changes since the requested one are still available.
        var changes = (KvChanges)await AskAsync(context, watch).ConfigureAwait(false);
        Func<KvRead, Task<KeySpaceResult>>? readPrevious = KeysRequest.Flag(context, "previous") ? clients.AskAsync : null;
        await watches.StreamAsync(context, watch, changes, readPrevious).ConfigureAwait(false);
    }

    /// <summary>Reads a range. Nodes of the last release know only the latest revision.</summary>
    private static KeySpaceOperation ReadOf(string start, string? end, int limit, long revision) =>
        revision == 0 ? new KvRange(start, end, limit) : new KvRead(start, end, limit, revision);

    private async Task<KeySpaceResult> AskAsync(HttpContext context, KeySpaceOperation operation)
    {
        if (KeySpaceLimits.ObjectionTo(operation) is { } objection) throw RefusedException.BadRequest(objection);
        var access = userOf(context).Access;
        if (!access.Allows(operation))
            throw new RefusedException(StatusCodes.Status403Forbidden, new ErrorAnswer($"not permitted: this certificate may {access}"));
        return await clients.AskAsync(operation).ConfigureAwait(false);
    }
}
