using System.Diagnostics;
using Faultline.Model.Operations;
using Faultline.Runtime.Hosting;
using Faultline.Runtime.Storage;
using Microsoft.Extensions.Logging;

namespace Faultline.Runtime.Nodes;

/// <summary>Tracks a node's status: the leader, the progress of the log, the work of the disk. Logs what an operator must know.</summary>
internal sealed class NodeWatch(NodeId self, ILogger log, Action<NodeEvent>? emitted) : LoopWatch, IDisposable
{
    private const int MaxAsked = 100_000;

    /// <summary>
    /// The duration from which a step is logged as slow: the shortest election timeout, after which a leader may be deposed.
    /// </summary>
    private static readonly TimeSpan Slow = TimeSpan.FromMilliseconds(300);

    /// <summary>The interval at which a recurring slowness is logged again.</summary>
    private static readonly TimeSpan TellAgainAfter = TimeSpan.FromMinutes(1);

    private readonly Dictionary<NodeId, long> _asked = [];
    private string? _writeRefusal;
    private bool _leads;
    private long _commitIndex;
    private long _diskWritten;
    private long _syncCount;
    private volatile bool _isReading;
    private long _bytesRead;
    private bool _hasRecovered;
    private long? _toldOfSync;
    private long? _toldOfTurn;

    public NodeMetrics Metrics { get; } = new(self);

    /// <summary>Gets what the node waits for before it can take part; null for nothing.</summary>
    public Func<string?> Awaits { get; set; } = static () => null;

    /// <summary>Why writes are refused; null if they are accepted. A change is logged.</summary>
    public string? WriteRefusal
    {
        get => Volatile.Read(ref _writeRefusal);
        set
        {
            if (value == _writeRefusal) return;
            if (value is not null) log.RefusesWrites(value);
            else log.AcceptsWrites();
            Volatile.Write(ref _writeRefusal, value);
        }
    }

    /// <summary>The members as the node knows them; null where it does not say it.</summary>
    public MemberList? Members { get; private set; }

    /// <summary>Whether the node was removed from its cluster.</summary>
    public bool IsRemoved { get; private set; }

    /// <summary>Called with the members after each change, and once after a start.</summary>
    public Action<MemberList>? MembersChanged { get; set; }

    /// <summary>Whether the node is processing its recovered files, which is one long step if there is much data.</summary>
    public bool IsReading => _isReading;

    public bool Leads => Volatile.Read(ref _leads);

    /// <summary>Up to which index the node knows everything to be decided.</summary>
    public long CommitIndex => Volatile.Read(ref _commitIndex);

    public long DiskWritten => Volatile.Read(ref _diskWritten);

    public long Syncs => Volatile.Read(ref _syncCount);

    public override void OnEmitted(NodeId node, in NodeEvent nodeEvent)
    {
        switch (nodeEvent.Kind)
        {
            case NodeEventKind.Decided:
                Reach(nodeEvent.Index);
                break;
            case NodeEventKind.BecameLeader:
                Volatile.Write(ref _leads, true);
                Metrics.Elected();
                log.Leads(nodeEvent.Text);
                break;
            case NodeEventKind.SteppedDown:
                Volatile.Write(ref _leads, false);
                log.LeadsNoMore(nodeEvent.Text);
                break;
            case NodeEventKind.SnapshotTaken:
                Metrics.TookSnapshot();
                break;
            case NodeEventKind.SnapshotInstalled:
                Metrics.InstalledSnapshot();
                Reach(nodeEvent.Index);
                break;
            case NodeEventKind.Recovered:
                Reach(nodeEvent.Index);
                _hasRecovered = true;
                break;
            case NodeEventKind.Damaged:
                log.MemoryIsLost(Awaits() is { } awaited ? $"{nodeEvent.Text}; it waits for {awaited}" : nodeEvent.Text);
                break;
            case NodeEventKind.Rejoined:
                log.MemoryIsBack(nodeEvent.Index);
                Reach(nodeEvent.Index);
                break;
        }

        emitted?.Invoke(nodeEvent);
    }

    public override void OnMembers(NodeId node, MemberList members)
    {
        if (Members is { } known && members.Version <= known.Version) return;
        Members = members;
        if (members.Version == 0) return;
        log.MembersAre(string.Join(", ", members.Members.Where(static member => member.Role != MemberRole.Removed)));
        IsRemoved = members.RoleOf(node) == MemberRole.Removed;
        if (IsRemoved) log.IsRemoved();
        MembersChanged?.Invoke(members);
    }

    public override void OnStorage(NodeId node, in StorageCompletion completion)
    {
        if (completion.Request == StorageRequest.Read) (_isReading, _bytesRead) = (true, _bytesRead + completion.Content.Length);
        if (completion.Status is StorageStatus.Full or StorageStatus.Failed) Metrics.DiskFailed(completion.Status == StorageStatus.Full);
    }

    public override void OnAsked(NodeId client)
    {
        // Those who left before their answer came are forgotten, all at once.
        if (_asked.Count >= MaxAsked) _asked.Clear();
        _asked[client] = Stopwatch.GetTimestamp();
    }

    public override void OnAnswered(NodeId client)
    {
        if (_asked.Remove(client, out var since)) Metrics.Answered(Stopwatch.GetElapsedTime(since));
    }

    public override void OnTurn(int events, TimeSpan took)
    {
        if (!_isReading && IsWorthTelling(took, ref _toldOfTurn)) log.SlowTurn(took.TotalSeconds);
        if (_hasRecovered && !_isReading) ForgetFiles();
        _isReading = false;
        Metrics.Turned(events, took);
    }

    /// <summary>Records a completed sync; on the disk's thread.</summary>
    public void Synced(TimeSpan took, long bytes)
    {
        if (IsWorthTelling(took, ref _toldOfSync)) log.SlowSync(bytes >> 10, took.TotalSeconds);
        Metrics.Synced(took);
        Volatile.Write(ref _diskWritten, _diskWritten + bytes);
        Volatile.Write(ref _syncCount, _syncCount + 1);
    }

    public void Dispose() => Metrics.Dispose();

    private static bool IsWorthTelling(TimeSpan took, ref long? toldAt)
    {
        if (took < Slow || (toldAt is { } before && Stopwatch.GetElapsedTime(before) < TellAgainAfter)) return false;
        toldAt = Stopwatch.GetTimestamp();
        return true;
    }

    /// <summary>
    /// Frees the files from which a large state was read, one turn later and in the background: nothing else may collect them for hours.
    /// </summary>
    private void ForgetFiles()
    {
        if (_bytesRead >= MappedFile.MinBytes) GC.Collect(GC.MaxGeneration, GCCollectionMode.Forced, blocking: false);
        (_hasRecovered, _bytesRead) = (false, 0);
    }

    private void Reach(long index)
    {
        if (index > _commitIndex) Volatile.Write(ref _commitIndex, index);
    }
}
