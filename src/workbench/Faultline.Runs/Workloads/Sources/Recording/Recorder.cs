using System.Buffers.Text;
using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Faultline.Programs.Http;
using Faultline.Programs.Protocols;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Generating;
using Faultline.Workbench.Workloads.Sending;
using Faultline.Workbench.Workloads.Sources.Files;

namespace Faultline.Workbench.Workloads.Sources.Recording;

/// <summary>A request that a test or a browser has sent.</summary>
/// <param name="Origin">The scheme, host and port of its server.</param>
/// <param name="Exchange">It and its response.</param>
/// <param name="Time">When it was sent.</param>
internal sealed record RecordedRequest(string Origin, SeenExchange Exchange, TimeSpan Time)
{
    /// <inheritdoc cref="Step.Place"/>
    public string Place { get; init; } = "the test command";

    /// <inheritdoc cref="Step.IsQuery"/>
    public bool IsQuery { get; init; }
}

/// <summary>Turns recorded requests into steps. A value that first came in a response becomes an expression.</summary>
/// <remarks>
/// A second pass of the same test tells a constant that only looks like an id from a real one, and shows the values
/// that the test draws at random.
/// </remarks>
/// <param name="prefix">The beginning of the names of the steps.</param>
internal sealed partial class Recorder(string prefix)
{
    /// <summary>A shorter value can be equal to another by chance, so the names must agree too.</summary>
    private const int Distinctive = 8;

    /// <summary>A part of a value must be so long to be taken for an id.</summary>
    private const int DistinctivePart = 16;

    private const int MaxValuesOfResponse = 2_000, MaxOffersOfValue = 200;

    private static readonly TimeSpan ShortestDelay = TimeSpan.FromMilliseconds(450);

    private readonly Dictionary<string, List<Offer>> _offers = [];
    private readonly OrderedDictionary<string, (string Name, string Value)> _variables = [];
    private readonly HashSet<string> _constants = [], _cookies = [];

    /// <summary>The <see cref="ClientIds"/> by their recorded values.</summary>
    private readonly Dictionary<string, string> _clientIds = [];

    /// <summary>The responses that are no JSON, by the names of their steps.</summary>
    private readonly List<(string Step, string Body)> _texts = [];

    /// <summary>Whether a response was recorded without its body, so that any id may be from the server.</summary>
    private bool _lacksResponse;

    /// <summary>Whether the present request may bring an id of its own.</summary>
    private bool _mayCreate;

    /// <summary>Gets the expressions for values that come from no response, such as a password.</summary>
    public Dictionary<string, string> Known { get; init; } = [];

    /// <summary>Gets the names of the cookies that the client of the workload has before these requests.</summary>
    public IEnumerable<string> Cookies { init => _cookies.UnionWith(value); }

    /// <summary>Gets the replies of each step in the pass, and in the other pass if that has the step.</summary>
    public Dictionary<string, (Reply Own, Reply? Other)> Replies { get; } = [];

    /// <param name="pass">The requests.</param>
    /// <param name="otherPass">The requests of another run of the same test; null for none.</param>
    public RequestList Read(IEnumerable<RecordedRequest> pass, IEnumerable<RecordedRequest>? otherPass = null)
    {
        var others = Essential(otherPass ?? []).GroupBy(ShapeOf)
            .ToDictionary(static same => same.Key, static same => new Queue<RecordedRequest>(same));
        var steps = new List<Step>();
        var skipped = pass.Where(static request => request.Exchange.Reply.Status == HttpMessage.SwitchingProtocols)
            .Select(static request => $"`{NameOf(request.Exchange)}` opens a WebSocket, whose messages cannot be sent")
            .ToList();
        TimeSpan? last = null;
        foreach (var request in Essential(pass).Take(GivenRequests.MaxSteps + 1))
        {
            var (exchange, time) = (Uploads.WithSamples(request.Exchange), request.Time);
            var other = others.GetValueOrDefault(ShapeOf(request)) is { Count: > 0 } same ? same.Dequeue() : null;
            if (ObstacleOf(exchange) is { } obstacle)
            {
                skipped.Add($"`{NameOf(exchange)}` {obstacle}");
                continue;
            }

            var step = StepOf($"{prefix}{steps.Count + 1}", request with { Exchange = exchange }, other?.Exchange);
            var pause = TimeSpan.FromSeconds(Math.Round((time - (last ?? time)).TotalSeconds, 1));
            steps.Add(pause < ShortestDelay ? step : step with { Delay = pause });
            Replies[step.Name] = (exchange.Reply, other?.Exchange.Reply);
            Learn(step, exchange, other?.Exchange.Reply);
            last = time;
        }

        return new RequestList(steps) { Variables = [.. _variables.Values], Skipped = skipped };
    }

