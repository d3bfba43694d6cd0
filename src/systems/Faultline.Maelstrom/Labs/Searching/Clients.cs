namespace Faultline.Maelstrom.Labs.Searching;

/// <summary>Writes the requests of one run of a search. This is all that the search knows of a lab.</summary>
internal abstract class Clients
{
    /// <summary>Whether another episode would exceed what the task promises, or make the run slow to shrink.</summary>
    public abstract bool IsFull { get; }

    /// <summary>Writes what comes before the first episode.</summary>
    public virtual void Begin()
    {
    }

    /// <summary>Begins an episode in which these nodes get changes.</summary>
    public virtual void Prepare(IEnumerable<NodeId> nodes)
    {
    }

    /// <summary>Asks for a change that competes with the other one of its episode. It must not wait.</summary>
    public abstract void Change(NodeId node);

    /// <summary>Reads at a node that was cut off during the second change. It must not wait.</summary>
    public virtual void Glance(NodeId node)
    {
    }

    /// <summary>Adds what makes a restart harder for a node.</summary>
    public virtual void WhileDown(NodeId node)
    {
    }

    /// <summary>Sends requests whose responses show what has become of the changes.</summary>
    public abstract void Look(NodeId node);

    /// <summary>Writes what comes after the last episode.</summary>
    public abstract void Finish();
}
