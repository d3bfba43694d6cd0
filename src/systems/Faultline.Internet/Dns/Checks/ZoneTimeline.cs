using Faultline.Internet.Dns.Zones;

namespace Faultline.Internet.Dns.Checks;

/// <summary>The zone versions that every server answered from, over time.</summary>
internal sealed class ZoneTimeline(DnsWorld world)
{
    private readonly GeneratedZones _zones = world.Generated!;
    private readonly Dictionary<ulong, SortedDictionary<NodeId, List<(TimeSpan Time, long Version)>>> _served = [];

    /// <summary>The highest of those versions, by the digest of the zone.</summary>
    private readonly Dictionary<ulong, long> _newest = [];
    private readonly Dictionary<int, List<int>> _changes = [];
    private readonly Dictionary<int, int> _known = [];

    public void Observe(NodeId node, TimeSpan time, in NodeEvent nodeEvent)
    {
        if (nodeEvent.Kind != NodeEventKind.Stored) return;
        if (!_served.TryGetValue(nodeEvent.Digest, out var zone)) _served.Add(nodeEvent.Digest, zone = []);
        if (!zone.TryGetValue(node, out var versions)) zone.Add(node, versions = []);
        versions.Add((time, nodeEvent.Index));
        _newest[nodeEvent.Digest] = Math.Max(nodeEvent.Index, _newest.GetValueOrDefault(nodeEvent.Digest, long.MinValue));
    }

    /// <summary>Whether a host had the address of a change.</summary>
    public bool HasGiven(int host, int change) => change == 0 || ChangesOf(host).Contains(change);

    /// <summary>The time until which some server returned the address from a change; null if one still does.</summary>
    public TimeSpan? GivenUntil(int host, int change)
    {
        var next = ChangesOf(host).Find(other => other > change);
        if (next == 0) return null;
        var until = TimeSpan.Zero;
        foreach (var versions in _served[DigestOf(host)].Values)
        {
            var newer = versions.FindLastIndex(version => version.Version <= next) + 1;
            if (newer == versions.Count) return null;
            if (versions[newer].Time > until) until = versions[newer].Time;
        }

        return until;
    }

    private ulong DigestOf(int host) => unchecked((ulong)_zones.Origins[host % _zones.Origins.Count].Digest);

    /// <summary>The changes that gave a host a new address, as far as any server has come.</summary>
    private List<int> ChangesOf(int host)
    {
        var zone = host % _zones.Origins.Count;
        var newest = _newest.TryGetValue(DigestOf(host), out var version) ? (int)version - 1 : 0;
        for (var change = _known.GetValueOrDefault(zone) + 1; change <= newest; change++)
        {
            var changed = _zones.HostOfChange(zone, change);
            if (!_changes.TryGetValue(changed, out var changes)) _changes.Add(changed, changes = []);
            changes.Add(change);
        }

        _known[zone] = newest;
        return _changes.TryGetValue(host, out var known) ? known : [];
    }
}
