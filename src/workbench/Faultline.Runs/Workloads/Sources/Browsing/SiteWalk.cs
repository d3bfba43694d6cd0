using System.Text.Json.Nodes;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Entering;
using Faultline.Workbench.Workloads.Generating;
using Faultline.Workbench.Workloads.Sending;
using Faultline.Workbench.Workloads.Sources.Forms;
using Faultline.Workbench.Workloads.Sources.Recording;

namespace Faultline.Workbench.Workloads.Sources.Browsing;

/// <summary>Lets the front end of a site make requests in a browser, and adds those that work without it.</summary>
/// <param name="site">The site.</param>
/// <param name="sender">Sends the recording.</param>
internal sealed class SiteWalk(Site site, GivenSender sender)
{
    /// <summary>A large front end has more writes than this.</summary>
    private const int FewWrites = 8;

    /// <summary>Smaller scripts have no framework, and so reading them finds their calls.</summary>
    private const int LargeScripts = 100_000;

    private const int MaxScripts = 12;

    /// <summary>Gets what notes call it.</summary>
    public string Source => $"the front end of {site.Name}";

    private Explorer Explorer => site.Explorer;

    /// <summary>Gets whether the other sources have left enough to pay for a browser.</summary>
    /// <param name="writes">The number of writes that work.</param>
    /// <param name="isLockedOut">Whether a login has failed.</param>
    /// <param name="isDescribed">Whether a document or a schema lists the operations, and most of them work.</param>
    /// <param name="scripts">Gets the length of the page's scripts.</param>
    public static bool IsWorthIt(int writes, bool isLockedOut, bool isDescribed, Func<int> scripts) =>
        isLockedOut || writes == 0 || (writes < FewWrites && !isDescribed && scripts() >= LargeScripts);

    /// <summary>Walks, if the site has a front end in JavaScript and that is worth it.</summary>
    /// <param name="entrance">Has tried to log in.</param>
    /// <param name="isDescribed">Whether a document or a schema lists the operations of the site.</param>
    /// <returns>Whether the walk has logged in.</returns>
    public bool Run(Entrance entrance, bool isDescribed)
    {
        var file = BrowserFile.Find();
        if (file is { Path: null, Lack: null } || Explorer.IsExhausted) return false;
        var fronts = site.StartPages.Where(static page => SiteMap.HasFrontEnd(new Page(page.Body), page));
        if (fronts.OrderBy(static page => !StartPages.IsShell(page)).FirstOrDefault() is not { } start) return false;
        var writes = Explorer.Reach.Operations
            .Where(one => one.Writes && one.Service == site.Name && !IsOfSession(one.Name)).ToList();
        var working = writes.Count(static write => write.Worked);
        var isCovered = isDescribed && 2 * working >= writes.Count;
        if (!IsWorthIt(working, entrance.IsLockedOut, isCovered, () => LengthOfScripts(start))) return false;
        if (file.Lack is null) return Walk(file, Site.TargetOf(start.Url, start) ?? "/", entrance.Account);
        Explorer.Reach.Gaps.Add($"the requests of {Source}: {file.Lack}");
        return false;
    }

    private static bool IsOfSession(string write) => OperationNames.IsLogin(write) || OperationNames.IsLogout(write)
        || OperationNames.IsSignUp(write) || OperationNames.IsWizard(write);

    private int LengthOfScripts(Reply page)
    {
        var length = 0;
        var scripts = new Page(page.Body).Document.Scripts.Take(MaxScripts);
        foreach (var script in scripts.TakeWhile(_ => length < LargeScripts))
        {
            var target = script.GetAttribute("src") is { } link ? Site.TargetOf(link, page) : null;
            length += target is null ? script.Text.Length : site.Read(target).Body.Length;
        }

        return length;
    }

    /// <summary>A user has the site at <c>localhost</c>, where a browser also accepts secure cookies.</summary>
    private string OriginForBrowser(string target)
    {
        var own = new Uri(site.OwnOrigin);
        if (!own.Host.Equals(site.Name, StringComparison.OrdinalIgnoreCase))
            return own.GetLeftPart(UriPartial.Authority);
        var local = new UriBuilder(own) { Host = "localhost" }.Uri;
        var reply = site.Check(site.Get(target).WithDefaults([("Host", local.Authority)]));
        return (reply.IsSuccess ? local : own).GetLeftPart(UriPartial.Authority);
    }

