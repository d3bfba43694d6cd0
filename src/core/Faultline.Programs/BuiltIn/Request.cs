namespace Faultline.Programs.BuiltIn;

/// <summary>What the built-in client sends: a command, or else a request of HTTP.</summary>
/// <param name="Words">The program and its arguments, or the method, the URL and the body.</param>
/// <param name="IsCommand">Whether it is a command.</param>
internal sealed record Request(IReadOnlyList<string> Words, bool IsCommand)
{
    /// <summary>The placeholder for the number of an operation.</summary>
    public const string Value = "{value}";

    public IReadOnlyList<(string Name, string Value)> Headers { get; init; } = [];

    /// <summary>Gets where the values are in its answer, or what a success looks like; null for the default.</summary>
    public AnswerRule? Answer { get; init; }

    /// <summary>Gets whether it is a read that removes what it returns, as from a queue.</summary>
    public bool Takes { get; init; }

    /// <summary>Gets whether it sends the number of an operation.</summary>
    public bool HasValue => Text.Contains(Value, StringComparison.Ordinal);

    /// <summary>Gets all that is sent, to compare two requests.</summary>
    public string Text => string.Join('\0', Words.Concat(Headers.Select(static one => $"{one.Name}: {one.Value}")));

    /// <summary>Gets the request for an operation with a number.</summary>
    public Request With(long number)
    {
        var value = FormattableString.Invariant($"{number}");
        string Fill(string text) => text.Replace(Value, value, StringComparison.Ordinal);
        return this with
        {
            Words = [.. Words.Select(Fill)],
            Headers = [.. Headers.Select(header => (header.Name, Fill(header.Value)))],
        };
    }
}

/// <summary>What has become of a request.</summary>
/// <param name="Text">The output of a command, or the body of a response.</param>
/// <param name="Error">Why it has not succeeded; null if it has.</param>
internal readonly record struct Reply(string Text, string? Error = null)
{
    private const int MaxShown = 200;

    /// <summary>Gets the status of a response; 0 for none.</summary>
    public int Status { get; init; }

    /// <summary>Gets the whole response; null for none.</summary>
    public Http.HttpMessage? Response { get; init; }

    /// <summary>Gets whether it has reached no server, and so certainly had no effect.</summary>
    public bool IsUnsent { get; init; }

    public static Reply Failure(string error, bool isUnsent = false) => new("", error) { IsUnsent = isUnsent };

    /// <summary>Gets the beginning of a text, for an error.</summary>
    public static string Cut(string text) => string.Concat(text.EnumerateRunes().Take(MaxShown));

    /// <summary>Gets the last line of a text, for an error.</summary>
    public static string LastLine(string text) => Cut(text.Trim().Split('\n')[^1]);
}
