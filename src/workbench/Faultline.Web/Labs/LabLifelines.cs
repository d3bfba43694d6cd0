using System.Text.Json.Nodes;
using Faultline.Maelstrom.Labs;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Labs;

namespace Faultline.Web.Labs;

/// <summary>The rows of the diagram of a failing run: requests, responses, messages and outages.</summary>
internal sealed class LabLifelines(Diagnosis diagnosis)
{
    private const int MaxRows = 90, LongestLabel = 84;

    private static readonly TimeSpan OneStep = TimeSpan.FromMilliseconds(1);

    private readonly BrokenRule _broken = diagnosis.Broken;

    /// <summary>Gets them for <c>lab-lifelines.js</c>. Of many, it keeps those near the story's events.</summary>
    public JsonObject ToJson()
    {
        List<Row> all = [.. Requests(), .. Messages(), .. Responses(), .. Outages()];
        var told = LabStory.Tell(_broken).Select(static step => step.Time).ToList();
        var kept = all.OrderBy(row => told.Min(time => (time - row.Time).Duration())).ThenByDescending(row => row.Time)
            .Take(MaxRows).ToHashSet();
        return new JsonObject
        {
            ["rows"] = new JsonArray([.. all.Where(kept.Contains).OrderBy(static row => row.Time).Select(ToJson)]),
            ["omitted"] = all.Count - kept.Count,
        };
    }

    private IEnumerable<Row> Requests() =>
        from entry in _broken.History.Sent
        where entry.Invoked.Time <= _broken.Time
        select new Row("request", entry.Invoked.Time, _broken.History.NodeOf(entry), LabWords.Request(entry.Operation));

    private IEnumerable<Row> Responses()
    {
        var history = _broken.History;
        foreach (var entry in history.Sent.Where(entry => entry.HasEnded && entry.Completed.Time <= _broken.Time))
        {
            var (node, time) = (history.NodeOf(entry), entry.Completed.Time);
            var text = $"{LabWords.Request(entry.Operation)} → {LabWords.Response(entry)}";
            yield return new Row("response", time, node, text)
            {
                IsWrong = entry.Invoked == _broken.Rule.Result.Witness?.Invoked,
                IsEarly = diagnosis.Incident.EarlyMessages.Any(
                    early => early.Peer.IsClient && early.Node == node && early.Time == time),
            };
        }
    }

    /// <summary>A broadcast is one row with several arrows.</summary>
    private List<Row> Messages()
    {
        var early = diagnosis.Incident.EarlyMessages.Select(static step => step.Number).ToHashSet();
        var rows = new List<Row>();
        foreach (var message in LabMessage.AllOf(_broken).Where(static message => !message.To.IsClient))
        {
            var row = rows.FindLast(row => row.Node == message.From);
            if (row is null || !IsPartOf(row, message))
            {
                var label = LabWords.Message(message.Envelope, LongestLabel);
                var isEarly = early.Contains(message.Number);
                row = new Row("message", message.Sent, message.From, label) { IsEarly = isEarly };
                rows.Add(row);
            }

            row.Messages.Add(message);
        }

        return rows;
    }

    private static bool IsPartOf(Row row, LabMessage message) =>
        message.Sent - row.Time < OneStep && row.Messages[0].Envelope.Content == message.Envelope.Content;

    private IEnumerable<Row> Outages()
    {
        foreach (var (fault, report) in _broken.Injected)
        {
            foreach (var node in (fault as OutageFault)?.Nodes ?? [])
            {
                yield return new Row("down", report.Start, node, fault is PowerLossFault ? "loses power" : "crashes");
                if (report.End <= _broken.Time) yield return new Row("up", report.End, node, "starts again");
            }
        }
    }

    private static JsonObject ToJson(Row row) => new()
    {
        ["kind"] = row.Kind,
        ["time"] = row.Time.TotalSeconds,
        ["node"] = row.Node.ToString(),
        ["text"] = row.Text.Length > LongestLabel + 1 ? row.Text[..LongestLabel] + "…" : row.Text,
        ["type"] = row.Messages.FirstOrDefault()?.Envelope.TypeName(),
        ["isWrong"] = row.IsWrong,
        ["isEarly"] = row.IsEarly,
        ["ways"] = new JsonArray([.. row.Messages.Select(ToJson)]),
    };

    private static JsonObject ToJson(LabMessage message) => new()
    {
        ["to"] = message.To.ToString(),
        ["isLost"] = message.IsLost,
        ["arrivals"] = new JsonArray([.. message.Arrivals.Select(static time => (JsonNode)time.TotalSeconds)]),
    };

    private sealed record Row(string Kind, TimeSpan Time, NodeId Node, string Text)
    {
        public bool IsWrong { get; init; }

        public bool IsEarly { get; init; }

        public List<LabMessage> Messages { get; } = [];
    }
}
