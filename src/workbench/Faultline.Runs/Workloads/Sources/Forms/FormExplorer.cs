using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Generating;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.Workloads.Sources.Forms;

/// <summary>Generates the workload of a site from its links and forms.</summary>
internal sealed class FormExplorer(Site site)
{
    private const int MaxForms = 150, SmallSite = 10, MaxComplaints = 5, MaxFormats = 8;

    /// <summary>Shares of the time. Only the last stage gives writes to test, so the others leave it some.</summary>
    private const double FirstCrawlEnd = 0.25, CreationEnd = 0.45, SecondCrawlEnd = 0.75;

    private readonly SiteMap _map = new(site);
    private readonly HashSet<string> _tried = [], _kept = [], _reads = [], _writers = [], _withFormats = [];

    /// <summary>The format with which each form has worked, if it needs one.</summary>
    private readonly Dictionary<string, string> _formats = [];

    private Explorer Explorer => site.Explorer;

    /// <param name="arrival">The target at which a user arrives after the login.</param>
    /// <param name="mayWrite">False for a service that only other services should change.</param>
    public void Run(string arrival, bool mayWrite)
    {
        var starts = site.StartPages.Where(page => page != site.Root)
            .Select(static page => Site.TargetOf(page.Url, page));
        string[] entries = ["/", .. starts.OfType<string>(), arrival];
        _map.Restart(entries);
        _map.Crawl(FirstCrawlEnd);
        if (mayWrite && CreateObjects(CreationEnd) && !Explorer.IsPast(CreationEnd))
        {
            // Lists now have links that they lacked, and the ids must be those that the kept steps give.
            Explorer.Undo();
            _map.Restart(entries);
            _map.Crawl(SecondCrawlEnd);
            CreateObjects(SecondCrawlEnd);
        }

        AddReads();
        if (mayWrite) AddForms();
        if (_map.OmitsAdministration)
            Explorer.Reach.Gaps.Add($"further pages of the administration of {site.Name}: its own pages come first");
    }

    private static bool IsLogin(WebForm form) =>
        form.Passwords == 1 && (OperationNames.IsLogin(form.Operation) || Site.IsDenial(form.Page.Reply));

    /// <summary>Only a link that changes something needs a token against forged requests.</summary>
    private static bool IsAction(SentStep link)
    {
        var parameters = link.Request!.Http.Target.Split('?', '&').Skip(1);
        return parameters.Any(static parameter => FormNames.IsToken(parameter.Split('=')[0]));
    }

    /// <summary>A form that only comes back has changed nothing, whether or not its error is recognized.</summary>
    private static bool HasEffect(SentStep sent) => sent.HasWorked && !Site.IsDenial(sent.Reply)
        && (sent.Reply.IsRedirected || sent.Calls.Count == 0 || sent.HasWritten);

    /// <summary>Few errors are marked as such, but each is a text that the page of the form did not have.</summary>
    private static string ComplaintIn(Reply reply, WebForm form)
    {
        if (!reply.IsHtml || new Page(reply.Body) is not { Error: null } page) return Page.Describe(reply);
        return string.Join(' ', page.Texts.Except(new Page(form.Page.Reply.Body).Texts).Take(MaxComplaints));
    }

    /// <summary>A filter or a preview reads from the database, has no input to refuse, and never writes.</summary>
    private bool OnlyReads(WebForm form, SentStep sent)
    {
        if (form.TakesInput || _writers.Contains(form.Operation) || OperationNames.IsLogout(form.Operation))
            return false;
        return sent.HasWorked && sent.Calls.Any(static call => call.IsSql) && !Site.IsDenial(sent.Reply);
    }

    private IEnumerable<WebForm> OwnFirst() =>
        _map.Forms.Values.OrderBy(static form => PathNames.IsAdministration(form.Operation));

    private bool CreateObjects(double until)
    {
        var before = _kept.Count;
        while (_tried.Count < MaxForms && OwnFirst().FirstOrDefault(IsUntriedCreator) is { } form)
        {
            if (_kept.Count > 0 && Explorer.IsPast(until)) break;
            _tried.Add(form.Operation);
            if (Submit(form) is not { } sent) continue;
            if (!site.IsIntact())
            {
                Explorer.Undo();
                continue;
            }

            _kept.Add(form.Operation);
            _map.Keep(form.Page);
            Explorer.Keep(sent.Step with { IsSetup = true });
            _map.Follow(sent.Reply);
            _map.Crawl(until);
        }

        _tried.IntersectWith(_kept);
        return _kept.Count > before;
    }

