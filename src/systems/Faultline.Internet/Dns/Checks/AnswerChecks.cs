using Faultline.Checking.Verdicts;
using Faultline.Internet.Dns.Wire;
using Faultline.Internet.Dns.Zones;
using Faultline.Internet.Shared;
using Faultline.Model.Operations;

namespace Faultline.Internet.Dns.Checks;

/// <summary>Compares the users' answers with the versions that the owners of the names have published.</summary>
internal abstract class AnswerCheck(DnsWorld world) : RunCheck
{
    protected ZoneTimeline Timeline { get; } = new(world);

    public override void Observe(NodeId node, TimeSpan time, in NodeEvent nodeEvent) => Timeline.Observe(node, time, nodeEvent);

    public override CheckResult Conclude(History history)
    {
        var looked = 0;
        foreach (var entry in history.Entries)
        {
            if (entry.Operation is not ResolveName { Name: var name } || entry.Result is not ResolvedName answer) continue;
            var address = answer.Address is { } text ? System.Net.IPAddress.Parse(text).GetAddressBytes() : [];
            Look(entry, world.Generated!.HostOf(DnsName.Parse(name)), answer, GeneratedZones.ChangeOf(address));
            looked++;
        }

        return Violations.Conclude(looked, "answers" + FiguresOf(history));
    }

    /// <summary>Additional figures about all lookups. Default: none.</summary>
    protected virtual string FiguresOf(History history) => "";

    /// <summary>Looks at one answer.</summary>
    /// <param name="entry">The operation.</param>
    /// <param name="host">The host whose address was looked up; -1 if there is no such name.</param>
    /// <param name="answer">The answer.</param>
    /// <param name="change">The change that gave the host this address; -1 if none did.</param>
    protected abstract void Look(HistoryEntry entry, int host, ResolvedName answer, int change);
}

/// <summary>Every answer is one that the owner of the name has given.</summary>
internal sealed class AuthenticAnswers(DnsWorld world) : AnswerCheck(world)
{
    /// <summary>The latency of lookups, and the share that failed at all servers.</summary>
    protected override string FiguresOf(History history)
    {
        var (times, all, failures) = (new List<TimeSpan>(), 0, 0);
        foreach (var entry in history.Entries)
        {
            if (entry.Operation is not ResolveName || !entry.HasEnded) continue;
            all++;
            if (entry.Outcome == OperationOutcome.Ok) times.Add(entry.Completed.Time - entry.Scheduled);
            else if (entry.Reason == DnsWords.Of(DnsCode.ServFail)) failures++;
        }

        if (times.Count == 0) return "";
        times.Sort();
        var slow = times[(int)(0.95 * (times.Count - 1))];
        return FormattableString.Invariant(
            $"; 95% came within {slow.TotalSeconds:0.###} s; {100.0 * failures / all:0.##}% of lookups failed at all servers");
    }

    protected override void Look(HistoryEntry entry, int host, ResolvedName answer, int change)
    {
        if (host < 0 ? answer.Address is null : change >= 0 && Timeline.HasGiven(host, change)) return;
        Violations.Add(
            entry.Completed.Time,
            () => $"a user got {answer} for {((ResolveName)entry.Operation).Name}, which its owner never said", entry);
    }
}

/// <summary>No answer is older than its time to live allows.</summary>
internal sealed class FreshAnswers(DnsWorld world) : AnswerCheck(world)
{
    /// <summary>The maximum duration of a lookup. An answer that was valid at its start is accepted.</summary>
    private static readonly TimeSpan Lookup = TimeSpan.FromSeconds(10);

    /// <summary>The factor by which clocks may run fast or slow.</summary>
    private const double Drift = 1.01;

    private readonly TimeSpan _limit = (Drift * (TimeSpan.FromSeconds(world.Settings.Ttl) + world.Settings.StaleLimit)) + Lookup;

    protected override void Look(HistoryEntry entry, int host, ResolvedName answer, int change)
    {
        if (host < 0 || change < 0 || Timeline.GivenUntil(host, change) is not { } until || entry.Invoked.Time - until <= _limit) return;
        Violations.Add(
            entry.Completed.Time,
            () => $"a user got {answer} for {((ResolveName)entry.Operation).Name} " + FormattableString.Invariant(
                $"{(entry.Invoked.Time - until).TotalSeconds:0.#} s after all had a newer one; {_limit.TotalSeconds:0.#} s are allowed"),
            entry);
    }
}
