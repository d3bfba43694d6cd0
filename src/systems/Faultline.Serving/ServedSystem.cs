using System.Net;
using Faultline.Runtime;

namespace Faultline.Serving;

/// <summary>A system that other programs can use over its real protocol.</summary>
public abstract class ServedSystem
{
    /// <summary>All of them, in display order.</summary>
    public static IReadOnlyList<ServedSystem> All { get; } =
        [new Dns.ServedDns(), new Mail.ServedMail(), new Phone.ServedPhone(), new Offload.ServedOffload(), new Gossip.ServedGossip()];

    /// <summary>The name of the system.</summary>
    public abstract string Name { get; }

    /// <summary>The port on which it serves by default.</summary>
    public abstract int DefaultPort { get; }

    /// <summary>Starts its nodes.</summary>
    /// <exception cref="SetupException">Something of the request cannot be used; the message is for the user.</exception>
    public abstract RunningSystem Start(ServeRequest request);

    /// <summary>Gets the requested number of nodes.</summary>
    /// <exception cref="SetupException">The system does not run with so many.</exception>
    private protected static int NodesOf(SystemDefinition system, ServeRequest request)
    {
        var nodes = request.Nodes ?? system.DefaultNodes;
        if (nodes < system.LeastNodes || nodes > system.MostNodes)
            throw new SetupException($"{nodes} nodes are not possible: {system.Name} runs with {system.LeastNodes} to {system.MostNodes}");
        return nodes;
    }

    /// <summary>Creates a cluster with the user's options, and checks them.</summary>
    /// <exception cref="SetupException">An option is invalid, or needs more nodes.</exception>
    private protected static Cluster CreateCluster(
        SystemDefinition system, int nodes, int clients, IReadOnlyDictionary<string, string> options)
    {
        try
        {
            var cluster = Cluster.Create(nodes, clients, system.RealOptions(options));

            // A system reads all its options to state its guarantees.
            _ = system.Promises(cluster);
            return cluster;
        }
        catch (ArgumentException error)
        {
            throw new SetupException(error.Message, error);
        }
    }
}

/// <summary>The user's settings for a served system.</summary>
/// <param name="Port">The port; 0 for any free one.</param>
/// <param name="Address">The address on which users reach the system.</param>
/// <param name="Nodes">The number of nodes; null for the system's own.</param>
/// <param name="Options">The system's options that differ from their defaults.</param>
/// <param name="Files">The files to serve.</param>
public sealed record ServeRequest(
    int Port, IPAddress Address, int? Nodes, IReadOnlyDictionary<string, string> Options, IReadOnlyList<string> Files);

/// <summary>The address of a service.</summary>
/// <param name="What">The name of the service, such as <c>resolver</c>.</param>
/// <param name="Address">Its address.</param>
public sealed record ServedAddress(string What, IPEndPoint Address)
{
    /// <summary>The node that serves there. Default: none, for an address that belongs to no single node.</summary>
    public NodeId Node { get; init; }
}
