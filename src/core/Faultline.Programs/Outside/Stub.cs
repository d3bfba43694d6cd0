using Faultline.Programs.BuiltIn;

namespace Faultline.Programs.Outside;

/// <summary>Stands in for a host outside the project: an HTTP API, or a mail server.</summary>
/// <param name="Host">Its name, which may begin with <c>*.</c>.</param>
/// <param name="Ports">Its TCP ports.</param>
internal sealed record Stub(string Host, IReadOnlyList<int> Ports) : BuiltInProgram
{
    /// <summary>Gets its responses. The first that matches counts.</summary>
    public IReadOnlyList<StubRoute> Routes { get; init; } = [];

    public bool IsMailSink { get; init; }

    /// <summary>Gets whether a name with a wildcard, such as <c>*.example.com</c>, covers another name.</summary>
    public static bool Covers(string pattern, string name) =>
        pattern.StartsWith('*') && name.EndsWith(pattern[1..], StringComparison.OrdinalIgnoreCase);

    public override void Start(BuiltInProcess process) => new StubServer(process).Start();
}

/// <summary>A request or a mail that a stub has received.</summary>
/// <param name="Stub">The node of the stub.</param>
/// <param name="Host">The host name that it was sent to.</param>
/// <param name="Method">Its method, or <see cref="Mail"/>.</param>
/// <param name="Target">Its path and query, or the recipients of a mail.</param>
/// <param name="Body">The first 64 KiB of its body, or of a mail with its headers.</param>
internal sealed record StubRequest(NodeId Stub, string Host, string Method, string Target, string Body)
{
    public const string Mail = "MAIL";

    /// <summary>Gets the status of the response; 250 for a mail.</summary>
    public int Status { get; init; }

    /// <summary>Gets whether it had the <c>Idempotency-Key</c> of an earlier request, and so had no effect.</summary>
    public bool IsRepeat { get; init; }
}
