using System.Globalization;
using System.Text;
using Faultline.Exploring.Copies;
using Faultline.Programs;
using Faultline.Programs.Http;
using Faultline.Programs.Outside;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Workloads.Sending;

/// <summary>The state of the users: cookies, variables and earlier responses. It turns steps into requests.</summary>
/// <param name="cluster">The project. A URL that leads to none of its nodes gives no request.</param>
/// <param name="settings">Its seed and its date.</param>
/// <param name="name">Selects the random values, so that two clients do not draw the same.</param>
internal sealed class RequestClient(BoundCluster cluster, RunSettings settings, string name)
{
    private readonly Prng _random = Prng.Stream(settings.Seed, name);
    private readonly DateTimeOffset _date = settings.Date ?? ProgramDate.Usual;
    private readonly Dictionary<string, Reply> _replies = [];
    private readonly Dictionary<string, string> _variables = [];
    private readonly Dictionary<string, CookieJar> _cookies = [];
    private List<StubRequest> _mails = [];
    private string _written = "";

    /// <summary>Finds a value in a reply, by what an expression has after <see cref="Expressions.Response"/>.</summary>
    public static string? ValueIn(Reply reply, string place) => place.Split('.', 2) switch
    {
        ["headers", var header] => reply[header],
        ["location", var index] when int.TryParse(index, CultureInfo.InvariantCulture, out var segment) =>
            Routes.SegmentsOf(reply["Location"] ?? "").ElementAtOrDefault(segment - 1),
        [TextPlace.Word, var written] => TextPlace.Parse(written)?.Find(reply.Body),
        ["body"] or ["body", "*"] => reply.Body.Trim(),
        ["body", ['/' or '(', ..] path] => new Page(reply.Body).Find(path),
        ["body", var path] => JsonText.Find(reply.Body, path)?.Text(),
        _ => null,
    };

    public RequestClient Copy() =>
        (RequestClient)GraphCopy.Of(this, static part => part is BoundCluster or Uri ? part : null).Copy;

    /// <summary>Gives the variables of a workload new values.</summary>
    public void BeginPass(RequestList requests)
    {
        _written = string.Join('\n', requests.Steps.Select(static step => step.Text));
        foreach (var (variable, value) in requests.Variables) _variables[variable] = Fill(value);
    }

    public CookieJar CookiesOf(string user) => _cookies.GetValueOrDefault(user) ?? (_cookies[user] = new());

    public void ForgetCookies() => _cookies.Clear();

    /// <summary>Looks at the mails that stubs have received, if a step takes a value from one.</summary>
    public void ReadMails(Step step, IEnumerable<StubRequest> mails)
    {
        if (step.NeedsMail) _mails = [.. mails];
    }

    /// <summary>Lets later steps take their values from the reply to a step, unless it has failed.</summary>
    public void Take(Step step, Reply reply)
    {
        if (reply.IsSuccess) _replies[step.Name] = reply;
        else _replies.Remove(step.Name);
    }

    /// <summary>Fills in the expressions of a text that have a value.</summary>
    public string Fill(string text) => Expressions.Replace(text, expression => ValueOf(expression));