    /// <summary>Replaces the values that the test has drawn at random by their variables.</summary>
    public string WithVariables(string text) => Token.Replace(text, token =>
        token.Length >= Distinctive && _variables.TryGetValue(token.Value, out var variable)
            ? Expressions.Of(variable.Name)
            : token.Value);

    private static string NameOf(SeenExchange exchange) => Names.OfHttp(exchange.Method, exchange.Target);

    private static string? ObstacleOf(SeenExchange exchange)
    {
        if (exchange.IsCut || Uploads.IsBinary(exchange.Body)) return "has a binary or very long body";
        return Uploads.LacksBody(exchange) ? "is an upload whose body was not recorded" : null;
    }

    private static bool IsLong(string value) => value.Length >= Distinctive && value.Any(char.IsAsciiDigit);

    private static string ShapeOf(RecordedRequest request)
    {
        var segments = Routes.SegmentsOf(request.Exchange.Target);
        var first = Names.Stable(segments.FirstOrDefault(""));
        return $"{request.Exchange.Method} {request.Origin} {segments.Length} {first}";
    }

    /// <summary>Leaves out static files, and all but the last request of a poll.</summary>
    private static IEnumerable<RecordedRequest> Essential(IEnumerable<RecordedRequest> pass)
    {
        var all = pass.Where(static request => request.Exchange is { Method: not "OPTIONS", Reply.Status: not 101 } own
            && !(own.Method == "GET" && PathNames.IsStatic(own.Target))).ToList();
        return all.Where((request, index) => request.Exchange.Method != "GET"
            || all.ElementAtOrDefault(index + 1) is not { Exchange.Method: "GET" } next
            || (next.Origin, next.Exchange.Target) != (request.Origin, request.Exchange.Target));
    }

    /// <summary>Gets the values of a response, each with its expression and its name.</summary>
    private static IEnumerable<(string Expression, string Name, string Value)> ValuesOf(Step step, Reply reply)
    {
        var location = Routes.SegmentsOf(reply["Location"] ?? "");
        foreach (var (index, segment) in location.Index().Where(static part => Names.Stable(part.Item) != part.Item))
            yield return (Expressions.Of($"{step.Name}{Expressions.Response}location.{index + 1}"), "id", segment);
        foreach (var (name, value) in reply.Fields.Where(static header => HeaderNames.MayBeRepeated(header.Name)))
            yield return (Expressions.OfHeader(step.Name, name), name, value);
        foreach (var (name, value) in ReplySecrets.CookiesOf(reply))
            yield return (Expressions.Of($"$cookie {name}"), name, Uri.UnescapeDataString(value));
        if (Token.Match(reply.Body).Value == reply.Body.Trim())
            yield return (Expressions.OfBody(step.Name, "*"), "id", reply.Body.Trim());
        foreach (var leaf in JsonText.Leaves(reply.Body).Take(MaxValuesOfResponse).Reverse())
            yield return (Expressions.OfBody(step.Name, leaf.Path), leaf.Key is "" ? "id" : leaf.Key, leaf.Value);
        if (!reply.IsHtml) yield break;

        var page = new Page(reply.Body);
        foreach (var element in page.Document.QuerySelectorAll("input[type=hidden][name], meta[name]"))
        {
            var (name, attribute) = (element.GetAttribute("name")!, element.LocalName == "meta" ? "content" : "value");
            var form = element.Closest("form") is { } outer ? page.PathOf(outer) : "";
            var path = $"{form}//{element.LocalName}[@name='{name}']/@{attribute}";
            yield return (Expressions.OfBody(step.Name, path), name, element.GetAttribute(attribute) ?? "");
        }
    }

