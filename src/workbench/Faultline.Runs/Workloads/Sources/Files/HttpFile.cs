using System.Text.RegularExpressions;

namespace Faultline.Workbench.Workloads.Sources.Files;

/// <summary>Reads the <c>.http</c> files of Visual Studio, VS Code and JetBrains' editors.</summary>
internal sealed partial class HttpFile
{
    private static readonly TimeSpan MaxDelay = TimeSpan.FromMinutes(10);

    private readonly OrderedDictionary<string, Step> _steps = [];
    private readonly List<string> _skipped = [];
    private readonly RequestFolder? _folder;
    private readonly FileVariables _variables;
    private bool _isComplete;

    private HttpFile(RequestFolder? folder)
    {
        _folder = folder;
        _variables = new FileVariables(folder, _steps);
    }

    /// <param name="text">The file.</param>
    /// <param name="folder">What lies around a user's file; null for a text that Faultline has written.</param>
    /// <exception cref="BadInputException">An environment file in that folder is invalid.</exception>
    public static RequestList Parse(string text, RequestFolder? folder = null)
    {
        var file = new HttpFile(folder);
        var lines = LineEnd.Split(text.TrimStart('\uFEFF'));

        // A variable can be used above its definition.
        for (var index = lines.Length - 1; index >= 0; index--) file.TryDefine(lines[index]);
        foreach (var secret in lines.Select(static line => Secret.Match(line)).Where(static one => one.Success))
            folder?.Sources.TryAdd(secret.Groups["name"].Value, secret.Groups["source"].Value.Trim());

        for (var (start, end) = (0, 1); start < lines.Length; start = end++)
        {
            while (end < lines.Length && !lines[end].StartsWith("###", StringComparison.Ordinal)) end++;
            file.ReadBlock(new Queue<string>(lines[start..end]), lastLine: end);
        }

        return new RequestList([.. file._steps.Values])
        {
            Variables = [.. file._variables.Changing],
            IsComplete = file._isComplete,
            Skipped = file._skipped,
        };
    }

    private static bool IsComment(string line) => line.AsSpan().TrimStart() is ['#', ..] or ['/', '/', ..];

    private static List<(string, string)> ReadHeaders(Queue<string> lines)
    {
        var headers = new List<(string, string)>();
        while (lines.TryPeek(out var line) && (IsComment(line) || Header.IsMatch(line)))
        {
            var parts = lines.Dequeue().Split(':', 2, StringSplitOptions.TrimEntries);
            if (!IsComment(line)) headers.Add((parts[0], parts[1]));
        }

        return headers;
    }

    private void ReadBlock(Queue<string> lines, int lastLine)
    {
        var step = ReadPreamble(lines);
        if (!lines.TryDequeue(out var first)) return;
        var place = $"line {lastLine - lines.Count}";
        if (first.TrimStart().StartsWith("curl ", StringComparison.Ordinal))
        {
            var command = string.Join('\n', lines.Where(static line => !IsComment(line)).Prepend(first));
            if (CurlCommand.Read(command, step) is { } sent) Add(sent with { Place = place });
            else _skipped.Add($"{place} gives curl an option that is not understood: write it as a plain request");
            return;
        }

        while (lines.TryPeek(out var more) && UrlPart.IsMatch(more)) first = first.TrimEnd() + lines.Dequeue().Trim();
        var start = RequestLine.Match(Version.Replace(first.Trim(), ""));
        if (!start.Success)
        {
            _skipped.Add($"{place} is no HTTP request");
            return;
        }

        step = step with
        {
            Method = start.Groups["method"].Success ? start.Groups["method"].Value.ToUpperInvariant() : "GET",
            Url = start.Groups["url"].Value,
            Headers = ReadHeaders(lines),
            Place = place,
        };
        if (ReadBody(lines, step) is not { } body) _skipped.Add($"{place} sends a file that cannot be read as text");
        else Add(step with { Body = body });
        ReadScripts(lines, step);
    }

    private Step ReadPreamble(Queue<string> lines)
    {
        var step = new Step($"request{_steps.Count + 1}", "GET", "");
        var script = new List<string>();
        var isInScript = false;
        while (lines.TryPeek(out var line))
        {
            if (isInScript || line.StartsWith("< {%", StringComparison.Ordinal))
            {
                script.Add(line);
                isInScript = !line.Contains("%}", StringComparison.Ordinal);
            }
            else if (IsComment(line)) step = Annotate(step, line);
            else if (!TryDefine(line) && !string.IsNullOrWhiteSpace(line)) break;
            lines.Dequeue();
        }

        ReadScripts(script, step);
        return _steps.ContainsKey(step.Name) ? step with { Name = $"{step.Name}_{_steps.Count + 1}" } : step;
    }