    /// <summary>Fills in a step.</summary>
    /// <returns>The request; null if it lacks a value, or its host is not in the run.</returns>
    public NodeRequest? Prepare(Step step)
    {
        var lacksValue = false;
        NodeId? service = null;
        Uri? url = null;
        var address = FillWith(step.Url, (value, position) => InUrl(value, step.Url[..position]));
        url = HttpRequest.UrlOf(string.Concat(address.EnumerateRunes().Select(InRequestLine)));
        if (url is null || Routes.Find(cluster, url) is not var (node, port)) return null;
        if (step["Host"] is { } host) url = HttpRequest.UrlOf($"{url.Scheme}://{host}{url.PathAndQuery}") ?? url;
        if (url.IsLoopback || Routes.NamesOf(cluster, node).Contains(url.Host)) service = node;

        var type = step["Content-Type"] ?? "";
        var body = FillWith(step.Body, (value, _) => InBody(value, type));
        if (type.StartsWith("multipart/", StringComparison.Ordinal)) body = $"{body}\n".ReplaceLineEndings("\r\n");
        var secrets = ReplySecrets.Of(step, _written);
        var headers = step.Headers.Where(static header => !IsSetByClient(header.Name)).Select(FillHeader);
        var request = new HttpRequest(step.Method, url) { Headers = [.. headers], Body = body };
        if (lacksValue) return null;
        return new(node, port, request)
        {
            FollowsRedirects = step.FollowsRedirects,
            User = step.User,
            Service = service,
            Watcher = secrets.Take,
        };

        (string, string) FillHeader((string Name, string Value) header)
        {
            var isOfResponse = header.Value.Contains(Expressions.Response, StringComparison.Ordinal);
            var filled = FillWith(header.Value, (value, _) =>
            {
                if (isOfResponse) secrets.TakeHeader(header.Name, value);
                return value;
            });
            return (header.Name, InHeader(header.Name, filled));
        }

        string FillWith(string text, Func<string, int, string> escape) => Expressions.Replace(text, (expression, at) =>
        {
            var value = expression.Split(' ') is ["$cookie", var cookie] && url is not null
                ? CookieIn(CookiesOf(step.User).HeaderFor(url, service), cookie)
                : ValueOf(expression);
            lacksValue |= value is null && IsReceived(expression);
            return value is null ? null : escape(value, at);
        });
    }

    private static bool IsReceived(string expression) =>
        expression.Contains(Expressions.Response, StringComparison.Ordinal)
        || expression.StartsWith(Expressions.Mail, StringComparison.Ordinal);

    private static string CookieIn(string? header, string cookie) => (header ?? "").Split("; ")
        .Select(static pair => pair.Split('=', 2)).Where(pair => pair[0] == cookie)
        .Select(static pair => Uri.UnescapeDataString(pair[^1])).FirstOrDefault("");

    private static bool IsSetByClient(string header) =>
        header.ToLowerInvariant() is "host" or "content-length" or "connection" or "transfer-encoding" or "expect";

    private static string InRequestLine(Rune rune) =>
        rune.Value is > ' ' and <= '~' ? $"{rune}" : Uri.EscapeDataString($"{rune}");

    /// <summary>A value in the place of the whole path is a link. Any other is a part of the path or query.</summary>
    private static string InUrl(string value, string before)
    {
        if (before.Contains('?', StringComparison.Ordinal)) return Uri.EscapeDataString(value);
        if (before.AsSpan().Count('/') > 2) return string.Join('/', value.Split('/').Select(Uri.EscapeDataString));
        return before.Length > 0 && HttpRequest.UrlOf(value) is { } link ? link.PathAndQuery : value;
    }

    private static string InBody(string value, string type)
    {
        if (type.Contains("urlencoded", StringComparison.Ordinal)) return Uri.EscapeDataString(value);
        var isString = type.Contains("json", StringComparison.Ordinal) && JsonText.Parse(value)?.IsScalar() != false;
        return isString ? Expressions.ForJson(value) : value;
    }

    /// <summary>Editors accept <c>Basic user:password</c> and <c>Basic user password</c>.</summary>
    private static string InHeader(string header, string value)
    {
        value = value.ReplaceLineEndings(" ");
        if (EncodedHeader.OfWritten(value) is { } encoded) return encoded.Sent;
        return header.Equals("Authorization", StringComparison.OrdinalIgnoreCase)
            && value.Split([' ', ':'], 3) is ["Basic", var user, var password]
                ? "Basic " + Convert.ToBase64String(Encoding.UTF8.GetBytes($"{user}:{password}"))
                : value;
    }

    private string? ValueOf(string expression)
    {
        if (expression.Split(Expressions.Response, 2) is [var step, var place])
            return _replies.TryGetValue(step, out var reply) ? ValueIn(reply, place) : null;
        return expression.Split(' ') switch
        {
            ["$mail", var address, var part, var number] => MailText.LatestTo(address, _mails)?.Find(part, number),
            ["$serviceEnv", var service, var variable] => cluster.Programs.Hosts.Nodes
                .Where(node => cluster.NameOf(node) == service)
                .Select(node => cluster.Programs.Nodes[node.Number - 1].Environment.GetValueOrDefault(variable))
                .FirstOrDefault(),
            _ => _variables.GetValueOrDefault(expression) ?? DynamicValues.Of(expression, _random, _date),
        };
    }
}
