using Faultline.Internet.Mail.Store;
using Faultline.Systems;

namespace Faultline.Internet.Mail;

/// <summary>Counts deliveries and bounces, and finds the longest queue.</summary>
internal sealed class MailStatistics : SystemStatistics
{
    /// <summary>A set, because a server reports its mailboxes again after a restart.</summary>
    private readonly HashSet<(NodeId Server, long Number, string Mailbox, bool IsBounce)> _arrivals = [];

    private (long Length, NodeId Server) _longestQueue;

    public override void OnEvent(TimeSpan time, NodeId node, in NodeEvent nodeEvent)
    {
        if (MailEvents.TryRead(nodeEvent, out var arrival))
            _arrivals.Add((node, arrival.Number, arrival.Mailbox, arrival.Failure is not null));
        else if (nodeEvent.Text == MailEvents.Waiting && nodeEvent.Index > _longestQueue.Length)
            _longestQueue = (nodeEvent.Index, node);
    }

    public override IEnumerable<(string Name, string Value)> Describe(History history)
    {
        var bounces = _arrivals.Count(static arrival => arrival.IsBounce);
        yield return ("mailboxes",
            $"received {Figures.Count(_arrivals.Count - bounces, "mail")} and {Figures.Count(bounces, "bounce")}");
        if (_longestQueue.Length > 0)
            yield return ("queue", $"at most {Figures.Count(_longestQueue.Length, "mail")}, on {_longestQueue.Server}");
    }
}
