using Faultline.Model.Operations;
using Faultline.Runtime.Nodes;
using Faultline.Workbench.Clusters;

namespace Faultline.Workbench.Backups;

/// <summary>Creates backups, of a running cluster or of what one node of a lost cluster still has.</summary>
public static class BackupJob
{
    private const int MaxAttempts = 10;

    /// <summary>Backs up a cluster while it serves clients. The backup contains every write that was acknowledged before.</summary>
    /// <param name="cluster">The cluster.</param>
    /// <param name="path">The new file.</param>
    /// <param name="cancellation">Cancels the backup without leaving files behind.</param>
    /// <returns>The backup, read back from the file.</returns>
    /// <exception cref="BadInputException">The cluster does not answer, or the file cannot be written.</exception>
    public static async Task<Backup> RunAsync(LocalCluster cluster, string path, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(cluster);
        await HearMajorityAsync(cluster, cancellation).ConfigureAwait(false);
        var view = await ClusterView.OfAsync(cluster, cancellation).ConfigureAwait(false);

        // The furthest has all that is acknowledged; of several, one that does not lead has less to do.
        var source = view.Nodes.Where(static node => node.Details is not null).OrderByDescending(static node => node.Details!.CommitIndex)
            .ThenBy(static node => node.Status is { Leads: true }).Select(static node => node.Node).FirstOrDefault();
        if (source.IsNone) throw new BadInputException("no node can make a backup now: see `faultline cluster status`");
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                await CopyAsync(cluster, source, path, cancellation).ConfigureAwait(false);
                return ReadBack(path);
            }
            catch (BadInputException error) when (error.InnerException is InvalidDataException && attempt < MaxAttempts)
            {
                // The node was replacing its files, and what came meanwhile was not in them yet.
            }
            catch (Exception error) when (error is IOException or System.Net.Sockets.SocketException)
            {
                throw new BadInputException($"{source} cannot be copied: {error.Message.TrimEnd('.')}", error);
            }
        }
    }

    /// <summary>Backs up the data folder of a stopped node, when most of its cluster is permanently lost.</summary>
    /// <param name="file">The configuration of the node.</param>
    /// <param name="path">The new file.</param>
    /// <returns>The backup, read back from the file.</returns>
    /// <exception cref="BadInputException">The folder cannot be read or contains nothing to save.</exception>
    /// <exception cref="Runtime.SetupException">The folder belongs to another node, or the node is running.</exception>
    public static Backup Recover(ClusterFile file, string path)
    {
        ArgumentNullException.ThrowIfNull(file);
        using (var backup = new BackupWriter(path))
        {
            NodeServer.ReadFiles(file.Config, file.System, (name, content) =>
            {
                using var copy = backup.Add(name);
                content.CopyTo(copy);
            });
            backup.Finish(files => ManifestOf(file, file.Node, null, files));
        }

        return ReadBack(path);
    }

    /// <summary>Reads a backup that was just written. One that cannot be restored is removed, so that nobody relies on it.</summary>
    private static Backup ReadBack(string path)
    {
        try
        {
            return Backup.Read(path);
        }
        catch
        {
            File.Delete(path);
            throw;
        }
    }

    /// <summary>Waits for the answer to a read: the node that answers knows of every write that was acknowledged before.</summary>
    private static async Task HearMajorityAsync(LocalCluster cluster, CancellationToken cancellation)
    {
        if (!RealClients.Serves(cluster.File.System)) return;
        await using var client = RealClients.Open(cluster.File, 1, first: null);
        if ((await client.AskAsync(0, new KvGet("")).WaitAsync(cancellation).ConfigureAwait(false)).Outcome == OperationOutcome.Ok) return;
        throw new BadInputException(
            "the cluster has no majority, so a backup could miss acknowledged writes: start its nodes, or, if most are lost for good, "
            + "use `faultline node --recover`");
    }

    private static async Task CopyAsync(LocalCluster cluster, NodeId source, string path, CancellationToken cancellation)
    {
        using var backup = new BackupWriter(path);
        var decided = await cluster.Operators.CopyFilesAsync(source, backup.Add, cancellation).ConfigureAwait(false);
        backup.Finish(files => ManifestOf(cluster.File, source, decided, files));
    }

    private static BackupManifest ManifestOf(ClusterFile file, NodeId node, long? decided, IReadOnlyList<BackedUpFile> files) => new(
        BackupManifest.CurrentFormat, file.System.Name, file.Options.Values,
        [.. file.Nodes.Keys.Order().Select(static member => member.ToString())], node.ToString(),
        DateTimeOffset.UtcNow, decided, files);
}
