using Faultline.Checking.Verdicts;
using Faultline.Internet.Dns.Resolving;
using Faultline.Internet.Dns.Wire;
using Faultline.Internet.Shared;

namespace Faultline.Internet.Dns.Checks;

/// <summary>No server goes back to an older version of a zone, not even after a restart.</summary>
internal sealed class AscendingSerials : RunCheck
{
    private readonly Dictionary<(NodeId, ulong), long> _last = [];
    private long _versions;

    public override void Observe(NodeId node, TimeSpan time, in NodeEvent nodeEvent)
    {
        if (nodeEvent.Kind != NodeEventKind.Stored) return;
        var (key, version) = ((node, nodeEvent.Digest), nodeEvent.Index);
        var last = _last.GetValueOrDefault(key);
        if (version < last) Violations.Add(time, () => $"{node} went back from version {last} of a zone to version {version}");
        _last[key] = version;
        _versions++;
    }

    public override CheckResult Conclude(History history) => Violations.Conclude(_versions, "versions");
}

/// <summary>Checks the numbers that resolvers report.</summary>
internal abstract class CountCheck : RunCheck
{
    private long _looked;

    protected override void OnCounted(NodeId node, TimeSpan time, string text, in NodeEvent nodeEvent)
    {
        _looked++;
        Look(node, time, nodeEvent.Index, text);
    }

    public override CheckResult Conclude(History history) => Violations.Conclude(_looked, "lookups and their records");

    protected abstract void Look(NodeId node, TimeSpan time, long count, string text);
}

/// <summary>A lookup takes a limited number of queries, and there is one at a time for the same question.</summary>
internal sealed class BoundedWork : CountCheck
{
    protected override void Look(NodeId node, TimeSpan time, long count, string text)
    {
        var isTooMuch = text.StartsWith("queries", StringComparison.Ordinal) && count > QueryBudget.Max;
        if (isTooMuch || text.EndsWith("at once", StringComparison.Ordinal)) Violations.Add(time, () => $"{node} counted {count} {text}");
    }
}

/// <summary>No server is believed about names that are not its own.</summary>
internal sealed class Bailiwick : CountCheck
{
    protected override void Look(NodeId node, TimeSpan time, long count, string text)
    {
        if (text.Split(' ') is not ["records", "of", var name, "from", var zone]) return;
        if (!DnsName.Parse(name).IsWithin(DnsName.Parse(zone)))
            Violations.Add(time, () => $"{node} remembered a record of {name} that a server of {zone} sent");
    }
}
