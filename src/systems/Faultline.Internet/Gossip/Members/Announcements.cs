using System.Text;
using Faultline.Internet.Gossip.Wire;
using Faultline.Model.Operations;

namespace Faultline.Internet.Gossip.Members;

/// <summary>The announcements of this node's users, until every member has confirmed them.</summary>
internal sealed class Announcements(GossipSettings settings, NodeId self, Membership members)
{
    private const int MaxRepeats = 3;

    private static readonly TimerKind Check = new("look after announcements");
    private static readonly TimeSpan CheckEvery = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan RepeatAfter = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan GiveUpAfter = TimeSpan.FromSeconds(60);

    private readonly List<Announcement> _open = [];

    /// <summary>Whether a timer belongs to this.</summary>
    public static bool Has(TimerKey timer) => timer.Kind == Check;

    public void Begin(NodeContext context, long request, string note)
    {
        var bytes = Encoding.UTF8.GetBytes(note);
        if (bytes.Length is 0 or > Claim.MaxNote)
        {
            context.Abandon(request, OperationOutcome.Fail, $"an announcement has 1 to {Claim.MaxNote} bytes");
            return;
        }

        var incarnation = members.Table[self].Incarnation + 1;
        members.Live(context, incarnation, Encoding.Latin1.GetString(bytes));
        var table = members.Table;

        // Other programs forward announcements, but do not confirm them.
        var others = Enumerable.Range(0, table.Places).Select(table.At)
            .Where(member => member != self && MemberNames.IsOurs(member) && table[member].IsHere);
        var announcement = new Announcement(request, incarnation, context.Clock.GetTimestamp(), [.. others]);
        if (_open.Count == 0) context.SetTimer(Check, CheckEvery);
        _open.Add(announcement);
        CompleteAll(context);
    }

    /// <summary>Records that a member has received everything up to an incarnation.</summary>
    public void OnSeen(NodeContext context, NodeId from, uint incarnation)
    {
        foreach (var open in _open)
            if (open.Incarnation <= incarnation)
                open.Awaited.Remove(from);
        CompleteAll(context);
    }

    public void OnTimer(NodeContext context)
    {
        foreach (var open in _open)
        {
            Invariant.Holds(
                open.Incarnation <= members.Own.Incarnation, $"a member's claim covers its announcements: not {open.Incarnation}");
            open.Awaited.RemoveWhere(member => !members.Table[member].IsHere);
            if (settings.Sync == TimeSpan.Zero || context.Clock.GetElapsedTime(open.Since) < RepeatAfter) continue;

            // The news, or what confirmed it, was lost.
            foreach (var member in open.Awaited.Take(MaxRepeats)) context.Send(member, new News { Claims = [members.Own] });
        }

        CompleteAll(context);
        if (_open.Count > 0) context.SetTimer(Check, CheckEvery);
    }

    private void CompleteAll(NodeContext context) => _open.RemoveAll(open =>
    {
        if (open.Awaited.Count == 0) context.Complete(open.Request, new Announced(members.Table.Here));
        else if (context.Clock.GetElapsedTime(open.Since) < GiveUpAfter) return false;
        else context.Abandon(open.Request, OperationOutcome.Info, $"{open.Awaited.Count} members did not confirm it in time");
        return true;
    });

    /// <param name="Request">The user's request.</param>
    /// <param name="Incarnation">The incarnation that it came with.</param>
    /// <param name="Since">The time of the announcement, by the node's clock.</param>
    /// <param name="Awaited">The members that have not confirmed it.</param>
    private sealed record Announcement(long Request, uint Incarnation, long Since, SortedSet<NodeId> Awaited);
}
