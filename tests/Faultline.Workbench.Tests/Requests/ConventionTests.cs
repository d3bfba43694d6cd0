using Faultline.Workbench.Conventions;

namespace Faultline.Workbench.Tests.Requests;

/// <summary>Examples for each guess from a name.</summary>
public sealed class ConventionTests
{
    private static readonly Question[] Questions =
    [
        new(OperationNames.IsLogin, ["/users/sign_in", "/api/token"], ["/tokens/7", "/blog"]),
        new(OperationNames.IsSignUp, ["/register", "/api/users"], ["/users/7"]),
        new(OperationNames.IsLogout, ["/sign_out", "/logoff"], ["/login"]),
        new(OperationNames.IsHazard, ["/repos/{id}/archive", "/accounts/*/transfer"], ["/transfers"]),
        new(OperationNames.IsDeletion, ["DELETE /posts/*", "POST /posts/*/delete"], ["GET /deleted"]),
        new(OperationNames.IsQuery, ["POST /orders/search"], ["POST /users/find_or_create"]),
        new(OperationNames.IsForAdmins, ["/admin/users"], ["/users"]),
        new(OperationNames.IsReactive, ["webhook", "trigger"], ["order"]),
        new(OperationNames.IsWizard, ["/api/setup", "/install.php"], ["/settings"]),
        new(OperationNames.IsConfirmation, ["/verify-email", "/api#activateUser"], ["/deactivate"]),
        new(OperationNames.IsDeletion, ["POST /api#deleteOrders", "POST /trpc/notes.remove"], ["POST /api#undelete"]),
        new(OperationNames.IsCreation, ["createOrder", "orderCreate"], ["addItem"]),
        new(OperationNames.IsUpdate, ["updateOrder", "orderUpdate"], ["setAddress"]),
        new(ApiErrors.IsErrorType, ["OutOfStockError"], ["ErrorLog"]),
        new(ScalarNames.IsNumber, ["Money", "BigInt"], ["Point"]),
        new(ScalarNames.IsObject, ["JSON", "NewOrderInput"], ["Upload"]),
        new(ScalarNames.IsNamespace, ["PageMutation"], ["Query", "Page"]),
        new(EnvironmentNames.IsLocal, ["dev", "local-docker"], ["prod"]),
        new(FileNames.IsForeign, ["node_modules", "__pycache__"], ["docs"]),
        new(FileNames.IsSource, ["app.py"], ["app.pyc"]),
        new(FileNames.MayBeDocument, ["docs/openapi.json"], ["package-lock.json"]),
        new(TokenNames.IsCsrf, ["XSRF-TOKEN", "/auth/csrf"], ["token"]),
        new(TokenNames.IsRefresh, ["refresh", "refreshToken"], ["refresh_rate"]),
        new(TokenNames.IsOfMail, ["code", "confirmation_token"], ["email"]),
        new(FieldNames.IsState, ["order_status", "nextStates"], ["statement"]),
        new(FieldNames.IsCommand, ["action"], ["type"]),
        new(PathNames.IsGraphQl, ["/api/graphql/"], ["/graphql/docs"]),
        new(PathNames.MayBeDocument, ["/api/v2/schema"], ["/admin"]),
        new(PathNames.IsAdministration, ["POST /admin/auth/user/add/"], ["/admin/projects", "/wp-admin/a/b"]),
        new(ErrorWords.IsAboutFormat, ["slug is invalid"], ["slug is taken"]),
        new(ErrorWords.AsksForOrigin, ["Referer checking failed"], ["the original is missing"]),
        new(LockNames.IsTakenBy, ["SET job 1 NX", "UPDATE jobs SET locked_by"],
            ["UPDATE a SET lock_version", "SELECT blocks"]),
        new(AccountNames.IsPassword, ["user[password]", "pwd"], ["passport"]),
        new(AccountNames.IsEmail, ["user_email", "email_address"], ["mailbox"]),
        new(AccountNames.IsUser, ["login", "user_name", "name"], ["first_name"]),
        new(AccountNames.IsToken, ["access_token", "jwt"], ["refresh_token", "id"]),
        new(AccountNames.IsPasswordVariable, ["ADMIN_PASSWORD", "APP_PASS"], ["BYPASS"]),
        new(AccountNames.IsEmailEnding, ["_EMAIL"], ["_EMAIL_HOST"]),
        new(AccountNames.IsUserEnding, ["_LOGIN", ""], ["_ROLE"]),
        new(AccountNames.IsKeyVariable, ["API_KEY"], ["SECRET_KEY"]),
        new(AccountNames.IsOfInfrastructure, ["DB_PASSWORD"], ["ADMIN_PASSWORD"]),
        new(AccountNames.IsOfAdmin, ["ADMIN_PASSWORD"], ["APP_PASSWORD"]),
        new(HeaderNames.IsCredential, ["X-Api-Key", "Cookie"], ["X-Author"]),
        new(HeaderNames.IsOrdinary, ["ETag", "X-Request-Id"], ["X-Tenant"]),
        new(HeaderNames.MayBeRepeated, ["X-CSRF-Token", "ETag"], ["Date"]),
        new(HeaderNames.IsIncidental, ["User-Agent", "Sec-Fetch-Mode"], ["Accept", "If-Match"]),
        new(TokenNames.Includes, ["refresh_token", "sid"], ["token_type"]),
        new(TokenNames.MayBeIn, ["{token: 1}"], ["{name: 1}"]),
        new(FieldNames.IsPageSize, ["per_page", "limit"], ["page"]),
        new(FieldNames.IsRequestKey, ["Idempotency-Key", "request_id"], ["key"]),
        new(FieldNames.IsVersion, ["lock_version", "sha"], ["api_version"]),
        new(FieldNames.IsEnabling, ["is_active", "accept_terms"], ["archived"]),
        new(FieldNames.IsAmount, ["quantity", "credits"], ["country"]),
        new(FieldNames.IsParty, ["from_account_id", "to"], ["total"]),
        new(FieldNames.IsMainText, ["title"], ["note"]),
        new(FieldNames.IsNewValue, ["new_name"], ["renewal"]),
        new(FieldNames.IsSubject, ["run_id", "name"], ["title"]),
        new(FieldNames.IsNeverReference, ["email"], ["owner"]),
        new(FieldNames.IsArticleCode, ["sku"], ["zip_code"]),
        new(FieldNames.IsFormat, ["content_type", "format"], ["type"]),
        new(FieldNames.IsEchoed, ["lock_version", "page_token"], ["title"]),
        new(FieldNames.IsSecretParameter, ["api_key"], ["key"]),
        new(FormNames.IsCommand, ["action=add"], ["id=7", "action=7"]),
        new(FormNames.IsFresh, ["_wpnonce", "lock_version", "authenticity_token"], ["back_url"]),
        new(FormNames.IsKey, ["project[identifier]"], ["title"]),
        new(FormNames.IsHours, ["time_entry[hours]"], ["days"]),
        new(PathNames.IsStatic, ["/app.css?v=2"], ["/find?q=a.css"]),
        new(PathNames.IsServerScript, ["/wp-admin/edit.php"], ["/posts/php"]),
        new(PathNames.MayLeadToDocument, ["/docs", "/swagger-ui-init.js"], ["/swagger-ui.js"]),
        new(ScriptNames.IsLibrary, ["/js/jquery.min.js"], ["/js/app.js"]),
        new(ScriptNames.SendsRequests, ["fetch(url)"], ["prefetch(url)"]),
        new(ScriptNames.IsBasePath, ["baseURL"], ["url"]),
        new(ScriptNames.IsUrl, ["endpoint"], ["baseURL"]),
        new(ScriptNames.IsMethod, ["type"], ["mode"]),
        new(ScriptNames.IsBody, ["data"], ["headers"]),
        new(ScriptNames.IsApiRoute, ["/api/items"], ["/items"]),
        new(ScriptNames.IsBoolean, ["done"], ["title"]),
        new(ErrorWords.IsFrame, ["$.status", "$.detail[0].input"], ["$.message"]),
        new(ErrorWords.IsEnvelope, ["$.message", "$.errors[0]"], ["$.errors.title", "$.errors.description[0]"]),
        new(ProtocolSigns.IsGraphQl, ["{\"__typename\": 1}"], ["{\"errors\": []}"]),
        new(ProtocolSigns.UsesWebSockets, ["/socket.io/a.js"], ["https://a"]),
        new(LogNames.Includes, ["audit_events", "django_session"], ["catalogs"]),
        new(LogNames.IsOfStatistics, ["statistics", "stats", "server-metrics"], ["states", "status"]),
        new(WebhookNames.ShowsDeliveries, ["GET /webhook-events", "received_count"], ["GET /payments amount"]),
        new(StateNames.IsCancelled, ["CANCELED", "aborted"], ["cancelling"]),
        new(LogNames.IsOfMigrations, ["schema_migrations"], ["conversions"]),
        new(OutsideNames.IsKey, ["request_id", "Idempotency-Key"], ["x-request-id", "amount"]),
        new(static field => FieldNames.IsPublicKey(field, "An SSH key"), ["key"], ["title"]),
        new(static description => FieldNames.IsPublicKey("key", description), ["An SSH key"], ["A short name"]),
        new(static field => Bookkeeping.Includes(field, hasFailure: false), ["lock_version", "locked_by"],
            ["conversions", "attempts"]),
        new(static field => Bookkeeping.Includes(field, hasFailure: true), ["attempts", "last_error"], ["country"]),
    ];

