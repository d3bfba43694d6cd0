namespace Faultline.Workbench.Conventions;

/// <summary>Guesses which requests deliver an event of another service. A guess chooses an experiment.</summary>
internal static class WebhookNames
{
    private static readonly string[] Receivers = ["webhook", "hook", "callback"];

    /// <summary>A route with one of these makes the application send an event, as often as it is asked to.</summary>
    private static readonly string[] Commands =
        ["test", "ping", "trigger", "send", "resend", "redeliver", "retry", "replay"];

    private static readonly string[] OfDeliveries = ["event", "delivery", "received", "inbox", .. Receivers];

    /// <summary>Gets the header or the field that identifies the event; null if the request delivers none.</summary>
    /// <param name="route">The route of a <c>POST</c>.</param>
    /// <param name="headers">The names of its headers.</param>
    /// <param name="fields">The names of the outermost fields of its body, without those that name an object.</param>
    public static string? EventIdIn(string route, IEnumerable<string> headers, IReadOnlyList<string> fields)
    {
        var words = Nouns.WordsOf(route);
        if (!words.Intersect(Receivers).Any() || words.Intersect(Commands).Any()) return null;
        if (headers.Concat(fields).FirstOrDefault(IsEventId) is { } name) return name;

        // Alone, `id` may be that of the payment, whose next event has it too.
        var hasType = fields.Any(static field => Nouns.Plain(field) is "type" or "event" or "eventtype");
        return hasType && fields.Contains("id") ? "id" : null;
    }

    /// <summary>Gets whether a read or a field may rightly show each delivery, as <c>/webhook-events</c> may.</summary>
    public static bool ShowsDeliveries(string name) => Nouns.WordsOf(name).Intersect(OfDeliveries).Any();

    /// <summary><c>event_id</c> and <c>X-Shop-Delivery</c> are. <c>delivery</c> may be an address.</summary>
    private static bool IsEventId(string name) =>
        Nouns.WordsOf(name) is [.., "event" or "delivery", "id"] or ["webhook", "id"] or ["x", .., "delivery"];
}
