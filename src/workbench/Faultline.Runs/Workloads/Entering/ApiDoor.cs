using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Generating;
using Faultline.Workbench.Workloads.Sending;
using Faultline.Workbench.Workloads.Sources.Apis;
using Faultline.Workbench.Workloads.Sources.OpenApi;
using Microsoft.OpenApi;

namespace Faultline.Workbench.Workloads.Entering;

/// <summary>The way into an API. A session counts if it ends a denial, or shows more operations.</summary>
internal sealed class ApiDoor(Api api) : IDoor
{
    private const int MaxTries = 4, MaxOperations = 3, FieldsOfLogin = 4;

    private readonly List<SentStep> _refusals = [];
    private readonly HashSet<string> _usedLogins = [];
    private SentStep? _signUp;

    /// <summary>Requests that a stranger is denied. Some may need another kind of key than a user has.</summary>
    private List<Step> _denied = [];

    /// <summary>Gets the API as the session sees it. Some documents list only what a user may do.</summary>
    public Api Api { get; private set; } = api;

    /// <summary>Gets a request that a stranger is denied; null if none is known.</summary>
    public Step? Denied => _denied.FirstOrDefault();

    public IReadOnlyList<SentStep> Refusals => _refusals;

    /// <summary>Gets the operations that log in. They are not tested like the others.</summary>
    public IReadOnlyList<ApiOperation> Logins =>
    [
        .. Find(OperationNames.IsLogin).Union(Api.Document.Operations.Where(one => _usedLogins.Contains(one.Name))),
    ];

    /// <summary>Gets whether a login may show more operations, although none is denied.</summary>
    public bool MayHideOperations => Logins.Count > 0 && Api.Target is not null && Site.Guard is null;

    private Site Site => Api.Site;

    private Explorer Explorer => Api.Explorer;

    /// <summary>Looks for a request that is denied.</summary>
    /// <returns>False if none is, or if the site has a session already.</returns>
    public bool IsClosed()
    {
        CsrfTokens.Take(Api);
        _denied = DeniedRequests.Of(Api, Logins);
        if (Site.Guard is not null) Explorer.Reach.Signs |= WriteSigns.Login;
        return Denied is not null;
    }

    /// <summary>
    /// Gets whether the request that was denied still is. An ordinary write may have begun a session.
    /// </summary>
    public bool IsStillClosed() =>
        Denied is { } denied && Site.Guard is null && Site.IsDenial(Site.Check(With(denied, Site.Headers)));

    public bool LogIn(Account account) => Find(OperationNames.IsLogin).Union(FindUnnamedLogin())
        .Any(operation => Site.KeepIf(() => LogIn(operation, account)))
        || Use(("Authorization", $"Basic {account.User}:{account.Password}"));

    public bool SignUp(Account account, bool isFirstRun)
    {
        foreach (var operation in Find(isFirstRun ? OperationNames.IsWizard : OperationNames.IsSignUp))
        {
            if (Send(operation, account, new Attempt(), tries: 3 * MaxTries) is not { } found) continue;
            _signUp = found.Sent;
            Explorer.Keep(found.Step with { IsSetup = true });
            var user = KnownObjects.ObjectOf(found.Sent, found.Path) with { Noun = "user" };
            if (operation.Call is null) Api.Objects.AddCreated(user);
            return true;
        }

        return false;
    }

    public bool TakeSession() => TakeSessionOf(_signUp);

    /// <summary>Uses the tokens of a login or a sign-up, or else the cookies.</summary>
    /// <param name="login">The request; null to use only the cookies.</param>
    public bool TakeSessionOf(SentStep? login)
    {
        if (login is not null) Site.Tokens = Site.Tokens.With(login);
        var isIn = Uses();

        // The request that was denied may be a write, and the token against forgery may need the session.
        var before = Site.Headers;
        CsrfTokens.Take(Api);
        return isIn || (!before.SequenceEqual(Site.Headers) && Uses());

        bool Uses() => login is null
            ? Use()
            : SessionTokens.InBody(login).Any(UseToken) || Use()
                || SessionTokens.InHeaders(login).Any(header => Use(header) || UseToken(header.Value));
    }

    public bool UseToken(string token) => Use(("Authorization", $"Bearer {token}"))
        || Use(("Authorization", $"Token {token}"))
        || Api.Document.KeyHeaders.Append("X-API-Key").Any(header => Use((header, token)))
        || Use(("Authorization", $"JWT {token}"));

