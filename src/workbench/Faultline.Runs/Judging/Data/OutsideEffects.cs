using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads;

namespace Faultline.Workbench.Judging.Data;

/// <summary>Finds the requests that may have changed a stub or a mock, whatever their paths are.</summary>
internal static class OutsideEffects
{
    /// <summary>
    /// Gets a record for each call that has arrived and may change something. A safe retry counts once.
    /// </summary>
    /// <param name="calls">The calls, in order.</param>
    /// <param name="viewOf">Gets the view of a service.</param>
    public static IEnumerable<DataRecord> In(IEnumerable<MadeCall> calls, Func<NodeId, DataView> viewOf)
    {
        var seen = new HashSet<(NodeId Callee, string Method, string Target, string Key)>();
        foreach (var call in calls)
        {
            var view = viewOf(call.Point.Callee);
            if (call.IsDeliveredMail) yield return new DataRecord(view with { IsMail = true }, call.Name, []);
            if (call.Http is not { Reply.IsSuccess: true } exchange || IsSafe(exchange.Method)) continue;

            if (KeyOf(exchange) is { } key)
            {
                if (IsFirst(key)) yield return new DataRecord(view, call.Name, []);
                continue;
            }

            // The receiver may recognize a repetition by a field too, but only its name says so.
            var (field, value) = FieldsOf(exchange).FirstOrDefault(static field => OutsideNames.IsKey(field.Name));
            var isRepeated = field is not null && !IsFirst(value);
            yield return new DataRecord(isRepeated ? view with { RepeatedKey = field } : view, call.Name, []);

            bool IsFirst(string key) => seen.Add((call.Point.Callee, exchange.Method, exchange.Target, key));
        }
    }

    /// <summary>Gets whether a change is a file or the like that is left behind, which no user sees.</summary>
    public static bool IsLeftOver(DataChange change) => change.View.Kind == ViewKind.Outside
        && change.Path.Split(' ')[0] == (change.Surplus > 0 ? "PUT" : "DELETE");

    /// <summary>RFC 9110, section 9.2.1.</summary>
    private static bool IsSafe(string method) => method is "GET" or "HEAD" or "OPTIONS" or "TRACE" or "QUERY";

    /// <summary>Gets what HTTP itself offers to recognize a repetition; null for nothing.</summary>
    private static string? KeyOf(SeenExchange exchange)
    {
        if (exchange.Method is "PUT" or "DELETE") return "";
        return Reply.FieldsOf(exchange.Head).FirstOrDefault(KeyedRequest.IsKey).Value;
    }

    private static IEnumerable<(string Name, string Value)> FieldsOf(SeenExchange exchange)
    {
        var members = JsonText.Parse(exchange.Body)?.Members().Select(static one => (one.Name, one.Value.Text()));
        return Reply.FieldsOf(exchange.Head).Concat(members ?? FormBody.ValuesIn(exchange.Body));
    }
}