    [Fact]
    public void Each_question_tells_its_examples_apart() => Assert.All(Questions, static question =>
        Assert.Equal(question.Yes, question.Yes.Concat(question.No).Where(question.Ask)));

    [Theory]
    [InlineData("POST /oauth/token", "token", null)]
    [InlineData("POST /v3/mail/send", null, "mail")]
    [InlineData("POST /quotes/*/accept", null, null)]
    public void An_outside_call_may_ask_or_send_a_message(string call, string? question, string? message) =>
        Assert.Equal((question, message), (OutsideNames.QuestionIn(call), OutsideNames.MessageIn(call)));

    [Fact]
    public void The_variables_of_an_account_share_a_prefix() =>
        Assert.Equal("APP_ADMIN", AccountNames.PrefixOf("APP_ADMIN_PASSWORD"));

    [Theory]
    [InlineData("order_id", false, "id")]
    [InlineData("owner", false, "name")]
    [InlineData("owner", true, "id")]
    public void A_parameter_prefers_an_id_or_a_name(string parameter, bool isNumber, string first) => Assert.Equal(
        first, IdentityNames.For(parameter, "order", isNumber).First(static field => field is "id" or "name"));

    [Fact]
    public void A_query_can_have_a_part_of_the_route()
    {
        Assert.Equal(["action=edit"], PathNames.RoutingIn("/index.php?action=edit&id=7&page=2"));
        Assert.Equal("/?action=edit", PathNames.WithoutObject("/?title=Home&action=edit"));
        Assert.Equal("/?title=Home&tab=all", PathNames.WithoutObject("/?title=Home&tab=all"));
    }

