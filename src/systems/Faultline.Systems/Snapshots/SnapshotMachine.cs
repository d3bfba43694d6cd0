using Faultline.Model.Operations;
using Faultline.Systems.Replication;
using MemoryPack;

namespace Faultline.Systems.Snapshots;

/// <summary>A store that keeps several versions of each key, so that a read sees all keys as they were at its timestamp.</summary>
internal sealed class SnapshotMachine : ReplicatedMachine
{
    /// <summary>No read asks for an older time than this, so that of older versions the last one is enough.</summary>
    private static readonly long Kept = TimeSpan.FromMinutes(1).Ticks;

    private readonly SortedDictionary<string, List<StoredVersion>> _keys = new(StringComparer.Ordinal);
    private long _latest;

    public override long Bytes => _keys.Values.Sum(static versions => 100L * versions.Count);

    public override OperationResult Execute(Operation operation)
    {
        if (!Timestamp.TryRead(operation, out var time, out var steps)) return new TransactionResult([]);
        var results = new List<TransactionStep>();
        foreach (var step in steps)
        {
            if (step.Kind == StepKind.Write) Write(new StoredVersion(step.Key, time.Ticks, time.Client, step.Value));
            results.Add(step.Kind == StepKind.Write ? step : step with { Value = Read(step.Key, time) });
        }

        return new TransactionResult(results);
    }

    public override byte[] Save() => MemoryPackSerializer.Serialize(_keys.Values.SelectMany(static versions => versions).ToArray());

    public override void Load(ReadOnlySpan<byte> state)
    {
        _keys.Clear();
        if (!StrangeBytes.TryRead(state, out StoredVersion[]? versions)) throw new InvalidDataException("the snapshot is damaged");
        foreach (var version in versions) Write(version);
    }

    private string? Read(string key, Timestamp time) =>
        _keys.TryGetValue(key, out var versions) && versions.FindLastIndex(version => !(version.Time > time)) is >= 0 and var last
            ? versions[last].Value
            : null;

    private void Write(StoredVersion version)
    {
        if (!_keys.TryGetValue(version.Key, out var versions)) _keys.Add(version.Key, versions = []);
        versions.Insert(versions.FindLastIndex(other => other.Time < version.Time) + 1, version);
        _latest = Math.Max(_latest, version.Ticks);
        while (versions.Count > 1 && versions[1].Ticks < _latest - Kept) versions.RemoveAt(0);
    }
}

/// <summary>A version of a key, in memory and in a snapshot of the log.</summary>
/// <param name="Key">The key.</param>
/// <param name="Ticks">The time of its write.</param>
/// <param name="Client">The client that wrote it.</param>
/// <param name="Value">The value; null for a deleted key.</param>
[MemoryPackable]
internal sealed partial record StoredVersion(
    [property: BoundedText] string Key, long Ticks, int Client, [property: BoundedText] string? Value)
{
    [MemoryPackIgnore]
    public Timestamp Time => new(Ticks, Client);
}
