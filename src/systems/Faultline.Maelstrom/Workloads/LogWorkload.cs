using System.Globalization;
using System.Text.Json.Nodes;
using Faultline.Checking.Properties;
using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;

namespace Faultline.Maelstrom.Workloads;

/// <summary>Programs keep logs with offsets, as Kafka does.</summary>
internal sealed class LogWorkload : MaelstromWorkload
{
    public override string Name => "kafka";

    public override IReadOnlyList<Promise> Guarantees(SystemOptions options) =>
        [CheckedPromise.Create("log-offsets", "no record is lost, and each has an offset of its own", Check)];

    /// <summary>A client subscribes only at the end: then it reads all logs until nothing more comes.</summary>
    public override Operation Last { get; } = new LogAssign([]) { IsSubscription = true };

    public override ClientTalk Talk(SystemOptions options) => new LogTalk(this, Names(options));

    protected override Func<Prng, Operation> Draw(SystemOptions options)
    {
        var (names, next) = (Names(options), 0);
        return random =>
            random.Below(64) == 0 ? new LogAssign([.. names.Where(_ => random.Below(2) == 0).DefaultIfEmpty("0")])
            : random.Below(2) == 0 ? new LogAccess([], Polls: true)
            : new LogAccess([new LogRecord(random.Pick(names), null, $"{next++}")], Polls: false);
    }

    /// <summary>Once all clients have read everything, somebody must have seen each record that was acknowledged long before.</summary>
    private static CheckResult Check(History history)
    {
        var result = LogChecker.Check(history);
        var settled = history.Entries.Select(static entry => entry.Invoked.Time).DefaultIfEmpty().Max() - (TimeToSettle / 2);
        var ends = history.Entries
            .Where(entry => entry.Operation is LogAssign { IsSubscription: true } && entry.Invoked.Time > settled).ToList();
        if (result.Verdict == Verdict.Broken || ends.Count == 0 || ends.Exists(static end => end.Outcome != OperationOutcome.Ok))
            return result;
        var polled = history.Entries.SelectMany(static entry => (entry.Result as LogRecords)?.Polled ?? []).ToHashSet();
        foreach (var send in history.Entries)
        {
            if (send.Result is LogRecords { Sent: [var record] } && send.Completed.Time < settled && !polled.Contains(record))
            {
                var words = $"{record.Value} was acknowledged at offset {record.Offset} of log {record.Log}, and no poll ever returned it";
                return new CheckResult(Verdict.Broken, words, send, ends[0]);
            }
        }

        return result;
    }

    private static string[] Names(SystemOptions options) =>
        [.. Enumerable.Range(0, KeysOf(options, usual: 4)).Select(static log => log.ToString(CultureInfo.InvariantCulture))];

    /// <summary>A client that remembers up to where it has polled each log, and commits that.</summary>
    private sealed class LogTalk(MaelstromWorkload workload, string[] names) : ClientTalk(workload)
    {
        private SortedDictionary<string, long> _next = new(names.ToDictionary(static log => log, static _ => 0L), StringComparer.Ordinal);
        private readonly HashSet<string> _committed = [];

        /// <summary>Where it has left each log. Polled from the start, a log is more than the libraries of nodes take in a line.</summary>
        private readonly Dictionary<string, long> _left = [];
        private List<LogRecord> _polled = [];

        public override JsonObject Begin(Operation operation)
        {
            _polled = [];
            switch (operation)
            {
                case LogAssign { IsSubscription: true }:
                    foreach (var log in names) _next.TryAdd(log, _left.GetValueOrDefault(log));
                    return Poll();
                case LogAssign assign:
                    return new JsonObject
                    {
                        ["type"] = "list_committed_offsets",
                        ["keys"] = new JsonArray([.. assign.Logs.Select(static log => JsonValue.Create(log))]),
                    };
                case LogAccess { Sends: [var record] }:
                    return new JsonObject { ["type"] = "send", ["key"] = record.Log, ["msg"] = JsonNode.Parse(record.Value) };
                default:
                    return Poll();
            }
        }

        public override (OperationResult? Result, JsonObject? Next) Take(Operation operation, JsonObject body)
        {
            switch (operation)
            {
                case LogAssign { IsSubscription: true }:
                    return TakeRecords(body) ? (null, Poll()) : (new LogRecords([], _polled), null);
                case LogAssign assign:
                    TakeOffsets(assign.Logs, Map(body, "offsets"));
                    return (Done.Instance, null);
                case LogAccess { Sends: [var record] }:
                    return (new LogRecords([record with { Offset = Number(body, "offset") }], []), null);
                case LogAccess when _polled.Count > 0:
                    _committed.UnionWith(Seen().Select(static log => log.Key));
                    return (new LogRecords([], _polled), null);
                default:
                    TakeRecords(body);
                    return _polled.Count == 0
                        ? (new LogRecords([], []), null)
                        : (null, new JsonObject { ["type"] = "commit_offsets", ["offsets"] = Offsets(Seen()) });
            }
        }

        private JsonObject Poll() => new() { ["type"] = "poll", ["offsets"] = Offsets(_next) };

        private IEnumerable<KeyValuePair<string, long>> Seen() =>
            _next.Where(static log => log.Value > 0).Select(static log => KeyValuePair.Create(log.Key, log.Value - 1));

        private void TakeOffsets(IReadOnlyList<string> logs, JsonObject committed)
        {
            if (logs.FirstOrDefault(log => _committed.Contains(log) && Json.Number(committed[log]) is null) is { } lost)
                throw new FormatException($"it has no offset for {lost}, although this client has committed one");
            var known = _next;
            foreach (var (log, place) in known) _left[log] = place;
            _next = new SortedDictionary<string, long>(StringComparer.Ordinal);
            foreach (var log in logs) _next[log] = known.TryGetValue(log, out var place) ? place : Json.Number(committed[log]) + 1 ?? 0;
        }

        /// <summary>Takes the answer to a poll.</summary>
        /// <returns>Whether the client has got further in any log.</returns>
        private bool TakeRecords(JsonObject body)
        {
            var before = _next.ToArray();
            var logs = Map(body, "msgs");
            foreach (var (log, _) in logs)
            {
                foreach (var item in List(logs, log))
                {
                    if (item is not JsonArray { Count: 2 } pair || Json.Number(pair[0]) is not { } offset)
                        throw new FormatException($"{Json.Text(item)} must be an offset and a message");
                    _polled.Add(new LogRecord(log, offset, Json.Plain(pair[1])));
                    _next[log] = Math.Max(_next.GetValueOrDefault(log), offset + 1);
                }
            }

            return !_next.SequenceEqual(before);
        }

        private static JsonObject Offsets(IEnumerable<KeyValuePair<string, long>> places) =>
            new(places.Select(static log => KeyValuePair.Create(log.Key, (JsonNode?)JsonValue.Create(log.Value))));
    }
}
