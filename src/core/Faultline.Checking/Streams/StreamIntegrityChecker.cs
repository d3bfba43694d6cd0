using System.Globalization;
using Faultline.Checking.Decisions;
using Faultline.Checking.Verdicts;
using Faultline.Model.Operations;

namespace Faultline.Checking.Streams;

/// <summary>Checks reliable streams: transfers arrive intact and once, and clients receive correct results.</summary>
/// <remarks>
/// 1. Received bytes are the sent ones: none is lost, changed, duplicated or reordered. 2. No transfer is received twice. 3. An
/// acknowledged transfer was received before, and the acknowledgement matches what was sent. 4. A failed transfer was not received. A
/// transfer with an unknown outcome may have been received.
/// </remarks>
/// <param name="most">The maximum number of received transfers to remember. Default: 1,048,576.</param>
public sealed class StreamIntegrityChecker(int most = 1 << 20) : INodeEventChecker
{
    private readonly List<(NodeId Node, TimeSpan Time, long Id, ulong Digest)> _received = [];
    private long _forgotten;

    /// <inheritdoc />
    public void Observe(NodeId node, TimeSpan time, in NodeEvent nodeEvent)
    {
        if (nodeEvent.Kind != NodeEventKind.Received) return;
        if (_received.Count < most) _received.Add((node, time, nodeEvent.Index, nodeEvent.Digest));
        else _forgotten++;
    }

    /// <inheritdoc />
    public CheckResult Conclude(History history)
    {
        ArgumentNullException.ThrowIfNull(history);
        if (_forgotten > 0)
        {
            return new CheckResult(Verdict.Undecided,
                $"{Figures.Count(_forgotten, "transfer")} exceeded the maximum of {Figures.Count(most)} to remember "
                + "and could not be checked");
        }

        var finding = new Finding();
        var transfers = history.Entries.Where(static entry => entry.Operation is Transfer).Select(static entry => new Sent(entry)).ToList();
        var sentBy = transfers.ToDictionary(static sent => sent.Transfer.Id);
        foreach (var (node, time, id, digest) in _received)
        {
            var what = $"{node} received transfer {id} at {Words.Seconds(time)}";
            if (!sentBy.TryGetValue(id, out var sent)) finding.Add(null, $"{what}, which was never sent");
            else if (sent.ReceivedAt is { } before)
                finding.Add(null, $"{what}, but had already received it at {Words.Seconds(before)}", sent.Entry);
            else sent.ReceivedAt = time;
            if (sent is not null && digest != sent.Digest)
                finding.Add(null, $"{what} with digest {Hex(digest)}, but {sent.Transfer} has {Hex(sent.Digest)}", sent.Entry);
        }

        foreach (var sent in transfers)
            if (Validate(sent) is { } complaint)
                finding.Add(null, $"{sent.Entry}, but {complaint}", sent.Entry);
        var received = transfers.Count(static sent => sent.ReceivedAt is not null);
        return finding.Conclude(
            null, $"{Figures.Count(received)} of {Figures.Count(transfers.Count, "transfer")} received, each once, intact and in order");
    }

    /// <summary>Finds an error in the result that the client received; null if there is none.</summary>
    private static string? Validate(Sent sent)
    {
        var entry = sent.Entry;
        if (entry.Outcome == OperationOutcome.Fail && sent.ReceivedAt is { } time) return $"it was received at {Words.Seconds(time)}";
        if (entry.Outcome != OperationOutcome.Ok) return null;
        if (sent.ReceivedAt is not { } at) return "it was never received";
        if (at > entry.Completed.Time) return $"it was received only at {Words.Seconds(at)}";
        return entry.Result is Transferred told && told.Bytes == sent.Transfer.Bytes && told.Digest == Hex(sent.Digest)
            ? null
            : $"it has digest {Hex(sent.Digest)}";
    }

    private static string Hex(ulong digest) => digest.ToString("x16", CultureInfo.InvariantCulture);

    /// <summary>A transfer and the time at which it was first received.</summary>
    private sealed class Sent(HistoryEntry entry)
    {
        private ulong? _digest;

        public HistoryEntry Entry => entry;

        public Transfer Transfer => (Transfer)entry.Operation;

        /// <summary>The digest of the bytes to send.</summary>
        public ulong Digest => _digest ??= TransferContent.DigestOf(Transfer.Id, Transfer.Bytes);

        public TimeSpan? ReceivedAt { get; set; }
    }
}