    [Fact]
    public void A_page_names_documents_and_paths()
    {
        Assert.Equal(["/shop.yaml", "/v1/openapi"], PathNames.DocumentLinksIn("'/v1/openapi' '/a' url: '/shop.yaml'"));
        Assert.Equal(["/a", "b"], PathNames.DocumentListIn("url: '/c', urls: [{ url: '/a' }, { \"url\": \"b\" }]"));
        Assert.Equal(["/items"], ScriptNames.PathsReadBy("fetch('/items'); show('/home')"));
    }

    [Fact]
    public void An_error_names_fields_values_and_formats()
    {
        Assert.Equal(["title"], ErrorWords.MissingIn("title is required"));
        Assert.Equal("size", ErrorWords.MissingIn("size Missing data for required field.").First());
        Assert.Equal(["size"], ErrorWords.MentionedIn("bad parameter 'size'"));
        Assert.Equal(["red"], ErrorWords.ChoicesIn("must be one of red, blue"));
        Assert.Equal("date", ErrorWords.FormatIn("Start is not a valid date"));
    }

    [Fact]
    public void A_vague_error_names_nothing()
    {
        const string error = "the update has failed";

        Assert.Empty(ErrorWords.MissingIn(error));
        Assert.Empty(ErrorWords.MentionedIn(error));
        Assert.Empty(ErrorWords.ChoicesIn(error));
        Assert.Null(ErrorWords.FormatIn(error));
    }

    private sealed record Question(Func<string, bool> Ask, string[] Yes, string[] No);
}
