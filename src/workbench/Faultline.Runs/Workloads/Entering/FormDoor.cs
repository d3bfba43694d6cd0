using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Generating;
using Faultline.Workbench.Workloads.Sending;
using Faultline.Workbench.Workloads.Sources.Forms;

namespace Faultline.Workbench.Workloads.Entering;

/// <summary>The way into a site through its forms: a login, a sign-up, or the wizard of a first run.</summary>
internal sealed class FormDoor : IDoor
{
    private const int MaxPages = 20, MaxWizardPages = 6;

    private readonly Site _site;
    private readonly SiteMap _map;
    private readonly List<SentStep> _refusals = [];
    private Reply? _lastPage;

    /// <summary>The form that looked like a sign-up, but has installed the application.</summary>
    private WebForm? _installer;

    /// <summary>Reads the first pages of a site.</summary>
    public FormDoor(Site site)
    {
        _site = site;
        _map = new SiteMap(site);
        Look();
    }

    public IReadOnlyList<SentStep> Refusals => _refusals;

    /// <summary>Gets the target at which a login has arrived; null if there was none.</summary>
    public string? Arrival { get; private set; }

    /// <summary>Gets whether its pages ask for a login or offer one, and no session serves them.</summary>
    public bool IsClosed => Arrival is null && (Site.IsDenial(_site.Read("/")) || (_site.Guard is null && HasWayIn));

    private bool HasWayIn => _map.Denied is not null || Wizard is not null || Logins.Any() || SignUpForm is not null;

    private Explorer Explorer => _site.Explorer;

    private IEnumerable<WebForm> Forms =>
        _map.Forms.Values.Where(form => (form.Operation, form.Size) != (_installer?.Operation, _installer?.Size));

    private IEnumerable<WebForm> Logins =>
        Forms.Where(form => form.Passwords == 1 && form != SignUpForm && form != Wizard);

    private WebForm? SignUpForm => Forms.FirstOrDefault(form => form != Wizard && IsSignUp(form));

    /// <summary>Gets the form to which a new installation leads each visitor.</summary>
    private WebForm? Wizard => _map.Forms.Values.Where(IsOfWizard).MaxBy(static form => form.Size);

    public bool LogIn(Account account) => Logins.ToList().Exists(form => _site.KeepIf(() => LogIn(form, account)));

    public bool SignUp(Account account, bool isFirstRun)
    {
        if ((isFirstRun ? Wizard : SignUpForm) is not { } form) return false;
        var entry = EntryOfStrangers();
        if (!_site.KeepIf(() => isFirstRun ? PassWizard(form, account) : Submit(form, account) is not null))
        {
            // A form that seems to have failed may still have begun a session, which the workload would lack.
            Explorer.Undo();
            return false;
        }

        if (!isFirstRun && EntryOfStrangers() == entry) return true;
        if (!isFirstRun) _installer = form;
        _site.Reload();
        Look();
        return true;
    }

    public bool TakeSession()
    {
        var page = _lastPage is { IsRedirected: true } last ? Site.TargetOf(last.Url, last) ?? "/" : "/";
        var reply = _site.Read(page);
        var isOnlyWayIn = _lastPage is { IsRedirected: true } && !Logins.Any();
        var isIn = reply.IsSuccess && !Site.HasLoginForm(reply) && (isOnlyWayIn || ProvesSession(reply));
        if (isIn) Arrival = page;
        return isIn;
    }

    /// <summary>Opens a link from a mail, and sends the form that it may show.</summary>
    /// <returns>Whether the link works.</returns>
    public bool Open(Step link, Account account)
    {
        var sent = Explorer.Send(Explorer.Reserve(link));
        if (!sent.HasWorked || (_site.IsFallback(sent) && !sent.Reply.IsRedirected)) return false;
        var page = new SitePage(sent.Step, sent.Reply, null);
        _map.Keep(page);
        _lastPage = sent.Reply;
        var buttons = FormsIn(page).Where(static form => form.Texts == 0 && !OperationNames.IsLogout(form.Operation));
        if (buttons.FirstOrDefault() is { } confirmation) Submit(confirmation, account);
        return true;
    }

    public IDoor? For(Site other) =>
        Logins.Any() && SignUpForm is not null ? new FormDoor(other) { _installer = _installer } : null;

    public List<Step> LoginOf(Account account) =>
        Logins.FirstOrDefault() is { } login ? [login.Page.Step, login.Fill(_site, style: 0, account)] : [];

    private static bool IsOfWizard(WebForm form) =>
        form.Page.Reply.IsRedirected && OperationNames.IsWizard(SiteMap.RouteOf(form.Page.Reply.Url));

    private static IEnumerable<WebForm> FormsIn(SitePage page) =>
        page.Reply.IsHtml ? WebForm.In(page, new Page(page.Reply.Body)) : [];

