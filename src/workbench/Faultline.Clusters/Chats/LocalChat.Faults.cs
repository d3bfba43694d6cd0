using Faultline.Runtime.Transport;
using Faultline.Workbench.Clusters;

namespace Faultline.Workbench.Chats;

/// <content>What is done to its servers.</content>
public sealed partial class LocalChat
{
    /// <summary>Kills a server with <c>kill -9</c>.</summary>
    /// <param name="server">The number of the server.</param>
    /// <returns>True if it was running.</returns>
    public bool Kill(int server) => Process(server).Send(UnixSignal.Kill) && Process(server).WaitForEnd();

    /// <summary>Pauses a server with its connections open.</summary>
    /// <param name="server">The number of the server.</param>
    /// <returns>True if it was running.</returns>
    public bool Pause(int server) => Process(server).Send(UnixSignal.Stop);

    /// <summary>Resumes a paused server.</summary>
    /// <param name="server">The number of the server.</param>
    /// <returns>True if it was running.</returns>
    public bool Resume(int server) => Process(server).Send(UnixSignal.Continue);

    /// <summary>Cuts a server's node off from the other nodes. Users can still reach it.</summary>
    /// <param name="server">The number of the server.</param>
    /// <param name="cancellation">Cancels the request.</param>
    /// <returns>True if there was a connection to cut.</returns>
    public async Task<bool> CutAsync(int server, CancellationToken cancellation)
    {
        if (_cluster is null) return false;
        var node = NodeId.Node(server);
        var cut = new LinkFault(IsCut: true);
        var isCut = false;
        foreach (var peer in _cluster.Nodes.Where(peer => peer != node))
        {
            isCut |= await _cluster.Operators.SetLinkAsync(node, peer, cut, cancellation).ConfigureAwait(false);
            isCut |= await _cluster.Operators.SetLinkAsync(peer, node, cut, cancellation).ConfigureAwait(false);
        }

        return isCut;
    }

    /// <summary>Restores all connections between nodes.</summary>
    /// <param name="cancellation">Cancels the request.</param>
    public async Task HealAsync(CancellationToken cancellation)
    {
        if (_cluster is not null) await _cluster.HealAsync(cancellation).ConfigureAwait(false);
    }

    /// <summary>Gets the most important server: the one whose node is leader, or the only server of a hosted chat.</summary>
    /// <param name="cancellation">Cancels the request.</param>
    /// <returns>Its number; 1 if there is no leader.</returns>
    public async Task<int> LeaderAsync(CancellationToken cancellation)
    {
        for (var server = 1; _cluster is not null && server <= Count; server++)
            if (await _cluster.Operators.StatusAsync(NodeId.Node(server), cancellation).ConfigureAwait(false) is { Leads: true })
                return server;
        return 1;
    }
}
