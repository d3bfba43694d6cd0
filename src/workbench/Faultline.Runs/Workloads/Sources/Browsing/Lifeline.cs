using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Generating;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.Workloads.Sources.Browsing;

/// <summary>Notices when a step has ended the session or blocked the application, and keeps the way back.</summary>
internal sealed class Lifeline(Gateway gateway)
{
    private const int MaxCandidates = 12;

    /// <summary>A step can turn out to be harmful after the next moment was saved.</summary>
    private const int MaxMoments = 2;

    private readonly HashSet<string> _tried = [];
    private readonly List<Moment> _moments = [];
    private PageRequest? _guard;

    /// <summary>Gets whether a read has worked that a stranger is denied.</summary>
    public bool HasSession { get; private set; }

    /// <summary>Looks among some requests for a read that shows later whether all is well.</summary>
    public void Learn(IEnumerable<PageRequest> requests)
    {
        foreach (var read in requests.Where(IsLasting).TakeWhile(_ => !HasSession && _tried.Count < MaxCandidates))
        {
            _guard ??= read;
            var anonymous = read.Step.Headers.Where(static header => !HeaderNames.IsCredential(header.Name)).ToList();
            if (anonymous.Count == read.Step.Headers.Count || !_tried.Add(SharedRoutes.KeyOf(read.Step))) continue;
            var reply = gateway.Check(read.Step with { Url = read.Url, Headers = anonymous });
            if (Site.IsDenial(reply) || reply.Status is 302 or 303 or 307) (_guard, HasSession) = (read, true);
        }
    }

    /// <summary>A login or a wizard changes which reads work.</summary>
    public void Forget()
    {
        (_guard, HasSession) = (null, false);
        _tried.Clear();
    }

    /// <summary>Sends that read with the credentials that the browser has now.</summary>
    public bool IsIntact(Browser browser)
    {
        if (_guard is not { Step: var read, Url: var url }) return true;
        var headers = read.Headers.Select(header => (header.Name, Value: LatestValueOf(header)));
        var reply = gateway.Check(read with { Url = url, Headers = [.. headers] });
        return reply.Status is > 0 and < 300 or 404 or 429 && !Site.IsDenial(reply);

        string LatestValueOf((string Name, string Value) header)
        {
            if (header.Name.Equals("Cookie", StringComparison.OrdinalIgnoreCase)) return browser.CookiesFor(url);
            if (!HeaderNames.IsCredential(header.Name)) return header.Value;
            var latest = gateway.Requests.FindLast(request => request.Step[header.Name] is not null);
            return latest?.Step[header.Name] ?? header.Value;
        }
    }

    /// <summary>Saves the project and the browser after a step.</summary>
    public void Save(int step, BrowserState state)
    {
        if (gateway.Branch.Rest(TimeSpan.Zero, saves: true) is not { } checkpoint) return;
        _moments.Add(new Moment(step, checkpoint, state));
        if (_moments.Count > MaxMoments) _moments.RemoveAt(0);
    }

    /// <summary>Takes the project back to a moment before a step.</summary>
    /// <returns>What the browser had then; null if there is no such moment.</returns>
    public BrowserState? ReturnBefore(int step)
    {
        _moments.RemoveAll(moment => moment.Step >= step);
        return _moments is [.., var last] && gateway.Resume(last.Checkpoint) ? last.State : null;
    }

    /// <summary>A read of one object would fail after its deletion.</summary>
    private static bool IsLasting(PageRequest request) =>
        request is { Step.IsRead: true, Reply: { Status: 200, IsHtml: false } reply } && Page.Acknowledges(reply)
        && !request.Step.Key.Contains('*') && !SampleValues.IsOwn(request.Step.Url + request.Step.Body);

    private sealed record Moment(int Step, Checkpoint Checkpoint, BrowserState State);
}
