using Faultline.Workbench.Binding;
using Faultline.Workbench.Experiments.Planning;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Workloads;
using Faultline.Workbench.Workloads.Sending;
using Faultline.Workbench.Workloads.Sources.Files;

namespace Faultline.Workbench.Reproducers;

/// <summary>Writes the race of a data experiment as commands of curl.</summary>
/// <remarks>curl cannot hold a call, so the script sends both requests at once, and tries several times.</remarks>
internal sealed class CurlScript
{
    private const string Functions = """
        type curl jq >/dev/null || undecided "this script needs curl and jq"
        jar=jar
        send() { $how -gksm 60 -b "$dir/$jar" -c "$dir/$jar" -o "$dir/$1" -D "$dir/$1.head" -w "$code" "${@:2}"; }
        json() { jq -r "$2" "$dir/$1"; }
        html() { xmllint --html --xpath "string($2)" "$dir/$1" 2>/dev/null; }
        header() { grep -i "^$2:" "$dir/$1.head" | tail -n 1 | cut -d ' ' -f 2- | tr -d '\r'; }
        segment() { header "$1" Location | sed -E 's,^([a-z]+://[^/]*)?/,,; s,[?].*,,' | cut -d / -f "$2"; }
        cookie() { awk -v name="$1" '$6 == name { print $7 }' "$dir/jar"; }
        uri() { jq -Rr @uri; }
        """;

    private static readonly string Trials = $$"""
        enqueue() { queued+=(--next "$@"); }
        at_once() { how=enqueue; first; second; curl -Z --parallel-immediate --no-progress-meter "${queued[@]:1}"; }
        in_order() { first; second; }
        in_reverse() { second; first; }
        try() { rm -f "$dir"/*; start >&2 && prepare >/dev/null && { "$1" | sort; sleep 1; look; } | xargs -d '\n'; }

        trial() {
            tries=$1 base=$2 command=("${@:3}")
            dir=$HOME/responses code='%{http_code}\n' how=curl queued=()
            mkdir "$dir" || exit 2
            trap stop EXIT
            usual=$(try in_order) && reverse=$(try in_reverse) || undecided "the project does not start"
            [[ $usual == [23]* && $(try in_order) == "$usual" ]] || undecided "the control fails or varies: $usual"
            echo "one after the other: $usual, or $reverse"
            for _ in $(seq "$tries"); do
                result=$(try at_once) || undecided "the project does not start"
                echo "at once: $result"
                [[ $result != ???" 500"* || "$usual $reverse" == *500* ]] || exit {{ScriptVerdict.WithSymptom}}
                [[ $result != [23]??" "[23]* || $result == "$usual" || $result == "$reverse" ]] && continue
                exit {{ScriptVerdict.WithSymptom}}
            done
            exit {{ScriptVerdict.WithoutSymptom}}
        }

        isolate_client trial "${TRIES:-10}" "$base" "${command[@]}"
        case $? in
            {{ScriptVerdict.WithSymptom}}) echo "SEEN: a result that no serial order gives"; exit 1 ;;
            {{ScriptVerdict.WithoutSymptom}}) echo "NOT SEEN: a result that no serial order gives" ;;
            2) exit 2 ;;
            *) undecided "the run did not finish" ;;
        esac
        """;

    private readonly RequestList _requests;
    private readonly RequestClient _values;
    private readonly string _origin;

    private CurlScript(RequestList requests, RequestClient values, Step step)
    {
        _requests = requests;
        _values = values;
        _origin = Routes.OriginOf(step.Url);
        values.BeginPass(requests);
    }

    public static MaintainerScript Of(CompletedRun run, BoundCluster cluster, string summary)
    {
        var settings = run.Setup.Settings;
        if (settings.Experiment is not { Kind: "race", Script: { Moves.Count: > 1 } script })
            return new(Text: null)
            {
                Obstacle = "no command can inject the fault of this experiment; `faultline confirm` can",
            };

        var requests = HttpFile.Parse(script.Requests);
        var step = requests[script.Step];
        if (requests.Before(step).Exists(static earlier => earlier.User is "" && earlier.NeedsMail))
            return new(Text: null) { Obstacle = "its login needs a mail, which `faultline confirm` can read" };

        if (script.Moves[^1].IsOfOtherUser)
            return new(Text: null) { Obstacle = "it needs a second account, which `faultline confirm` can use" };

        var writer = new CurlScript(requests, new RequestClient(cluster, settings, "requests"), step);
        var story = run.Report.Judgement?.Findings is [var finding, ..] ? finding.Story : null;
        string[] lines =
        [
            "#!/bin/bash", .. ShellText.Comment(summary), ScriptIsolation.LimitsOfClient, ScriptVerdict.Legend,
            ScriptIsolation.Functions, "needs_isolation isolate_client",
            writer.StartOf(cluster, settings), Functions, "", .. writer.RequestsOf(step, script.Moves, story), "",
            Trials, "",
        ];
        return new(string.Join('\n', lines)) { NeedsEngine = true };
    }

    private static string Quote(string text) => $"'{text.Replace("'", @"'\''", StringComparison.Ordinal)}'";