    private Step Annotate(Step step, string comment)
    {
        if (Title.Match(comment) is { Success: true } title) return step with { Operation = title.Groups[1].Value };
        var words = comment.Split([' ', '\t', '=', '#', '/'], StringSplitOptions.RemoveEmptyEntries);
        _isComplete |= words is ["@complete"];
        return words switch
        {
            ["@name", var name, ..] => step with { Name = name },
            ["@alone"] => step with { IsAlone = true },
            ["@read"] => step with { IsQuery = true },
            ["@login"] => step with { IsLogin = true },
            ["@setup"] => step with { IsSetup = true },
            ["@generated"] => step with { IsGenerated = true },
            ["@user", var user] => step with { User = user },
            ["@variant", var variant] => step with { Variant = StepVariants.Parse(variant) },
            ["@no-redirect"] => step with { FollowsRedirects = false },
            ["@delay", var time] when Duration.TryParse(time, out var delay) =>
                step with { Delay = TimeSpan.FromTicks(Math.Clamp(delay.Ticks, 0, MaxDelay.Ticks)) },
            _ => step,
        };
    }

    private bool TryDefine(string line)
    {
        var definition = Definition.Match(line);
        if (definition.Success) _variables.Define(definition.Groups[1].Value, definition.Groups[2].Value.Trim());
        return definition.Success;
    }

    private string? ReadBody(Queue<string> lines, Step step)
    {
        var body = new List<string?>();
        while (lines.TryPeek(out var line) && !AfterBody.IsMatch(line))
        {
            var include = Include.Match(lines.Dequeue());
            if (include.Success) body.Add(_folder?.Read(include.Groups[1].Value.Trim()));
            else if (!IsComment(line) && !TryDefine(line)) body.Add(line);
        }

        if (body.Contains(null)) return null;
        var isForm = step["Content-Type"]?.Contains("urlencoded", StringComparison.Ordinal) == true;
        return isForm ? string.Concat(body.Select(static line => line!.Trim())) : string.Join('\n', body).Trim();
    }

    private void ReadScripts(IEnumerable<string> lines, Step step)
    {
        var text = string.Join('\n', lines);
        var inline = text.Split("{%").Skip(1).Select(static rest => rest.Split("%}")[0]);
        var files = ScriptFile.Matches(text).Select(file => _folder?.Read(file.Groups[1].Value) ?? "");
        foreach (var script in inline.Concat(files))
            foreach (var (name, value) in new HandlerScript(step.Name).VariablesIn(script))
                _variables.Define(name, value);
    }

    private void Add(Step written)
    {
        var step = GraphQlBody.Convert(written.Map(_variables.Expand));
        if (_folder is not null && _variables.FindUnknown(step) is { } unknown)
        {
            var remedy = _folder.Sources.TryGetValue(unknown, out var source)
                ? $": set it in your shell to the {Printable.Line(source)}"
                : "";
            _skipped.Add($"{step.Place} needs `{Printable.Line(unknown)}`, which has no value{remedy}");
            return;
        }

        var url = step.Url.StartsWith('/') ? (step["Host"] ?? "localhost") + step.Url : step.Url;
        var hasScheme = url.StartsWith('{') || url.Split('?')[0].Contains("://", StringComparison.Ordinal);
        _steps[step.Name] = step with { Url = hasScheme ? url : $"http://{url}" };
    }

    [GeneratedRegex(@"\r\n?|\n")]
    private static partial Regex LineEnd { get; }

    [GeneratedRegex(@"^\s*@([\w.-]+)\s*=(.*)")]
    private static partial Regex Definition { get; }

    [GeneratedRegex(@"^# @secret (?<name>[\w.-]+): (?<source>.+)")]
    private static partial Regex Secret { get; }

    [GeneratedRegex(@"^### ([A-Z]+ /[!-~]*)\s*$")]
    private static partial Regex Title { get; }

    [GeneratedRegex("""
        ^( (?<method>(?i:GET|HEAD|OPTIONS|POST|PUT|PATCH|DELETE|GRAPHQL))\s+
         | (?!WEBSOCKET|GRPC)(?<method>[A-Z]{3,16})\s+(?=https?://|\{\{|/)
         | (?=(?i:https?)://|\{\{) ) (?<url>\S.*)
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex RequestLine { get; }

    [GeneratedRegex(@"\s+HTTP/[\d.]+", RegexOptions.NonBacktracking)]
    private static partial Regex Version { get; }

    [GeneratedRegex(@"^\s*[?&]|^\s+/[^/]")]
    private static partial Regex UrlPart { get; }

    [GeneratedRegex(@"^\s*[A-Za-z0-9_.-]+\s*:")]
    private static partial Regex Header { get; }

    [GeneratedRegex(@"^<@? (.+)")]
    private static partial Regex Include { get; }

    [GeneratedRegex(@"^\s*(> ?\{%|> .*\.js|>>!? |<> |\?\? )")]
    private static partial Regex AfterBody { get; }

    [GeneratedRegex(@"(?m)^> (\S+\.js) *$")]
    private static partial Regex ScriptFile { get; }
}
