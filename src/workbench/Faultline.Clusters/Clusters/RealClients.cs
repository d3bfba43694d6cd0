using Faultline.Model.Operations;
using Faultline.Runtime.Clients;
using Faultline.Runtime.Security;
using Microsoft.Extensions.Logging.Abstractions;

namespace Faultline.Workbench.Clusters;

/// <summary>Creates clients of the cluster whose file is in a folder.</summary>
public static class RealClients
{
    /// <summary>Creates clients. They connect automatically.</summary>
    /// <param name="folder">The folder with <c>cluster.yaml</c> and the clients' keys.</param>
    /// <param name="count">The number of clients.</param>
    /// <returns>The clients; dispose them after use.</returns>
    /// <exception cref="BadInputException">There is no cluster, or it is not a key-value store.</exception>
    public static ClientPool Open(string folder, int count) => Open(ReadFileOfKeys(folder), count);

    /// <summary>Creates clients of any system. They connect automatically.</summary>
    /// <param name="file">The configuration of the cluster.</param>
    /// <param name="count">The number of clients.</param>
    /// <returns>The clients; dispose them after use.</returns>
    public static ClientPool Open(ClusterFile file, int count) => Open(file, count, first: null);

    /// <summary>Whether a cluster supports transactions, ranges, leases and watches.</summary>
    /// <param name="folder">The folder with <c>cluster.yaml</c>.</param>
    /// <returns>True if it does.</returns>
    /// <exception cref="BadInputException">There is no cluster, or it is not a key-value store.</exception>
    public static bool HaveKeySpace(string folder) => ReadFileOfKeys(folder).System.HasKeySpace;

    /// <summary>Whether a system is a key-value store: it has all options of the workload of one.</summary>
    /// <param name="system">The system.</param>
    /// <returns>True if it is.</returns>
    public static bool Serves(SystemDefinition system) => SystemRegistry.IsStore(system);

    /// <summary>Checks whether clients of a cluster refuse an operation by themselves, whatever the nodes are like.</summary>
    /// <param name="file">The configuration of the cluster.</param>
    /// <param name="operation">The operation. It is not sent.</param>
    /// <returns>Why they refuse it; null if they do not.</returns>
    public static string? ObjectionTo(ClusterFile file, Operation operation)
    {
        ArgumentNullException.ThrowIfNull(file);
        var self = NodeId.Client(1);
        var context = new NodeContext(self, new Prng(1));
        if (file.System.CreateClient(new Cluster([.. file.Nodes.Keys.Order()], [self], file.Options), self) is not { } client) return null;
        client.OnStart(context);
        client.OnRequest(context, new ClientRequest(1, operation));
        foreach (ref readonly var effect in context.Effects)
            if (effect is { Kind: EffectKind.Complete, Outcome: OperationOutcome.Fail })
                return effect.Payload as string;
        return null;
    }

    internal static ClientPool Open(ClusterFile file, int count, int? first)
    {
        var credentials = file.Keys is { } keys ? new KeyFolder(keys).Load(file.User) : null;
        return ClientPool.Open(file.System, file.Options, file.Nodes, credentials, count, NullLogger.Instance, first);
    }

    /// <summary>Reads the file of a cluster.</summary>
    /// <param name="folder">The folder with <c>cluster.yaml</c>.</param>
    /// <returns>The configuration.</returns>
    /// <exception cref="BadInputException">There is no cluster.</exception>
    public static ClusterFile ReadFile(string folder)
    {
        if (!LocalCluster.IsIn(folder))
            throw new BadInputException($"--data {folder} holds no cluster: start one with `faultline cluster up SYSTEM --data {folder}`");
        return ClusterFile.Read(Path.Combine(folder, ClusterFile.Name), ofNode: false);
    }

    private static ClusterFile ReadFileOfKeys(string folder)
    {
        var file = ReadFile(folder);
        return Serves(file.System) ? file : throw new BadInputException($"{file.System.Name} serves no keys and values");
    }
}
