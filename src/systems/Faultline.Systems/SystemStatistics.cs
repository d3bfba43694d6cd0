namespace Faultline.Systems;

/// <summary>Counts what the nodes of one run do. It only observes, so it cannot change the execution.</summary>
public abstract class SystemStatistics
{
    /// <summary>Whether <see cref="OnSent"/> is called, which slows a run a little. Default: false.</summary>
    public virtual bool CountsMessages => false;

    /// <summary>Called for each event that a node or client emits.</summary>
    /// <param name="time">The time in the run.</param>
    /// <param name="node">The node or client.</param>
    /// <param name="nodeEvent">The event.</param>
    public virtual void OnEvent(TimeSpan time, NodeId node, in NodeEvent nodeEvent)
    {
    }

    /// <summary>Called for each message of a simulated run, even if it is lost. Real runs never call it.</summary>
    /// <param name="sender">The sender.</param>
    /// <param name="receiver">The receiver.</param>
    /// <param name="message">The message.</param>
    public virtual void OnSent(NodeId sender, NodeId receiver, Message message)
    {
    }

    /// <summary>Gets the figures at the end of the run.</summary>
    /// <param name="history">The operations of the clients.</param>
    /// <returns>A few rows with different names, such as <c>("forks", "2 blocks abandoned")</c>.</returns>
    public abstract IEnumerable<(string Name, string Value)> Describe(History history);
}
