using System.Globalization;
using System.Text.RegularExpressions;
using Faultline.Programs.Protocols;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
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

    private const int MaxValuesOfResponse = 2_000, MaxOffersOfValue = 200;

    private static readonly TimeSpan ShortestDelay = TimeSpan.FromMilliseconds(450);

    private readonly Dictionary<string, List<Offer>> _offers = [];
    private readonly OrderedDictionary<string, (string Name, string Value)> _variables = [];
    private readonly HashSet<string> _constants = [], _cookies = [];

    /// <summary>Gets the replies of each step in the pass, and in the other pass if that has the step.</summary>
    public Dictionary<string, (Reply Own, Reply? Other)> Replies { get; } = [];

    /// <param name="pass">The requests.</param>
    /// <param name="otherPass">The requests of another run of the same test; null for none.</param>
    public RequestList Read(IEnumerable<RecordedRequest> pass, IEnumerable<RecordedRequest>? otherPass = null)
    {
        var others = Essential(otherPass ?? []).GroupBy(ShapeOf)
            .ToDictionary(static same => same.Key, static same => new Queue<RecordedRequest>(same));
        var steps = new List<Step>();
        var skipped = new List<string>();
        TimeSpan? last = null;
        foreach (var request in Essential(pass).Take(GivenRequests.MaxSteps + 1))
        {
            var (_, exchange, time) = request;
            var other = others.GetValueOrDefault(ShapeOf(request)) is { Count: > 0 } same ? same.Dequeue() : null;
            if (exchange.IsCut || exchange.Body.AsSpan().ContainsAny('\uFFFD', '\0'))
            {
                skipped.Add($"`{Names.OfHttp(exchange.Method, exchange.Target)}` has a binary or very long body");
                continue;
            }

            var step = StepOf($"{prefix}{steps.Count + 1}", request, other?.Exchange);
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
            Place = request.Place,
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
            "content-type" or "accept" or "origin" or "referer" => header.Value,
            "if-match" => Generalize(header.Value, header.Value, other, "ETag"),
            _ => Generalize(header.Value, other, InHeader, static text => text),
        };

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
        if (!_variables.ContainsKey(value) && FindOffer(value, other, name) is { } offered) return offered;
        _constants.Add(value);
        var counterparts = Token.Matches(other ?? "");
        if (other == value || counterparts.Count != Token.Count(written) || Date.IsMatch(value)) return written;

        var index = 0;
        return Token.Replace(written, token => GeneralizeToken(token.Value, counterparts[index++].Value));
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
        var isLong = value.Length >= Distinctive && value.Any(char.IsAsciiDigit);
        var varies = other is not null && other != value;
        if (isLong && _constants.Contains(value)) return null;
        return _offers.GetValueOrDefault(value)?
            .Where(offer => isLong || other is null || offer.Other == other)
            .Where(offer => isLong || varies || IsNamedAlike(offer))
            .OrderBy(IsNamedAlike).ThenBy(offer => !isLong && offer.IsOfWrite && Nouns.IsId(offer.Name))
            .LastOrDefault()?.Expression;

        bool IsNamedAlike(Offer offer) => Nouns.IsId(offer.Name)
            ? Nouns.Of(name) == offer.Noun || Nouns.Plain(name) == Nouns.Plain(offer.Name)
            : name == offer.Name && FieldNames.IsEchoed(name);
    }

    private void Learn(Step step, SeenExchange exchange, Reply? other)
    {
        var reply = exchange.Reply;
        _cookies.UnionWith(ReplySecrets.CookiesOf(reply).Select(static cookie => cookie.Name));
        if (!reply.IsSuccess) return;
        var counterparts = (other is null ? [] : ValuesOf(step, other)).ToLookup(static one => one.Expression);
        var ownNoun = Nouns.OfRoute(step.Operation);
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
            var latest =
                new Offer(expression, name, noun, counterparts[expression].FirstOrDefault().Value, !step.IsRead);
            _offers[value].RemoveAll(offer => offer with { Expression = expression } == latest);
            if (_offers[value].Count == MaxOffersOfValue) _offers[value].RemoveAt(0);
            _offers[value].Add(latest);
        }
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
    private sealed record Offer(string Expression, string Name, string Noun, string? Other, bool IsOfWrite);
}