    /// <summary>Sends the token from a mail to the operations that may confirm an account.</summary>
    public bool Confirm(Account account, string token, TimeSpan delay)
    {
        var operations = Api.Document.Operations
            .Where(static operation => operation.Depth == 0 && OperationNames.IsConfirmation(operation.Address));
        foreach (var operation in operations.Take(MaxOperations))
        {
            var attempt = new Attempt();
            var names = operation.Fields().Select(static input => input.Name)
                .Concat(operation.Parameters.Select(static parameter => parameter.Name!));
            foreach (var name in names.Where(TokenNames.IsOfMail)) attempt.Fixed[name] = ApiValue.Of(token);
            if (attempt.Fixed.Count == 0 || Send(operation, account, attempt, MaxTries) is not { } found) continue;
            _signUp = found.Sent;
            Explorer.Keep(found.Step with { IsSetup = true, Delay = delay });
            return true;
        }

        return false;
    }

    public IDoor? For(Site other) => (Site.Guard?.Step ?? Denied) is { } denied
        ? new ApiDoor(new Api(other, Api.Document, Api.BasePath)) { _denied = [denied with { User = other.User }] }
        : null;

    public List<Step> LoginOf(Account account)
    {
        if (Logins is not [var login, ..]) return [];
        var token = Explorer.Steps.LastOrDefault(static step => step is { IsLogin: true, IsRead: true });
        var step = Api.RequestFor(login, Api.Bind(login)[0], FirstAttempt(login), account);
        return token is null ? [step] : [token, step];
    }

    private static bool MayBeLogin(string route) =>
        !OperationNames.IsSignUp(route) && !OperationNames.IsWizard(route) && !OperationNames.IsHazard(route);

    private static Attempt FirstAttempt(ApiOperation login)
    {
        var attempt = new Attempt();
        if (login.Schema is null) attempt.Demanded.AddRange(AccountNames.UsualFields);
        return attempt;
    }

    private static bool HasPassword(ApiOperation operation) => HasPassword(new ApiSchema(operation.Schema), depth: 0);

    private static bool HasPassword(ApiSchema schema, int depth) => schema.Properties.Any(property =>
        (AccountNames.IsPassword(property.Name) && property.Schema.Type == JsonSchemaType.String)
        || (depth == 0 && HasPassword(property.Schema, 1)));

    /// <summary>Gets the operations of some names that may take a password.</summary>
    private List<ApiOperation> Find(Func<string, bool> isWanted) =>
        [.. Named(isWanted).Where(static post => post.Schema is null || HasPassword(post)).Take(MaxOperations)];

    /// <summary>Gets an operation that takes little more than a password, whatever it is called.</summary>
    private IEnumerable<ApiOperation> FindUnnamedLogin() =>
        Named(MayBeLogin).Where(static post => HasPassword(post) && post.Fields().Count() <= FieldsOfLogin).Take(1);

    private IEnumerable<ApiOperation> Named(Func<string, bool> isWanted) => Api.Document.Operations
        .Where(operation => operation is { Method: "POST", Depth: 0, IsRead: false } && isWanted(operation.Address));

    private bool LogIn(ApiOperation operation, Account account)
    {
        if (Send(operation, account, FirstAttempt(operation), MaxTries) is not { } found) return false;
        Explorer.Keep(found.Step with { IsLogin = true, IsSetup = true });
        if (!TakeSessionOf(found.Sent)) return false;
        _usedLogins.Add(operation.Name);
        return true;
    }

    private Found? Send(ApiOperation operation, Account account, Attempt attempt, int tries)
    {
        var found = Api.Search(operation, attempt, tries, account).FirstOrDefault();
        if (found is null && attempt.Failure is { } refusal) _refusals.Add(refusal);
        return found;
    }

    /// <summary>Keeps headers for all later requests, if they show more operations or end the denial.</summary>
    private bool Use(params (string Name, string Value)[] headers)
    {
        var all = (Site.Get("/") with { Headers = headers }).WithDefaults(Site.Headers).Headers;
        var wider = ApiFinder.Wider(Api, all);
        var endsDenial = _denied.Exists(denied => IsAllowed(With(denied, all)));
        if (!endsDenial && wider is null) return false;
        Api = wider ?? Api;
        Site.Headers = all;
        return true;
    }

    private static Step With(Step denied, IReadOnlyList<(string Name, string Value)> headers) => denied with
    {
        Name = "check",
        Headers = [.. headers, .. denied.Headers.Where(static header => header.Name == "Content-Type")],
    };

    private bool IsAllowed(Step request)
    {
        var sent = Explorer.Send(request);
        if (Site.IsDenial(sent.Reply) || sent.Reply.Status == 0) return false;
        if (sent is { Step.IsRead: true, HasWorked: true }) Site.Guard = sent;
        return true;
    }
}