    private static string DrawLike(string token)
    {
        if (Guid.TryParseExact(token, "D", out _)) return "$guid";
        if (token.All(char.IsAsciiLetter)) return $"$random.alphabetic({token.Length})";
        if (!token.All(char.IsAsciiDigit)) return $"$random.hexadecimal({token.Length})";
        var number = long.Parse(token.AsSpan(0, Math.Min(token.Length, 17)), CultureInfo.InvariantCulture);
        return $"$randomInt {number - (number / 100)} {number + 1}";
    }

    private Step StepOf(string name, RecordedRequest request, SeenExchange? other)
    {
        var own = request.Exchange;
        _mayCreate = other is null && !_lacksResponse && own is { Method: "POST" or "PUT", Reply.IsSuccess: true };
        var otherHeaders = new Reply(0, "") { Head = other?.Head ?? "" };
        var headers = Reply.FieldsOf(own.Head).Where(static header => !HeaderNames.IsIncidental(header.Name))
            .Select(header => (header.Name, Value: HeaderOf(header, otherHeaders[header.Name], request.Origin)))
            .Where(static header => header.Value.Length > 0);
        var body = own.Body switch
        {
            ['-', '-', ..] => Generalize(own.Body, other?.Body, InMultipart, static text => text),
            _ when JsonText.Parse(own.Body)?.IsScalar() == false => Generalize(own.Body, other?.Body, InJson, Unquote),
            _ => Generalize(own.Body, other?.Body, InForm, FormBody.Decode),
        };
        var target = Generalize(own.Target, other?.Target, InTarget, Uri.UnescapeDataString);
        return new Step(name, own.Method, request.Origin + target)
        {
            Headers = [.. headers],
            Body = body,
            FollowsRedirects = false,
            IsQuery = request.IsQuery,
            Place = request.Place,
            Recorded = own.Reply,
        };

        static string Unquote(string text) => JsonText.Parse($"\"{text}\"")?.Text() ?? text;
    }

    /// <summary>Gets the value of a header; empty if the client sends the same by itself.</summary>
    private string HeaderOf((string Name, string Value) header, string? other, string origin) =>
        header.Name.ToLowerInvariant() switch
        {
            "host" => origin.EndsWith($"//{header.Value}", StringComparison.Ordinal) ? "" : header.Value,
            "cookie" =>
                string.Join("; ", header.Value.Split("; ").Where(cookie => !_cookies.Contains(cookie.Split('=')[0]))),
            "content-type" or "accept" or "origin" or "referer" or "next-action" => header.Value,
            "authorization" when BasicOf(header.Value) is { } basic => basic,
            "authorization" when WithEncodedToken(header.Value) is { } encoded => encoded,
            "if-match" => Generalize(header.Value, header.Value, other, "ETag"),
            _ => Generalize(header.Value, other, InHeader, static text => text),
        };

    /// <summary>Writes a known account as <c>Basic user:password</c>, since Base64 would hide its secret.</summary>
    /// <returns>Null for another header or another account.</returns>
    private string? BasicOf(string header)
    {
        if (header.Split(' ') is not ["Basic", var encoded] || !Base64.IsValid(encoded)) return null;
        return Encoding.UTF8.GetString(Convert.FromBase64String(encoded)).Split(':', 2) is [var user, var password]
            && Known.TryGetValue(password, out var expression)
                ? $"Basic {Known.GetValueOrDefault(user, user)}:{expression}"
                : null;
    }

    /// <summary>Finds a token of an earlier response inside Base64, as in that of <c>user:token</c>.</summary>
    /// <returns>Null if there is none.</returns>
    private string? WithEncodedToken(string header)
    {
        if (EncodedHeader.OfSent(header) is not { } decoded || _offers.ContainsKey(header.Split(' ')[1])) return null;
        var text = string.Join(':', decoded.Text.Split(':').Select(GeneralizePart));
        return text == decoded.Text ? null : (decoded with { Text = text }).Written;
    }

    private string Generalize(string text, string? other, Regex values, Func<string, string> decode)
    {
        var counterparts = other is null ? null : values.Matches(other);
        var index = 0;
        if (counterparts?.Count != values.Count(text)) counterparts = null;
        return values.Replace(text, match =>
        {
            var (value, counterpart) = (match.Groups["value"], counterparts?[index++].Groups["value"].Value);
            var isSame = counterpart == value.Value;
            var general = Generalize(
                value.Value, decode(value.Value), isSame ? decode(value.Value) : counterpart,
                match.Groups["name"].Value);
            return text[match.Index..value.Index] + general + match.Value[(value.Index + value.Length - match.Index)..];
        });
    }