    private bool IsUntriedCreator(WebForm form) => form is { Creates: true, HasChoices: true } && !IsLogin(form)
        && !_tried.Contains(form.Operation) && !_reads.Contains(form.Operation)
        && !OperationNames.IsHazard(form.Operation)
        && !OperationNames.IsSignUp(form.Page.Step.Operation) && !OperationNames.IsDeletion(form.Operation);

    private SentStep? Submit(WebForm form)
    {
        _map.Refresh(form.Page);
        var tries = new List<SentStep>();
        var complaints = new List<string>();
        for (var style = 0; style < (form.HasChoices ? WebForm.Styles : 1); style++)
        {
            if (Works(style, ErrorWords.FormatIn(complaints.LastOrDefault("")))) return tries[^1];
            complaints.Add(ComplaintIn(tries[^1].Reply, form));
        }

        if (tries.TrueForAll(sent => OnlyReads(form, sent)))
        {
            _reads.Add(form.Operation);
            Explorer.Reach.Describe(tries[0] with { Step = tries[0].Step with { IsQuery = true } });
            return null;
        }

        // One field whose format is unknown must not close all that follows from this form.
        var isWorthMore = form is { Creates: true, Texts: > 0 } && ErrorWords.IsAboutFormat(complaints[0]);
        if (isWorthMore && _withFormats.Add(form.Operation)
            && SampleValues.Formats.Take(MaxFormats).Any(format => Works(0, format)))
            return tries[^1];
        if (!Explorer.IsExhausted) Explorer.Reach.Skip(site.Node, form.Operation, WriteGap.NoObject);
        return null;

        bool Works(int style, string? format)
        {
            format ??= _formats.GetValueOrDefault(form.Operation);
            var sent = Explorer.Send(form.Fill(site, style, format: format));
            if (sent.HasWritten) _writers.Add(form.Operation);
            var hasEffect = !OnlyReads(form, sent)
                && (HasEffect(sent) || (sent.HasWorked && OperationNames.IsLogout(form.Operation)));
            Explorer.Reach.Take(sent with { HasWorked = hasEffect });
            tries.Add(sent);
            if (hasEffect && format is not null) _formats[form.Operation] = format;
            return hasEffect;
        }
    }

    /// <summary>
    /// A page counts if it makes a call that no earlier one makes, or shows an object of the workload.
    /// </summary>
    private void AddReads()
    {
        var seen = new HashSet<CallPoint>();
        foreach (var (page, sent) in _map.Pages)
        {
            var isNew = sent.Calls.Any(call => !seen.Contains(call.Site));
            seen.UnionWith(sent.Calls.Select(static call => call.Site));
            var showsData = SampleValues.Text.IsMatch(sent.Reply.Body) || _map.Pages.Count <= SmallSite;
            if (Site.IsDenial(sent.Reply) || IsAction(sent) || !(isNew || showsData)) continue;
            _map.Keep(page.Parent);
            Explorer.Add(sent.Step with { Name = Explorer.NameFor(sent.Step.Operation) });
        }
    }

    /// <summary>
    /// A restore costs as much as many requests, so the forms are undone only when a later one fails.
    /// </summary>
    private void AddForms()
    {
        var known = OwnFirst().Where(form => !IsLogin(form) && !_reads.Contains(form.Operation)).ToList();
        foreach (var form in known) Explorer.Reach.Expect(site.Node, form.Operation);
        var forms = known.Take(MaxForms).ToLookup(static form => OperationNames.IsDeletion(form.Operation));
        foreach (var form in forms.SelectMany(static some => some)) _map.Keep(form.Page);
        if (forms.Count == 0) return;

        Explorer.Undo();
        var isChanged = false;
        var inOrder = forms[false].OrderBy(static form => (PathNames.IsAdministration(form.Operation), !form.Creates));
        foreach (var form in inOrder.Concat(forms[true].Reverse()))
        {
            var sent = Submit(form);
            var isFilter = form.HasChoices && _reads.Contains(form.Operation);
            if (sent is null && !isFilter && (isChanged || !site.IsIntact()))
            {
                Explorer.Undo();
                isChanged = false;
                sent = Submit(form);
            }

            if (sent is null) continue;
            Explorer.Add(sent.Step with { IsAlone = true });
            isChanged |= !_kept.Remove(form.Operation);
        }

        Explorer.Undo();
        foreach (var operation in _kept.Order(StringComparer.Ordinal)) Explorer.Promote(operation);
    }
}
