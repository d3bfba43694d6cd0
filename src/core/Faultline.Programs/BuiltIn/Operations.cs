using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Faultline.Programs.Http;

namespace Faultline.Programs.BuiltIn;

/// <summary>Performs reads and changes, and prints each as two lines of a history.</summary>
/// <param name="process">The program.</param>
/// <param name="isSet">Whether a read returns many numbers.</param>
/// <param name="timeout">The longest wait for an answer.</param>
internal sealed partial class Operations(BuiltInProcess process, bool isSet, TimeSpan timeout)
{
    /// <summary>The field that marks a read outside the workload. A final read has the place of its target.</summary>
    public const string Mark = "builtInRead";

    /// <summary>The mark of a read that only shows that reading works.</summary>
    public const string Trial = "trial";

    private const int NotFound = 404;

    private readonly HttpSender _http = new(process, timeout);
    private readonly CommandRunner _commands = new(process, timeout);

    private KnownElements Known => process.Host.Machine.Elements;

    /// <summary>Reads the object.</summary>
    /// <param name="request">The request.</param>
    /// <param name="fields">More fields of its lines.</param>
    /// <param name="done">Takes whether it has returned a value.</param>
    /// <param name="mayBeOther">Whether the server may not have the object, so that status 404 tells nothing.</param>
    public void Read(Request request, JsonObject fields, Action<bool> done, bool mayBeOther = false)
    {
        Print("invoke", "read", null, fields);
        var reader = new ObjectReader(request, isSet, Known, (one, take) => Ask(one, !mayBeOther, take));
        reader.Read($"{fields[Mark]}" == Trial, (numbers, error) =>
        {
            var value = isSet ? $"[{string.Join(',', numbers)}]" : numbers.FirstOrDefault("0");
            Print(error is null ? "ok" : "fail", "read", error is null ? JsonNode.Parse(value) : null, fields, error);
            done(numbers.Count > 0);
        });
    }

    /// <summary>Changes the object.</summary>
    /// <param name="request">The request.</param>
    /// <param name="function">The name of the operation in a history.</param>
    /// <param name="value">Its number.</param>
    /// <param name="fields">More fields of its lines.</param>
    /// <param name="done">Takes whether it has succeeded.</param>
    public void Change(Request request, string function, long value, JsonObject fields, Action<bool> done)
    {
        Print("invoke", function, value, fields);
        Ask(request.With(value), isMissingEmpty: false, reply =>
        {
            var error = reply.Error ?? (request.Answer?.Matches(reply.Text) == false
                ? $"the response does not match: {Reply.LastLine(reply.Text)}"
                : null);
            if (error is null && isSet) Known.Added.Add(value);
            Print(error is null ? "ok" : reply.IsUnsent ? "fail" : "info", function, value, fields, error);
            done(error is null);
        });
    }

    private void Ask(Request request, bool isMissingEmpty, Action<Reply> done)
    {
        if (request.IsCommand)
        {
            _commands.Run(request.Words, Judge);
            return;
        }

        var (method, url, body) = (request.Words[0], request.Words[1], request.Words[2]);
        var target = HttpRequest.UrlOf(url) ?? throw new ProgramException($"{process.Host.Name} cannot ask \"{url}\": "
            + "write a URL such as http://n1:8080/items");
        var message = new HttpRequest(method, target) { Headers = request.Headers, Body = body };
        _http.Send(message.WithDefault("Content-Type", TypeOf(body)), Judge);

        void Judge(Reply reply) => done(
            reply.Status == NotFound && isMissingEmpty ? new Reply("")
            : reply.Status >= 300
                ? Reply.Failure($"HTTP {reply.Status}: {Reply.LastLine(reply.Text)}") with { Status = reply.Status }
            : AnswerRule.IsError(reply.Text) ? Reply.Failure(Reply.LastLine(reply.Text))
            : reply);
    }

    private static string? TypeOf(string body)
    {
        if (Json.IsMatch(body)) return "application/json";
        return Form.IsMatch(body) ? "application/x-www-form-urlencoded" : null;
    }

    private void Print(string type, string function, JsonNode? value, JsonObject fields, string? error = null)
    {
        var line = new JsonObject { ["type"] = type, ["f"] = function, ["value"] = value };
        foreach (var (name, field) in fields) line[name] = field?.DeepClone();
        if (error is not null) line["error"] = error;
        process.Print(line.ToJsonString());
    }

    [GeneratedRegex("""\A(\[|\{\s*")""")]
    private static partial Regex Json { get; }

    [GeneratedRegex(@"\A[\w.%\[\]-]+=")]
    private static partial Regex Form { get; }
}