    private string Generalize(string written, string value, string? other, string name)
    {
        if (_clientIds.TryGetValue(value, out var renewed)) return renewed;
        var isOfAccount = AccountNames.IsPassword(name) || AccountNames.IsEmail(name) || AccountNames.IsUser(name);
        if ((isOfAccount || value.Length >= Distinctive) && Known.TryGetValue(value, out var known)) return known;
        if (!_variables.ContainsKey(value) && FindOffer(value, other, name) is { } offered) return offered;
        if (other != value && FindInText(value) is { } found) return found;
        if (_constants.Add(value) && _mayCreate && ClientIds.MayBe(name, value))
            return _clientIds[value] = ClientIds.For(value, _clientIds.Count + 1);
        if (other is null) return Token.Replace(written, token => GeneralizePart(token.Value));
        var counterparts = Token.Matches(other);
        if (other == value || counterparts.Count != Token.Count(written) || Date.IsMatch(value)) return written;

        var index = 0;
        return Token.Replace(written, token => GeneralizeToken(token.Value, counterparts[index++].Value));
    }

    /// <summary>An id can be inside a value, as in a filter or in JSON in a query.</summary>
    private string GeneralizePart(string token) => token.Length < DistinctivePart || !IsLong(token)
        ? token
        : _clientIds.GetValueOrDefault(token) ?? FindOffer(token, null, "") ?? token;

    /// <summary>Finds a token or an id in the first page or script that has had it.</summary>
    private string? FindInText(string value)
    {
        var isToken = value.Length >= DistinctivePart && !value.Any(char.IsWhiteSpace) && !SampleValues.IsOwn(value);
        if (!isToken || _constants.Contains(value) || !ValueShapes.HasRandomPart(value)) return null;
        foreach (var (step, body) in _texts)
            if (TextPlace.Of(value, body) is { } place)
                return Expressions.Of($"{step}{Expressions.Response}{TextPlace.Word}.{place}");
        return null;
    }

    private string GeneralizeToken(string token, string other)
    {
        if (token == other) return token;
        if (!_variables.ContainsKey(token) && FindOffer(token, other, "") is { } offered) return offered;
        _variables.TryAdd(token, ($"{prefix}Value{_variables.Count + 1}", Expressions.Of(DrawLike(token))));
        return Expressions.Of(_variables[token].Name);
    }

    private string? FindOffer(string value, string? other, string name)
    {
        var isLong = IsLong(value);
        var varies = other is not null && other != value;
        if (isLong && _constants.Contains(value)) return null;
        var offers = _offers.GetValueOrDefault(value) ?? [];

        // An id stays what it is, so it comes from its surest source. Any other value comes from the latest.
        if (isLong && offers.Exists(static offer => Nouns.IsId(offer.Name)))
            return offers.MaxBy(static offer => (offer.Source, offer.Name == "id"))!.Expression;
        return offers
            .Where(offer => isLong || other is null || offer.Other == other)
            .Where(offer => isLong || varies || IsNamedAlike(offer))
            .OrderBy(offer => IsNamedAlike(offer) || (isLong && name == offer.Name))
            .ThenBy(offer => !isLong && offer.IsOfWrite && Nouns.IsId(offer.Name))
            .ThenBy(static offer => offer.Source != OfferSource.List)
            .LastOrDefault()?.Expression;

        bool IsNamedAlike(Offer offer) => Nouns.IsId(offer.Name)
            ? Nouns.Of(name) == offer.Noun || Nouns.Plain(name) == Nouns.Plain(offer.Name)
            : name == offer.Name && FieldNames.IsEchoed(name);
    }

    /// <summary>Gets the kind of object in a route, or in a procedure such as <c>addNote</c>.</summary>
    private static string NounOf(Step step)
    {
        var name = SharedRoutes.KeyOf(step).Split('/')[^1];
        var isProcedure = name.Contains('.') || SharedRoutes.IsGraphQl(step);
        return isProcedure && OperationNames.SubjectOf(name.Split('#')[^1]) is [.., var subject and not "json"]
            ? Nouns.Of(subject)
            : Nouns.OfRoute(step.Operation);
    }