    /// <summary>Gives the browser the cookies of the session so far.</summary>
    private BrowserState StartAt(string origin, string target)
    {
        var header = Explorer.Client.CookiesOf(site.User).HeaderFor(new Uri(site.OwnOrigin + target), site.Node) ?? "";
        var cookies = new JsonArray();
        foreach (var cookie in header.Split("; ", StringSplitOptions.RemoveEmptyEntries))
        {
            var pair = cookie.Split('=', 2);
            cookies.Add((JsonNode)new JsonObject { ["name"] = pair[0], ["value"] = pair[^1], ["url"] = origin + "/" });
        }

        return new BrowserState(origin + target, cookies, Storage: null);
    }

    private Recorder RecorderFor(IEnumerable<Account> accounts)
    {
        var recorder = new Recorder(FormattableString.Invariant($"walk{Explorer.Reach.Walks.Count + 1}_"))
        {
            Cookies = Explorer.Client.CookiesOf(site.User).Names,
        };
        foreach (var part in accounts.SelectMany(static one => (string[])[one.User, one.Email, one.Password]))
            recorder.Known.TryAdd(Explorer.Client.Fill(part), part);
        return recorder;
    }

    private bool Walk(BrowserFile file, string target, Account? account)
    {
        Explorer.Undo();
        var origin = OriginForBrowser(target);
        var start = StartAt(origin, target);
        List<Account> known = account is null ? [.. Accounts.Of(site)] : [account];
        List<Account> guessed = [.. Accounts.PrintedBy(site), .. Accounts.OfStores(site), .. Accounts.DefaultsOf(site)];
        var keys = new KeyRing(known, guessed, Accounts.Invent(Explorer.Values));
        var recorder = RecorderFor([.. known, .. Accounts.OfStores(site)]);

        WalkedSite walked;
        List<PageRequest> requests;
        bool hasLoggedIn;
        using (var gateway = new Gateway(site, origin, sender.InRun))
        using (var walker = new Walker(site, gateway, keys))
        {
            walker.Run(file, start);
            var picture = walker.IsLockedOut || !walker.HasWritten ? walker.TakePicture() : null;
            walked = new WalkedSite(site.Name, walker.Actions, [.. walker.Places]) { Picture = picture };
            NoteGaps(walker, gateway);
            foreach (var (token, expression) in walker.Mailed) recorder.Known[token] = expression;
            (requests, hasLoggedIn) = (gateway.Effects.Sort(gateway.Requests), walker.HasLoggedIn);
        }

        var hasWritten = requests.Exists(static request => request is { IsWrite: true, HasWorked: true });
        var sent = hasWritten ? Replay(recorder, requests) : [];
        var writes = sent.Where(static one => one.Step is { IsRead: false, IsLogin: false })
            .ToLookup(static one => one.Step.Key);
        var replayed = writes.Count(static same => same.Any(static one => one.HasWorked));
        Explorer.Reach.Walks.Add(walked with { Recorded = writes.Count, Replayed = replayed });
        return hasLoggedIn && sent.Exists(static one => one is { HasWorked: true, Step.IsRead: false });
    }

    private List<SentStep> Replay(Recorder recorder, List<PageRequest> requests)
    {
        var recorded = recorder.Read([.. requests.Select(static request => request.AsRecorded())]);
        var agent = site.Headers.Where(static header => header.Name == HeaderNames.UserAgent).ToList();
        var steps = recorded.Steps.Select(step => step.WithDefaults(agent) with
        {
            IsGenerated = true,
            Delay = step.NeedsMail ? MailLinks.UsualDelay : TimeSpan.Zero,
        });
        return sender.Send(recorded with { Steps = [.. steps] }, Source, isPlanned: true);
    }

    private void NoteGaps(Walker walker, Gateway gateway)
    {
        var troubles = walker.Troubles.ToList();
        var page = $"`{Printable.Line(walker.Places.FirstOrDefault("/"))}`";
        if (walker.IsLockedOut) troubles.Add($"no account has got past {page}");
        else if (troubles.Count == 0 && walker.Places.Count() <= 1 && walker.View.Controls.Count == 0)
            troubles.Add($"the page {page} shows no control");
        if (!walker.HasWritten && gateway.Foreign.Count > 0)
            troubles.Add($"the pages call {Printable.Line(gateway.Foreign.Min!)}, which is not in the project");
        Explorer.Reach.NoteSkipped($"some requests of {Source}", troubles);
    }
}
