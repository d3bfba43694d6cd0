using System.Globalization;
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Masking;

namespace Faultline.Workbench.Conventions;

/// <summary>An HTML response. Nothing in it is loaded or executed.</summary>
internal sealed partial class Page
{
    private const int MaxLength = 1 << 20, MaxDepth = 200;

    private const string Errors = "#errorExplanation, .errorlist, .errornote, .alert-danger, .alert-error, "
        + ".flash-error, .flash.error, .message.error, .messages .error, .notice-error, #login_error, p.error, "
        + "div.error, .field-validation-error, .validation-summary-errors, .is-invalid ~ .invalid-feedback";

    private const string Hidden = "[hidden], .hidden, .d-none, .hide-if-js, noscript, [style*='display:none'], "
        + "[style*='display: none']";

    public Page(string html)
    {
        Document = Parse(html.Length > MaxLength ? html[..MaxLength] : html);

        // Selectors are recursive.
        List<IElement> level = [Document.DocumentElement];
        for (var depth = 0; depth < MaxDepth; depth++) level = [.. level.SelectMany(static parent => parent.Children)];
        if (level.Count > 0) Document = new HtmlParser().ParseDocument("");
    }

    public IDocument Document { get; }

    /// <summary>Gets the first error message that it shows; null for none.</summary>
    public string? Error => Document.QuerySelectorAll(Errors).Where(static element => element.Closest(Hidden) is null)
        .Select(static element => OneLine(element.TextContent)).FirstOrDefault(static text => text.Length > 0);

    /// <summary>Gets the texts that a reader sees, each as one line.</summary>
    public IEnumerable<string> Texts => Document.Descendants<IText>()
        .Where(static text => text.ParentElement?.LocalName is not ("script" or "style"))
        .Select(static text => OneLine(text.Data)).Where(static text => text.Length > 0);

    /// <summary>Gets whether a write has worked. A form often reports its failure on the next page.</summary>
    public static bool Acknowledges(Reply reply) => reply.IsSuccess && ErrorIn(reply) is null;

    /// <summary>Gets the status of a reply, or the one for which an error in its JSON stands.</summary>
    public static int StatusOf(Reply reply) =>
        reply is { IsSuccess: true, IsHtml: false } && ApiErrors.In(reply.Body) is { } error
            ? ApiErrors.StatusOf(error)
            : reply.Status;

    /// <summary>Gets words such as <c>409</c>, or <c>200 with an error</c>.</summary>
    public static string OutcomeOf(Reply reply) =>
        StatusOf(reply) == reply.Status ? reply.Outcome : $"{reply.Outcome} with an error";

    /// <summary>Describes a reply that is no success in one line.</summary>
    public static string Describe(Reply reply)
    {
        const int longest = 160;
        var text = OneLine(ErrorIn(reply) ?? (reply.IsHtml ? new Page(reply.Body).Document.Title ?? "" : reply.Body));
        return $"{reply.Outcome}: {Excerpt(text, longest)}".TrimEnd(':', ' ');
    }

    /// <summary>Gets the beginning of a text to show. It masks first, since half a secret would not be found.</summary>
    public static string Excerpt(string text, int longest)
    {
        text = Mask.Text(text);
        return Printable.Line(text.Length <= longest ? text : string.Concat(text.EnumerateRunes().Take(longest)) + "…");
    }

    public static string OneLine(string text) => Spaces.Replace(text, " ").Trim();

    /// <summary>Gets the XPath of an element by its position among those with its tag.</summary>
    public string PathOf(IElement element) =>
        $"(//{element.LocalName})[{Document.GetElementsByTagName(element.LocalName).ToList().IndexOf(element) + 1}]";

    /// <summary>Follows an XPath such as <c>(//form)[2]//input[@name='csrf']/@value</c>; null for nothing.</summary>
    public string? Find(string path)
    {
        var parts = XPath.Match(path).Groups;
        var scope = int.TryParse(parts["position"].ValueSpan, CultureInfo.InvariantCulture, out var position)
            ? Document.GetElementsByTagName(parts["outer"].Value).ElementAtOrDefault(position - 1)
            : Document.DocumentElement;
        if (!parts[0].Success || scope is null) return null;
        if (!parts["tag"].Success) return scope.GetAttribute(parts["wanted"].Value);
        return scope.GetElementsByTagName(parts["tag"].Value)
            .Where(element => !parts["key"].Success || element.GetAttribute(parts["key"].Value) == parts["text"].Value)
            .Select(element => element.GetAttribute(parts["wanted"].Value)).OfType<string>().FirstOrDefault();
    }

    /// <summary>The parser's time grows with the square of the depth, so it gives up early on a deep page.</summary>
    private static IDocument Parse(string html)
    {
        const int elementsBetweenLooks = 100;
        IElement? previous = null;
        var count = 0;
        try
        {
            return new HtmlParser(new HtmlParserOptions { OnCreated = (element, _) => Look(element) })
                .ParseDocument(html);
        }
        catch (InsufficientExecutionStackException)
        {
            return new HtmlParser().ParseDocument("");
        }

        // A new element has no parent yet.
        void Look(IElement element)
        {
            if (++count % elementsBetweenLooks == 0 && previous!.GetAncestors().Skip(2 * MaxDepth).Any())
                throw new InsufficientExecutionStackException();
            previous = element;
        }
    }

    private static string? ErrorIn(Reply reply) => reply.IsHtml ? new Page(reply.Body).Error : ApiErrors.In(reply.Body);

    [GeneratedRegex(@"\s+")]
    private static partial Regex Spaces { get; }

    [GeneratedRegex("""
        ^(\(//(?<outer>[\w-]+)\)\[(?<position>[0-9]+)\])?
        (//(?<tag>[\w*]+)(\[@(?<key>[\w-]+)=['"](?<text>[^'"]*)['"]\])?)? /@(?<wanted>[\w-]+)$
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex XPath { get; }
}
