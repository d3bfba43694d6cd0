using System.Text.Encodings.Web;
using System.Text.RegularExpressions;

namespace Faultline.Workbench.Workloads;

/// <summary>Finds the parts in double braces, such as <c>{{login.response.body.$.token}}</c>.</summary>
/// <remarks>They are those of the <c>.http</c> files of Visual Studio and VS Code.</remarks>
internal static partial class Expressions
{
    public const string Response = ".response.";

    /// <summary>Begins an expression such as <c>$mail ann@example.com link 1</c>.</summary>
    public const string Mail = "$mail ";

    /// <summary>Creates the expression for a JSONPath or an XPath in the response to a step.</summary>
    public static string OfBody(string step, string path) => Of($"{step}{Response}body.{path}");

    public static string OfHeader(string step, string header) => Of($"{step}{Response}headers.{header}");

    public static string Of(string content) => "{{" + content + "}}";

    /// <summary>Gets the names of the steps and variables that a text refers to.</summary>
    public static IEnumerable<string> SourcesIn(string text) => Braces.Matches(text)
        .Select(static match => match.Groups[1].Value.Trim().Split(Response)[0]).Where(static name => name[0] != '$');

    /// <summary>Replaces each expression for whose content a function has a value.</summary>
    public static string Replace(string text, Func<string, string?> valueOf) =>
        Replace(text, (content, _) => valueOf(content));

    /// <summary>Does the same with a function that also gets the position.</summary>
    public static string Replace(string text, Func<string, int, string?> valueOf) =>
        Braces.Replace(text, match => valueOf(match.Groups[1].Value.Trim(), match.Index) ?? match.Value);

    /// <summary>Lets the expressions that refer to the response to one step refer to that of another.</summary>
    public static string Redirect(string text, string from, string to) => Replace(text, content =>
        content.StartsWith(from + Response, StringComparison.Ordinal) ? Of(to + content[from.Length..]) : null);

    /// <summary>Changes the text between the expressions.</summary>
    public static string MapLiterals(string text, Func<string, string> change) =>
        string.Concat(Split(text).Select(part => part.IsExpression ? Of(part.Text) : change(part.Text)));

    /// <summary>Gets the contents of the expressions, and the texts between them.</summary>
    public static IEnumerable<(string Text, bool IsExpression)> Split(string text) =>
        Braces.Split(text).Select(static (part, index) => (part, index % 2 == 1));

    /// <summary>Escapes a text for a URL or a form, but not its expressions.</summary>
    public static string ForUrl(string text) => MapLiterals(text, Uri.EscapeDataString);

    /// <summary>Escapes a text for a string of JSON.</summary>
    public static string ForJson(string text) => JavaScriptEncoder.UnsafeRelaxedJsonEscaping.Encode(text);

    [GeneratedRegex(@"\{\{( {0,3}[\w$][^{}\n]{0,400})\}\}")]
    private static partial Regex Braces { get; }
}
