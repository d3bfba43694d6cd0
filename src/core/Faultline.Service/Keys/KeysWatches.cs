using System.Text.Json;
using Faultline.Model.Operations;
using Faultline.Runtime.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Faultline.Service.Keys;

/// <summary>Streams changes as lines of JSON. Each line has all changes of one revision.</summary>
/// <remarks>
/// The stream contains the changes that this node has applied. All nodes apply the same changes in the same order, so a client can continue
/// at any node from the next revision without missing any.
/// </remarks>
/// <param name="ask">Asks this node, which answers when there is a change, or after a while without one.</param>
/// <param name="leaving">Completes when the node stops or is removed from the cluster, because it then receives no more changes.</param>
internal sealed class KeysWatches(Func<KvWatch, Task<Ending>> ask, Task leaving)
{
    /// <summary>The maximum number of previous values that a watch reads at the same time.</summary>
    private const int MaxReads = 32;

    /// <summary>Streams changes until the client disconnects or an error occurs, which is the last line.</summary>
    /// <param name="context">The request.</param>
    /// <param name="watch">The keys to watch.</param>
    /// <param name="first">The first changes.</param>
    /// <param name="readPrevious">Reads the values that changes replaced; null to leave them out.</param>
    public async Task StreamAsync(
        HttpContext context, KvWatch watch, KvChanges first, Func<KvRead, Task<KeySpaceResult>>? readPrevious)
    {
        var gone = context.RequestAborted;
        context.Response.ContentType = "application/x-ndjson";
        context.Features.Get<IHttpResponseBodyFeature>()?.DisableBuffering();
        try
        {
            await WriteAsync(context, first, readPrevious, gone).ConfigureAwait(false);
            for (var next = first.Next; ;)
            {
                var asked = ask(watch with { From = next });
                await Task.WhenAny(asked, leaving).WaitAsync(gone).ConfigureAwait(false);
                var ending = leaving.IsCompleted ? Left(next) : await asked.ConfigureAwait(false);
                if (ending.Result is not KvChanges changes)
                {
                    await WriteLineAsync(context, new ErrorAnswer((ending.Result as KvRefused)?.Reason ?? ending.Reason!), gone)
                        .ConfigureAwait(false);
                    return;
                }

                await WriteAsync(context, changes, readPrevious, gone).ConfigureAwait(false);
                next = changes.Next;
            }
        }
        catch (RefusedException refused)
        {
            await WriteLineAsync(context, refused.Answer, gone).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            // The client has disconnected.
        }
    }

    private static Ending Left(long next) => new(
        OperationOutcome.Fail, null,
        $"this node is stopping or was removed from the cluster: continue at another node with revision={next}");

    private static async Task WriteAsync(
        HttpContext context, KvChanges changes, Func<KvRead, Task<KeySpaceResult>>? readPrevious, CancellationToken cancellation)
    {
        var revisions = new List<RevisionAnswer>();
        foreach (var revision in changes.Items.GroupBy(static change => change.Revision))
        {
            var answers = new List<ChangeAnswer>();
            foreach (var some in revision.Chunk(MaxReads))
                answers.AddRange(await Task.WhenAll(some.Select(change => AnswerOfAsync(change, readPrevious))).ConfigureAwait(false));
            revisions.Add(new RevisionAnswer(revision.Key, answers));
        }

        // Report progress even without changes: a client that continues from there has less to scan, and its revision is less likely to be
        // compacted.
        if (changes.Next - 1 is var seen && seen > (revisions.LastOrDefault()?.Revision ?? 0)) revisions.Add(new RevisionAnswer(seen, []));
        foreach (var revision in revisions) await WriteLineAsync(context, revision, cancellation).ConfigureAwait(false);
        await context.Response.Body.FlushAsync(cancellation).ConfigureAwait(false);
    }

    private static ValueTask WriteLineAsync(HttpContext context, object answer, CancellationToken cancellation)
    {
        byte[] line = [.. JsonSerializer.SerializeToUtf8Bytes(answer, answer.GetType(), KeysJson.Readable), (byte)'\n'];
        return context.Response.Body.WriteAsync(line, cancellation);
    }

    private static async Task<ChangeAnswer> AnswerOfAsync(KvChange change, Func<KvRead, Task<KeySpaceResult>>? readPrevious)
    {
        string? previous = null;
        if (readPrevious is not null && change.Created < change.Revision)
        {
            try
            {
                var page = (KvPage)await readPrevious(new KvRead(change.Key, null, 1, change.Revision - 1)).ConfigureAwait(false);
                previous = page.Items is [var item] ? item.Value : null;
            }
            catch (RefusedException refused) when (refused.Answer.Oldest is not null)
            {
                // The value is no longer available, and the change is worth telling without it.
            }
        }

        return new ChangeAnswer(
            change.Key, change.Value, change.Value is null ? true : null, change.Created, change.Lease == 0 ? null : change.Lease,
            previous);
    }
}