    private string StartOf(BoundCluster cluster, RunSettings settings)
    {
        if (cluster.Spec.Section is null || !_origin.Contains("//localhost:", StringComparison.Ordinal))
        {
            return """
                [ $# -ge 2 ] || undecided "give a URL, and a command that starts a new and disposable copy there"
                base=$1 command=("${@:2}")
                start() { "${command[@]}"; }
                stop() { :; }
                """;
        }

        var compose = new EngineCommands(cluster, settings).Compose;
        return $$"""
            # Run it in the directory of the project. It starts a copy for each try, and removes that copy.
            {{ComposeScript.LimitsOfEngine}}
            {{ComposeScript.Isolation(compose)}}
            base={{Quote(_origin)}} command=()
            stop() { {{compose}} down --volumes --timeout 0; }
            responds() { curl -kso /dev/null --retry 8 --retry-all-errors "$base"; }
            start() { stop && {{compose}} up --detach --wait && responds; }
            """;
    }

    private IEnumerable<string> RequestsOf(Step step, IReadOnlyList<Move> moves, FindingStory? story)
    {
        var sources = _requests.Steps.SelectMany(static other => other.Sources).ToHashSet();
        var earlier = _requests.Before(step)
            .Where(other => (!other.IsRead || sources.Contains(other.Name)) && IsOwn(other));
        var sent = moves.Select(move => move.StepIn(_requests)).ToList();
        var read = _requests.Steps.FirstOrDefault(other => other.Name == story?.Read && IsOwn(other));
        var field = story?.Field is [_, ..] name ? $".. | objects | .[\"{Expressions.ForJson(name)}\"] | values" : ".";
        var filter = Quote(
            $"[{field} | if type == \"array\" or type == \"object\" then length else . end] | sort | tojson");
        return
        [
            "prepare() {", .. earlier.Concat(sent.SkipLast(2)).Select(other => $"    {CommandOf(other)}"),
            "    sleep 1", "}",
            $"first() {{ {CommandOf(sent[^2])}; }}", $"second() {{ {CommandOf(sent[^1])}; }}",
            read is null ? "look() { :; }" : $"look() {{ {CommandOf(read)}; json {FileOf(read.Name)} {filter}; }}",
        ];

        bool IsOwn(Step other) =>
            Routes.OriginOf(other.Url) == _origin && (other.User is "" || sources.Contains(other.Name));
    }

    private string CommandOf(Step step)
    {
        var type = step["Content-Type"] ?? "";
        var body = type.StartsWith("multipart/", StringComparison.Ordinal)
            ? $"{step.Body}\n".ReplaceLineEndings("\r\n")
            : step.Body;
        var send = step.User is "" ? "send" : "jar=other send";
        var words = new List<string> { send, FileOf(step.Name), step.Method == "GET" ? "-L" : $"-X {step.Method}" };
        words.Add("\"$base\"" + WordOf(step.Url[Routes.OriginOf(step.Url).Length..]));
        words.AddRange(step.Headers.Select(OptionOf));
        if (body is not "") words.Add($"--data-raw {WordOf(body, isForm: type == FormBody.UrlEncodedType)}");
        return string.Join(' ', words);
    }

    private string OptionOf((string Name, string Value) header)
    {
        if (EncodedHeader.OfWritten(header.Value) is var (scheme, text))
            return $"-H {Quote($"{header.Name}: {scheme} ")}\"$(printf %s {WordOf(text)} | base64 -w 0)\"";
        return header.Value.Split(' ', 2) is ["Basic", var login] && login.Contains(':', StringComparison.Ordinal)
            ? $"-u {WordOf(login)}"
            : $"-H {WordOf($"{header.Name}: {header.Value}")}";
    }

    /// <summary>Names of steps come from the user's file, so files are named by their positions.</summary>
    private string FileOf(string step) =>
        $"response{_requests.Steps.TakeWhile(other => other.Name != step).Count() + 1}";

    private string WordOf(string text, bool isForm = false) => string.Concat(Expressions.Split(text)
        .Where(static part => part.Text is not "").Select(part =>
        part.IsExpression && ReaderOf(part.Text) is { } reader
            ? $"\"$({reader}{(isForm ? " | uri" : "")})\""
            : Quote(part.IsExpression ? _values.Fill(Expressions.Of(part.Text)) : part.Text)));

    /// <summary>Gets the command that prints the value of an expression; null if that value is known already.</summary>
    private string? ReaderOf(string expression)
    {
        if (expression.Split(' ') is ["$cookie", var cookie]) return $"cookie {Quote(cookie)}";
        if (expression.Split(Expressions.Response, 2) is not [var step, var place]) return null;
        return place.Split('.', 2) switch
        {
            ["headers", var header] => $"header {FileOf(step)} {Quote(header)}",
            ["location", var index] => $"segment {FileOf(step)} {Quote(index)}",
            ["body", ['/' or '(', ..] path] => $"html {FileOf(step)} {Quote(path)}",
            ["body", not "*" and var path] =>
                $"json {FileOf(step)} {Quote('.' + path.TrimStart('$', '.').Replace('\'', '"'))}",
            _ => $"cat \"$dir/{FileOf(step)}\"",
        };
    }
}