    private static OfferSource SourceOf(Step step, string expression, bool isWrite, bool isNew)
    {
        if (isWrite) return isNew ? OfferSource.Creation : OfferSource.OtherWrite;
        var isOfOneObject = !expression.Contains('[') || Expressions.SourcesIn(step.Url.Split('?')[0]).Any();
        return isOfOneObject ? OfferSource.Object : OfferSource.List;
    }

    private void Learn(Step step, SeenExchange exchange, Reply? other)
    {
        var reply = exchange.Reply;
        _cookies.UnionWith(ReplySecrets.CookiesOf(reply).Select(static cookie => cookie.Name));
        if (!reply.IsSuccess) return;
        var counterparts = (other is null ? [] : ValuesOf(step, other)).ToLookup(static one => one.Expression);
        _lacksResponse |= reply is { Status: 200, Body: "" } && step.Method == "GET";
        if (JsonText.Parse(reply.Body) is null) _texts.Add((step.Name, reply.Body));
        var isWrite = !step.IsRead && !SharedRoutes.IsGraphQlQuery(step);
        var ownNoun = NounOf(step);
        foreach (var (expression, name, value) in ValuesOf(step, reply).Where(static one => one.Value.Length > 0))
        {
            var noun = Nouns.Of(name) is [_, ..] named ? named : ownNoun;
            _offers.TryAdd(value, []);

            // An object belongs to the step that has first named it, and not to one that only repeats its id.
            var isRepeated = _offers[value].Exists(offer => offer.Noun == noun && Nouns.IsId(offer.Name))
                || (reply.Status != 201 && _offers[value].Count > 0 && Routes.SegmentsOf(exchange.Target).Contains(
                    value));
            if (isRepeated && Nouns.IsId(name)) continue;

            // Of equal offers only the latest is ever used, and a common value would collect thousands.
            var latest = new Offer(expression, name, noun, counterparts[expression].FirstOrDefault().Value, isWrite)
            {
                Source = SourceOf(step, expression, isWrite, isNew: _offers[value].TrueForAll(IsOfThisStep)),
            };
            _offers[value].RemoveAll(offer => offer with { Expression = expression } == latest);
            if (_offers[value].Count == MaxOffersOfValue) _offers[value].RemoveAt(0);
            _offers[value].Add(latest);
        }

        bool IsOfThisStep(Offer offer) => Expressions.SourcesIn(offer.Expression).Contains(step.Name);
    }

    [GeneratedRegex("""
        ("(?<name>(?>\\.|[^"\\])*)"\s*:[\s\[]*)?("(?<value>(?>\\.|[^"\\])*)"(?!\s*:)|(?<value>-?[0-9][0-9.eE+-]*))
        | "(?>\\.|[^"\\])*"(?<value>)
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex InJson { get; }

    [GeneratedRegex("(?<=^|&)((?<name>[^&=]*)=)?(?<value>[^&]+)")]
    private static partial Regex InForm { get; }

    [GeneratedRegex(@"name=""(?<name>[^""]*)""\r\n\r\n(?<value>[^\r\n]*)")]
    private static partial Regex InMultipart { get; }

    [GeneratedRegex(
        @"[?&]((?<name>[^&=]*)=)?(?<value>[^&]*)|(?<=(?<name>[^/]*))/(?<value>[^/?]+?)(?=(\.json)?([/?]|$))")]
    private static partial Regex InTarget { get; }

    [GeneratedRegex(@"^(\w+ )?(?<value>.+)")]
    private static partial Regex InHeader { get; }

    [GeneratedRegex(@"(?i)%[0-9a-f]{2}|\\.|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|[a-z0-9]+")]
    private static partial Regex Token { get; }

    [GeneratedRegex(@"^\d{4}-\d\d-\d\d")]
    private static partial Regex Date { get; }

    /// <summary>A value of a response, with its value in the other pass.</summary>
    private sealed record Offer(string Expression, string Name, string Noun, string? Other, bool IsOfWrite)
    {
        public OfferSource Source { get; init; }
    }

    /// <summary>Where a value is, from the least to the most reliable place.</summary>
    private enum OfferSource
    {
        /// <summary>The order of a list may be another one in a replay.</summary>
        List,
        OtherWrite,
        Object,
        Creation,
    }
}
