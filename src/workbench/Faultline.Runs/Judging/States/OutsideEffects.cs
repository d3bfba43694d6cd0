using System.Text.RegularExpressions;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Requests;

namespace Faultline.Workbench.Judging.States;

/// <summary>Finds the requests that have had an effect at a stub or a mock, such as a charge.</summary>
internal static partial class OutsideEffects
{
    /// <summary>Gets whether a call takes an earlier one back.</summary>
    public static bool IsCompensation(string call) => Compensation.IsMatch(call);

    /// <summary>Gets whether a call moves money, so that to deliver it at least once is not good enough.</summary>
    public static bool IsPayment(string call) => Payment.IsMatch(call);

    /// <summary>Gets the calls that have arrived and change something. A safe retry counts once.</summary>
    public static IEnumerable<MadeCall> In(IEnumerable<MadeCall> calls)
    {
        var keys = new HashSet<(NodeId, string, string, string)>();
        foreach (var call in calls)
        {
            if (call.IsDeliveredMail) yield return call;
            if (call.Http is not { Reply.IsSuccess: true } exchange || !HasEffect(call.Name, exchange)) continue;

            var key = KeyOf(exchange);
            if (key is null || keys.Add((call.Point.Callee, exchange.Method, exchange.Target, key))) yield return call;
        }
    }

    /// <summary>Many services take a POST only to compute something. What a PUT leaves behind harms nobody.</summary>
    private static bool HasEffect(string name, SeenExchange exchange) => exchange.Method switch
    {
        "DELETE" => true,
        "POST" when !Query.IsMatch(name) =>
            exchange.Reply.Status is 201 or 202 || IsPayment(name) || IsCompensation(name) || Deed.IsMatch(name),
        _ => false,
    };

    /// <summary>Gets what lets the receiver recognize a repetition; null if nothing does.</summary>
    private static string? KeyOf(SeenExchange exchange)
    {
        if (exchange.Method != "POST") return "";
        var fields = JsonText.Parse(exchange.Body)?.Members().Select(static one => (one.Name, Value: one.Value.Text()));
        return Reply.FieldsOf(exchange.Head).Concat(fields ?? FormBody.ValuesIn(exchange.Body))
            .FirstOrDefault(static one => Key.IsMatch(one.Name)).Value;
    }

    [GeneratedRegex("(?i)refund|cancel|void|revers|release|compensat|rollback|^DELETE")]
    private static partial Regex Compensation { get; }

    [GeneratedRegex("(?i)charge|pay|captur|transfer|debit|refund|invoice")]
    private static partial Regex Payment { get; }

    [GeneratedRegex("(?i)send|mail|message|sms|notif|hook|event|ship|order|reserv|book")]
    private static partial Regex Deed { get; }

    [GeneratedRegex(
        @"(?i)search|query|token|quote|price|check\b|valid|verify|graphql|\blogs?\b|metric|trace|_bulk|_doc")]
    private static partial Regex Query { get; }

    [GeneratedRegex(
        "(?i)idempoten|dedup|^(id|key|reference|request_?id)$|(event|message|delivery|webhook|paypal-request)[-_]?id$")]
    private static partial Regex Key { get; }
}
