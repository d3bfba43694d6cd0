using System.Text.Json;
using System.Text.RegularExpressions;

namespace Faultline.Workbench.Conventions;

/// <summary>Recognizes the errors that GraphQL, JSON-RPC, tRPC and others send with the status of a success.</summary>
internal static partial class ApiErrors
{
    private const int MaxNesting = 3;

    /// <summary>Gets the part of a body that has an error; null if it has none.</summary>
    public static string? In(string body)
    {
        if (!Sign.IsMatch(body) || JsonText.Parse(body) is not { } json) return null;
        if (json.ValueKind == JsonValueKind.Array)
            return json.Items().Where(IsFailedCall).Select(static call => call.GetRawText()).FirstOrDefault();
        if (json.Member("errors")?.Items().Any() == true) return json.Member("errors")!.Value.GetRawText();
        if (SaysNo(json) || IsFailedCall(json)) return body;
        return ResultsIn(json).Where(IsFailedResult).Select(static result => result.GetRawText()).FirstOrDefault();
    }

    /// <summary>Gets the status of HTTP for which an error stands.</summary>
    public static int StatusOf(string error)
    {
        if (Denial.IsMatch(error)) return 401;
        if (Absence.IsMatch(error)) return 404;
        return Failure.IsMatch(error) ? 500 : 400;
    }

    /// <summary>Gets whether a type of GraphQL is an error, as <c>OutOfStockError</c> is.</summary>
    public static bool IsErrorType(string name) => ErrorType.IsMatch(name);

    /// <summary>Gets whether the only result of a GraphQL request is <c>null</c> or <c>false</c>.</summary>
    public static bool HasNoResult(string body) => JsonText.Parse(body) is { } json
        && ResultsIn(json).Any(static result => result.ValueKind is JsonValueKind.Null or JsonValueKind.False);

    private static bool SaysNo(JsonElement json) =>
        (json.Member("success") ?? json.Member("ok"))?.ValueKind == JsonValueKind.False;

    /// <summary>JSON-RPC and tRPC send an error in the place of the result.</summary>
    private static bool IsFailedCall(JsonElement call) =>
        call.Member("error") is { ValueKind: JsonValueKind.Object } error && error.Members().Any()
        && call.Members().All(static member => member.Name is "error" or "jsonrpc" or "id"
            || member is { Name: "result", Value.ValueKind: JsonValueKind.Null });

    /// <summary>Gets the value of the one field of a GraphQL request, also inside its namespaces.</summary>
    private static IEnumerable<JsonElement> ResultsIn(JsonElement json)
    {
        var isGraphQl = json.Members().All(static member => member.Name is "data" or "errors" or "extensions");
        var value = isGraphQl ? json.Member("data") : null;
        for (var level = 0; level < MaxNesting && value?.Members().ToList() is [var only]; level++)
        {
            value = only.Value;
            yield return only.Value;
        }
    }

    private static bool IsFailedResult(JsonElement result) => SaysNo(result)
        || IsErrorType(result.Member("__typename")?.Text() ?? "")
        || result.Member("errorCode")?.ValueKind == JsonValueKind.String
        || result.Members().Any(static member => ErrorList.IsMatch(member.Name) && member.Value.Items().Any());

    /// <summary>What each such body has. That saves the parsing of most responses.</summary>
    [GeneratedRegex("[Ee]rror|Exception|Problem|Failure|\"success\"|\"ok\"")]
    private static partial Regex Sign { get; }

    [GeneratedRegex("(Error|ErrorResult|Exception|Problem|Failure)$")]
    private static partial Regex ErrorType { get; }

    [GeneratedRegex("^(errors|[a-z]+Errors)$")]
    private static partial Regex ErrorList { get; }

    [GeneratedRegex("(?i)unauthenticated|unauthori[sz]ed|forbidden|(access|permission).?denied"
        + "|not (authori[sz]ed|authenticated|logged in)|must be logged in|(authentication|login) (is )?required")]
    private static partial Regex Denial { get; }

    [GeneratedRegex("(?i)not.?found|does not exist")]
    private static partial Regex Absence { get; }

    [GeneratedRegex("(?i)internal.?(server.?)?error|-32603")]
    private static partial Regex Failure { get; }
}
