using Faultline.Programs.Http;

namespace Faultline.Programs.Sessions;

/// <summary>What a request has got, after its redirects. It never changes, so snapshots share it.</summary>
/// <param name="Status">The status of the last response; 0 if none has come.</param>
/// <param name="Body">Its body, or why there is no response.</param>
internal sealed record Reply(int Status, string Body)
{
    /// <summary>Gets the header fields of all responses, as lines of <c>Name: value</c>.</summary>
    public string Head { get; init; } = "";

    /// <summary>Gets the URL of the last request.</summary>
    public string Url { get; init; } = "";

    public bool IsRedirected { get; init; }

    /// <summary>Gets whether the body does not end, or is too long to keep.</summary>
    public bool IsCut { get; init; }

    public TimeSpan Duration { get; init; }

    public bool IsSuccess => Status is >= 200 and < 400;

    /// <summary>Gets whether the server has understood the request, and has said no.</summary>
    public bool IsRefusal => Status is >= 400 and < 500;

    public bool IsFailure => !IsSuccess && !IsRefusal;

    public bool IsHtml => this["Content-Type"]?.Contains("html", StringComparison.OrdinalIgnoreCase) == true;

    /// <summary>Gets the status, or the words <c>no response</c>.</summary>
    public string Outcome => Status == 0 ? "no response" : FormattableString.Invariant($"{Status}");

    public IEnumerable<(string Name, string Value)> Fields => FieldsOf(Head);

    /// <summary>Gets the last value of a header field; null for none.</summary>
    public string? this[string name] =>
        Fields.LastOrDefault(header => header.Name.Equals(name, StringComparison.OrdinalIgnoreCase)).Value;

    public static string HeadOf(HttpMessage message) =>
        string.Concat(message.Fields.Select(static header => $"{header.Name}: {header.Value}\n"));

    public static IEnumerable<(string Name, string Value)> FieldsOf(string head) => head
        .Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(static line => line.Split(": ", 2))
        .Select(static parts => (parts[0], parts[^1]));
}
