using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Entering;
using Faultline.Workbench.Workloads.Sending;
using Faultline.Workbench.Workloads.Sources.Apis;
using Faultline.Workbench.Workloads.Sources.Browsing;
using Faultline.Workbench.Workloads.Sources.Forms;
using Faultline.Workbench.Workloads.Sources.Recording;

namespace Faultline.Workbench.Workloads.Generating;

/// <summary>Generates the requests for one site: it gets in, and then uses the APIs and the pages.</summary>
/// <param name="site">The site.</param>
/// <param name="survey">Finds its APIs.</param>
/// <param name="sender">Has sent the requests of the user, and sends those of a browser.</param>
/// <param name="explored">The operations of each API so far. A proxy and its service have the same.</param>
internal sealed class SiteExplorer(Site site, ApiSurvey survey, GivenSender sender, HashSet<string> explored)
{
    /// <summary>An API with so many writes is the application, and its pages or another API would repeat it.</summary>
    private const int WholeApi = 20;

    private Explorer Explorer => site.Explorer;

    private bool HasWholeApi =>
        Explorer.Reach.Operations.Count(
            one => one is { Worked: true, Writes: true } && one.Service == site.Name) >= WholeApi;

    /// <exception cref="BadInputException">A URL that the user has given leads nowhere.</exception>
    public void Run()
    {
        var found = survey.FindAll();
        CheckGivenUrls(found);
        var apis = found.FindAll(IsNew);
        if (apis.Count < found.Count && apis.Count == 0) return;

        var entrance = new Entrance(site, sender.Logins.GetValueOrDefault(site.Node));
        var doors = new List<ApiDoor>();
        Explorer.Try($"the login of {site.Name}", () =>
        {
            doors.AddRange(entrance.Open(apis));
            if (apis.Count == 0) entrance.OpenPages();
            if (entrance.HasLoggedIn) doors.InsertRange(0, entrance.Open(survey.FindAfterLogin(apis).FindAll(IsNew)));
            entrance.AddSecondUser();
        });

        // A document behind the login says more than the scripts before it.
        if (doors.Exists(static door => door.Api.Target is not null))
            doors.RemoveAll(static door => door.Api.IsGuessed);
        foreach (var door in doors) Explore(door, isAfterRest: doors[0].Api.Endpoint is null);
        if (doors.Count == 0 || (!HasWholeApi && site.StartPages.Count > 0))
            Explorer.Try($"the pages of {site.Name}", () => UsePages(entrance.OpenPages(), mayWrite: true));
        var hasEntered = false;
        var described = doors.FindAll(static door => !door.Api.IsGuessed);
        var walk = new SiteWalk(site, sender);
        Explorer.Try(walk.Source, () => hasEntered = walk.Run(entrance, isDescribed: described.Count > 0));
        if (hasEntered && !entrance.HasLoggedIn) ExploreInSession(described);
        if (described.Count == 0) Explorer.Try($"the siblings of the recorded requests to {site.Name}", AddSiblings);
        if (!hasEntered) entrance.NoteGap();
        survey.NoteGaps();
        if (ProtocolSigns.UsesWebSockets(site.Root.Body)) Explorer.Reach.NoteNotGenerated("WebSockets", site.Name);
    }

    /// <summary>Adds the reads of a service that only other services should change.</summary>
    public void OnlyRead()
    {
        var found = survey.FindDocuments();
        foreach (var api in found.Where(IsNew))
            Explorer.Try($"the API of {site.Name}", () => new ApiExplorer(api).Run(mayWrite: false, logins: []));
        if (found.Count == 0)
            Explorer.Try($"the pages of {site.Name}", () => UsePages("/", mayWrite: false));
    }

    /// <summary>Lets generated requests go on in the session of the recorded ones.</summary>
    /// <returns>The recorded steps that have worked at the site.</returns>
    private List<SentStep> TakeRecordedSession()
    {
        var recorded = sender.Replayed.FindAll(sent => sent.Request!.Node == site.Node);
        var usable = recorded.Where(static sent => !sent.Step.IsLogin).OrderBy(static sent => !sent.Step.IsRead);
        if (usable.LastOrDefault() is { } last)
            site.Set(last.Step.Headers.Where(static header => HeaderNames.IsOfClient(header.Name)));
        return recorded;
    }

    /// <summary>Uses the APIs that were closed or hidden until a browser logged in.</summary>
    private void ExploreInSession(List<ApiDoor> doors)
    {
        TakeRecordedSession();
        var revealed = survey.FindAfterLogin([.. doors.Select(static door => door.Api)]);
        doors.AddRange(revealed.Where(api => !api.IsGuessed && IsNew(api)).Select(static api => new ApiDoor(api)));
        foreach (var door in doors) Explore(door, isAfterRest: doors[0].Api.Endpoint is null);
    }

    private void AddSiblings()
    {
        if (TakeRecordedSession() is [_, ..] recorded) new SiblingApi(site).Explore(recorded);
    }

    private void UsePages(string arrival, bool mayWrite) => new FormExplorer(site).Run(arrival, mayWrite);

    private bool IsNew(Api api) =>
        explored.Add(string.Concat(api.Document.Operations.Select(static one => one.Procedure ?? one.Name)));

    private void Explore(ApiDoor door, bool isAfterRest)
    {
        var api = door.Api;
        if (isAfterRest && HasWholeApi && api.Endpoint is { } path && !site.Leads.Given.Contains(path))
        {
            Explorer.Reach.Gaps.Add($"GraphQL at {site.Name}{Printable.Line(path)}: it probably repeats the other API. "
                + "To test it too, give --requests its URL");
            return;
        }

        Explorer.Reach.NoteSkipped($"some operations in the API of {site.Name}", api.Document.Skipped);
        Explorer.Try($"the API of {site.Name}", () => new ApiExplorer(api).Run(mayWrite: true, door.Logins));
    }

    private void CheckGivenUrls(List<Api> apis)
    {
        var known = apis.SelectMany(static api => (string?[])[api.Target, api.Endpoint]);
        foreach (var target in site.Leads.Given.Except(known).OfType<string>())
        {
            var reply = site.Read(target);
            var url = Printable.Line(site.Origin + target.Split('?')[0]);
            if (Site.IsDenial(reply) || (reply.IsSuccess && reply.IsHtml) || survey.IsEndpoint(target)) continue;
            if (!reply.IsSuccess)
            {
                throw new BadInputException(
                    $"{url} gets {reply.Outcome}: give --requests the URL of a document or a start page");
            }

            Explorer.Reach.Gaps.Add($"the requests from {url}: it is no OpenAPI document, GraphQL endpoint or page");
        }
    }
}
