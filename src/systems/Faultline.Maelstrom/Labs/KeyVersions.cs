using Faultline.Model.Operations;

namespace Faultline.Maelstrom.Labs;

/// <summary>Works out which changes of one key each node must know, and which of them replace which.</summary>
/// <remarks>A change is a write or a delete. It replaces all changes that its node knew when it came.</remarks>
/// <param name="history">The run.</param>
/// <param name="operations">The operations on the key, in the order of their requests.</param>
internal sealed class KeyVersions(LabHistory history, IReadOnlyList<HistoryEntry> operations)
{
    /// <summary>The changes that the node of an operation provably knows afterwards.</summary>
    private readonly Dictionary<HistoryEntry, HashSet<HistoryEntry>> _knownAfter = [];

    private IEnumerable<HistoryEntry> Changes => operations.Where(static entry => entry.Operation is not KvGet);

    /// <summary>Finds the reads that return what their node should no longer have, or never had.</summary>
    public IEnumerable<Violation> FindOutdated()
    {
        foreach (var entry in operations.Where(static entry => entry.Outcome == OperationOutcome.Ok))
        {
            var known = KnownBefore(entry);
            _knownAfter[entry] = known;
            if (entry.Operation is not KvGet) known.Add(entry);
            else if (Learn(entry, known) is { } violation) yield return violation;
        }
    }

    private HashSet<HistoryEntry> KnownBefore(HistoryEntry request) =>
    [
        .. history.EarlierAtSameNode(request).Concat(history.SettledBefore(request))
            .Where(_knownAfter.ContainsKey).SelectMany(KnownAfter),
    ];

    private HashSet<HistoryEntry> KnownAfter(HistoryEntry entry) => _knownAfter.GetValueOrDefault(entry) ?? [entry];

    /// <summary>Adds what a read reveals to the changes that its node knows, unless no change explains it.</summary>
    private Violation? Learn(HistoryEntry read, HashSet<HistoryEntry> known)
    {
        var value = (read.Result as KvResult)?.Value;
        var writes = Changes.Where(change => change.Operation is KvPut && known.Contains(change)).ToList();
        if (value is null && writes.Count == 0) return null;

        HistoryEntry? Replacement(HistoryEntry old) => Changes.LastOrDefault(
            change => change != old && known.Contains(change) && KnownAfter(change).Contains(old));

        var sources = Changes
            .Where(change => change.Invoked < read.Completed && (change.Operation as KvPut)?.Value == value).ToList();
        var current = sources.FindAll(source => Replacement(source) is null);
        if (current.Count > 0)
        {
            // Several deletes can explain a missing value. Only what they have in common is certain.
            known.UnionWith(Changes.Where(change => current.TrueForAll(source => KnownAfter(source).Contains(change))));
            return null;
        }

        var returned = $"{history.NodeOf(read)} responded to \"{LabWords.Request(read.Operation)}\" with "
            + LabWords.Response(read);
        var newer = value is null ? writes[^1] : sources.Select(Replacement).FirstOrDefault();
        return newer is null
            ? new Violation($"{returned}, which nobody has written to that key", read)
            : new Violation(
                $"{returned}, although it must know the later \"{LabWords.Request(newer.Operation)}\"",
                read, [newer, .. sources.TakeLast(1)]);
    }
}