    /// <summary>A site without passwords sends a link to any address, and so signs it up.</summary>
    private bool IsSignUp(WebForm form)
    {
        var isNamed = OperationNames.IsSignUp(form.Operation);
        if (form.Passwords > 0) return isNamed || form.Passwords > 1 || form.Texts > 2;
        return form.AsksOnlyForEmail && MailLinks.CanArrive(_site)
            && (isNamed || OperationNames.IsLogin(form.Operation));
    }

    private string EntryOfStrangers() => SiteMap.RouteOf(Explorer.SendAnonymously(_site.Get("/")).Url);

    private void Look()
    {
        var starts = _site.StartPages.Select(static page => Site.TargetOf(page.Url, page)).OfType<string>();
        var hasPages = _site.StartPages.Count > 0 || _site.Root.IsHtml;
        _map.Restart(["/", .. _site.Leads.Given, .. starts, .. hasPages ? PathNames.LoginPages : []]);
        _map.Crawl(until: 1, MaxPages);
    }

    private bool LogIn(WebForm form, Account account)
    {
        var sent = Send(form, style: 0, account);
        var reply = sent.Reply;
        var hasArrived = reply.IsSuccess || reply is { IsRedirected: true, Status: 404 };
        var isIn = hasArrived && !Site.HasLoginForm(reply) && (sent.HasWorked || reply.IsRedirected);
        if (!isIn || (account.IsGuessed && !ProvesSession(reply)))
        {
            _refusals.Add(sent);
            return false;
        }

        // The next page may show an error of its own, or the template for one.
        Explorer.Reach.Take(sent with { HasWorked = true });
        _map.Keep(form.Page);
        var page = new SitePage(sent.Step, reply, null);
        if (account.IsGuessed && FormsIn(page).FirstOrDefault(static one => one.Passwords > 1) is { } change)
            return ChangePassword(form, change, account);
        Explorer.Keep(sent.Step with { IsLogin = true, IsSetup = true });
        Arrival = Site.TargetOf(reply.Url, reply) ?? "/";
        return true;
    }

    /// <summary>A default account often must get a new password first. Later logins need that one.</summary>
    private bool ChangePassword(WebForm login, WebForm change, Account account)
    {
        _map.Keep(change.Page);
        var renewed = new Account(account.User, account.Email, SampleValues.Password);
        if (Submit(change, renewed with { OldPassword = account.Password }) is null) return false;

        // A user who is logged in may be led away from the login.
        var read = login.Page.Step;
        var page = Explorer.Send(Explorer.Reserve(read with { Name = Explorer.NameFor(read.Operation) }));
        var again = FormsIn(new SitePage(page.Step, page.Reply, null))
            .FirstOrDefault(static form => form.Passwords == 1);
        if (again is not null) return LogIn(again, renewed);
        Arrival = "/";
        return true;
    }

    /// <summary>Gets whether a page offers a logout, or is denied to a stranger.</summary>
    private bool ProvesSession(Reply page) => OperationNames.IsLogout(page.Body.Replace('#', ' '))
        || (Site.TargetOf(page.Url, page) is { } target && Site.IsDenial(Explorer.SendAnonymously(_site.Get(target))));

    private bool PassWizard(WebForm first, Account account)
    {
        var hasPassword = false;
        var form = first;
        for (var pages = 0; form is not null && pages < MaxWizardPages; pages++)
        {
            if (Submit(form, account) is not { } next) break;
            hasPassword |= form.Passwords > 0;
            var goesOn = OperationNames.IsWizard(SiteMap.RouteOf(next.Reply.Url));
            form = goesOn ? FormsIn(next).MaxBy(static one => one.Size) : null;
        }

        return hasPassword;
    }

    /// <returns>The page that follows; null if the form only comes back.</returns>
    private SitePage? Submit(WebForm form, Account account)
    {
        for (var style = 0; style < (form.HasChoices ? WebForm.Styles : 1); style++)
        {
            var sent = Send(form, style, account);
            var next = new SitePage(sent.Step, sent.Reply, null);
            var hasComeBack = form.HasChoices
                && FormsIn(next).Any(again => again.Operation == form.Operation && again.Size == form.Size);
            if (sent.HasWorked && !hasComeBack)
            {
                _map.Keep(form.Page);
                _map.Keep(next);
                _lastPage = sent.Reply;
                return next;
            }

            _refusals.Add(sent);
        }

        return null;
    }

    private SentStep Send(WebForm form, int style, Account account)
    {
        _map.Refresh(form.Page);
        var sent = Explorer.Send(form.Fill(_site, style, account));
        Explorer.Reach.Take(sent);
        return sent;
    }
}
