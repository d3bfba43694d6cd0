using Faultline.Programs.Http;
using Faultline.Programs.Protocols;

namespace Faultline.Programs.Probing;

/// <summary>What two responses to one request have in common, although their data and their ids differ.</summary>
/// <param name="Status">The status.</param>
/// <param name="RedirectedTo">The path of the last redirect, without its ids; null if there was none.</param>
/// <param name="MediaType">The type of the body, such as <c>text/html</c>; null if the response names none.</param>
/// <param name="Body">How the body has ended.</param>
internal sealed record ResponseKind(
    int Status, string? RedirectedTo = null, string? MediaType = null, BodyEnd Body = BodyEnd.Complete)
{
    private const int TooManyRequests = 429;

    public bool IsSuccess => Status < 400;

    /// <summary>Gets whether the server limits the rate of requests. That is no outage.</summary>
    public bool IsThrottled => Status == TooManyRequests;

    private int Class => Status == HttpMessage.NotModified ? 2 : Status / 100;

    /// <summary>Describes a response.</summary>
    /// <param name="response">The response.</param>
    /// <param name="isClosed">Whether no more of it can come.</param>
    /// <param name="redirectedTo">The path that an earlier response has redirected to; null for none.</param>
    /// <returns>Its kind; null if its head has not come.</returns>
    public static ResponseKind? Of(HttpMessage response, bool isClosed, string? redirectedTo = null)
    {
        if (response is not { HasHead: true, Status: { } status }) return null;
        var target = status / 100 == 3 ? response["Location"] ?? redirectedTo : redirectedTo;
        var type = response["Content-Type"]?.Split(';')[0].Trim().ToLowerInvariant();
        return new ResponseKind(status, target is null ? null : Names.OfPath(target), type, EndOf(response, isClosed));
    }

    /// <summary>Gets whether it is like one of some usual responses. If their redirects vary, any will do.</summary>
    public bool IsAmong(IReadOnlyList<ResponseKind> usual)
    {
        var hasManyTargets = usual.Select(static kind => kind.RedirectedTo).OfType<string>().Distinct().Count() > 1;
        return usual.Any(other => Class == other.Class
            && (Body == BodyEnd.Complete || Body == other.Body)
            && !HasOtherTypeThan(other)
            && (RedirectedTo == other.RedirectedTo || (hasManyTargets && RedirectedTo is not null)));
    }

    /// <summary>Gets words such as <c>a redirect to /error</c>, which tell it from another response.</summary>
    public string Describe(ResponseKind? other = null)
    {
        var status = FormattableString.Invariant($"{Status}");
        if (!IsSuccess) return status;
        if (Body == BodyEnd.Cut) return $"{status} and an incomplete body";
        if (Body == BodyEnd.Open) return $"{status} and a body that does not end";
        if (RedirectedTo is not null && RedirectedTo != other?.RedirectedTo)
            return $"a redirect to {Printable.Line(RedirectedTo)}";
        return other is not null && HasOtherTypeThan(other) ? $"{status} and {Printable.Line(MediaType!)}" : status;
    }

    private static BodyEnd EndOf(HttpMessage response, bool isClosed)
    {
        if (!isClosed) return response.IsComplete ? BodyEnd.Complete : BodyEnd.Open;
        return response.OwesBytes ? BodyEnd.Cut : BodyEnd.Complete;
    }

    private bool HasOtherTypeThan(ResponseKind other) =>
        MediaType is not null && other.MediaType is not null && MediaType != other.MediaType;
}

internal enum BodyEnd
{
    Complete,

    /// <summary>The connection has ended before the announced end of the body.</summary>
    Cut,

    /// <summary>More may come, as in a stream of events.</summary>
    Open,
}

/// <summary>From some time on, a probe has got responses of another kind.</summary>
internal sealed record ResponseChange(TimeSpan Time, ResponseKind Kind);
