using Faultline.Model.Operations;

namespace Faultline.Runtime.Transport;

/// <summary>Sends the messages of a loop's nodes; on the loop's thread.</summary>
public interface INodeNetwork
{
    /// <summary>Sends a message. It may be lost.</summary>
    void Send(NodeId from, NodeId to, Message message);

    /// <summary>Lets everything leave that was sent. Networks that send at once have nothing to do.</summary>
    void Flush()
    {
    }

    /// <summary>Takes over who the members of the cluster are. Networks whose members do not change have nothing to do.</summary>
    void ApplyMembers(MemberList members)
    {
    }
}
