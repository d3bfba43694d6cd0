using System.Text.RegularExpressions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.Workloads.Sources.Files;

/// <summary>The variables of an <c>.http</c> file. It fills in those that are the same in each pass.</summary>
/// <param name="folder">What lies around a user's file; null for a text that Faultline has written.</param>
/// <param name="earlier">The requests of the file so far, by their names.</param>
internal sealed partial class FileVariables(RequestFolder? folder, IReadOnlyDictionary<string, Step> earlier)
{
    /// <summary>Variables that refer to each other must not fill the memory.</summary>
    private const int MaxExpanded = 32 << 20, MaxNesting = 8;

    private readonly Dictionary<string, string?> _constants = [];
    private readonly OrderedDictionary<string, string> _changing = [];
    private long _expanded;

    /// <summary>Gets those that have a new value in each pass.</summary>
    public IEnumerable<(string Name, string Value)> Changing => _changing.Select(static pair => (pair.Key, pair.Value));

    /// <summary>Gives a variable its text; null if a script sets it to something that only a run could tell.</summary>
    public void Define(string name, string? value) => _constants[name] = value;

    public string Expand(string text) => Expand(text, depth: 0);

    /// <summary>Gets the first variable of an expanded step that will get no value; null for none.</summary>
    public string? FindUnknown(Step step)
    {
        var expressions = step.Texts.SelectMany(Expressions.Split).Where(static part => part.IsExpression);
        var unknown = expressions.Select(static part => part.Text.Trim()).FirstOrDefault(text => !HasValue(text));
        if (unknown is null) return null;
        if (FromShell.Match(unknown) is { Success: true } shell) return shell.Groups[1].Value;
        var source = unknown.Split(Expressions.Response)[0];
        return earlier.ContainsKey(source) ? unknown : source;
    }

    private static bool HasKnownDraws(string value) => Expressions.Split(value)
        .Where(static part => part.IsExpression).Select(static part => part.Text.Trim())
        .All(static expression => !expression.StartsWith('$') || DynamicValues.IsKnown(expression));

    private bool HasValue(string expression)
    {
        if (expression.StartsWith('$')) return DynamicValues.IsKnown(expression);
        if (expression.Split(Expressions.Response, 2) is not [var step, var place])
            return _changing.TryGetValue(expression, out var value) && HasKnownDraws(value);
        return earlier.ContainsKey(step) && place.Split('.', 2) switch
        {
            ["body"] or ["body", "*" or ['/' or '(', ..]] or ["headers" or "location", _] => true,
            [TextPlace.Word, var written] => TextPlace.Parse(written) is not null,
            ["body", var path] => JsonText.IsPath(path),
            _ => false,
        };
    }

    private string Expand(string text, int depth)
    {
        if (folder is not null) text = Escaped.Replace(text, match => Escape(match.Groups[1].Value, depth));
        return Expressions.Replace(text, name => ValueOf(name, depth));
    }

    /// <summary>VS Code escapes <c>{{%name}}</c> for a URL.</summary>
    private string Escape(string name, int depth) => Expressions.ForUrl(ValueOf(name, depth) ?? Expressions.Of(name));

    private string? ValueOf(string name, int depth)
    {
        if (_changing.ContainsKey(name) || depth > MaxNesting || _expanded > MaxExpanded) return null;
        var written = _constants.TryGetValue(name, out var own) ? own : InRequest(name) ?? folder?.ValueOf(name);
        if (written is null) return null;
        _expanded += written.Length + name.Length;
        var value = Expand(written, depth + 1);
        if (!Dynamic.IsMatch(value) || value.Contains(Expressions.Response, StringComparison.Ordinal)) return value;
        _changing[name] = value;
        return null;
    }

    /// <summary>Gets a part of an earlier request, as in <c>order.request.body.$.title</c>.</summary>
    private string? InRequest(string expression)
    {
        if (expression.Split(".request.", 2) is not [var name, var place] || !earlier.TryGetValue(name, out var step))
            return null;
        var value = place.Split('.', 2) switch
        {
            ["headers", var header] => step[header],
            ["body"] or ["body", "*"] => step.Body,
            ["body", var path] when JsonText.IsPath(path) => JsonText.Find(step.Body, path)?.Text(),
            _ => null,
        };

        // A random value would be drawn again.
        return value is null || Dynamic.IsMatch(value) ? null : value;
    }

    [GeneratedRegex(@"\{\{%([\w$][^{}\s]{0,400})\}\}")]
    private static partial Regex Escaped { get; }

    [GeneratedRegex(@"\{\{ *\$(?!processEnv|dotenv|env\.|cookie|mail)")]
    private static partial Regex Dynamic { get; }

    [GeneratedRegex(@"^\$(?:processEnv +|dotenv +|env\.)(\S+)")]
    private static partial Regex FromShell { get; }
}
