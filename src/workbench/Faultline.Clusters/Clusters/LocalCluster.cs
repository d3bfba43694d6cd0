using System.Net;
using Faultline.Runtime;
using Faultline.Runtime.Control;
using Faultline.Runtime.Security;
using Faultline.Runtime.Transport;

namespace Faultline.Workbench.Clusters;

/// <summary>A cluster on this machine, with one process per node and all files in one folder.</summary>
/// <remarks>
/// The folder contains <c>cluster.yaml</c> for clients, <c>keys</c>, and for each node its configuration <c>n1.yaml</c>, data folder
/// <c>n1</c>, log <c>n1.log</c> and process id <c>n1.pid</c>.
/// </remarks>
public sealed partial class LocalCluster : IDisposable
{
    private static readonly TimeSpan FirstLook = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan MaxPause = TimeSpan.FromMilliseconds(300);

    private readonly Credentials? _credentials;

    private LocalCluster(string folder, ClusterFile file)
    {
        (Folder, File) = (folder, file);
        _credentials = file.Keys is { } keys ? new KeyFolder(keys).Load(Identity.Operator) : null;
        Operators = new Operators(file.Nodes, _credentials);
    }

    /// <summary>The folder.</summary>
    public string Folder { get; }

    /// <summary>The configuration of the cluster.</summary>
    public ClusterFile File { get; private set; }

    /// <summary>The nodes, in order.</summary>
    public IEnumerable<NodeId> Nodes => File.Nodes.Keys.Order();

    /// <summary>Sends operators' requests to the nodes.</summary>
    public Operators Operators { get; private set; }

    /// <summary>Whether a folder contains a cluster.</summary>
    /// <param name="folder">The folder.</param>
    /// <returns>True if it does.</returns>
    public static bool IsIn(string folder) => System.IO.File.Exists(Path.Combine(folder, ClusterFile.Name));

    /// <summary>Opens the cluster in a folder.</summary>
    /// <param name="folder">The folder.</param>
    /// <returns>The cluster.</returns>
    /// <exception cref="BadInputException">The folder does not contain a cluster.</exception>
    public static LocalCluster Open(string folder) => new(folder, RealClients.ReadFile(folder));

    /// <summary>Gets the path of a node's configuration.</summary>
    /// <param name="node">The node.</param>
    /// <returns>The path.</returns>
    public string ConfigOf(NodeId node) => Path.Combine(Folder, $"{node}.yaml");

    /// <summary>Gets the path of a node's log.</summary>
    /// <param name="node">The node.</param>
    /// <returns>The path.</returns>
    public string LogOf(NodeId node) => Process(node).Log;

    /// <summary>Gets the path of a node's event file.</summary>
    /// <param name="node">The node.</param>
    /// <returns>The path.</returns>
    public string EventsOf(NodeId node) => Path.Combine(Folder, EventsName(node));

    /// <summary>Gets the process id of a node.</summary>
    /// <param name="node">The node.</param>
    /// <returns>The process id; null if it is not running.</returns>
    public int? ProcessOf(NodeId node) => Process(node).Id;

    /// <summary>Starts stopped nodes and waits until all of them answer. If one fails, the others are stopped again.</summary>
    /// <param name="command">The command that starts this program, without its own arguments.</param>
    /// <param name="nodes">The nodes.</param>
    /// <param name="cancellation">Cancels the wait.</param>
    /// <exception cref="BadInputException">A node ended at once or does not answer; the message gives the reason.</exception>
    public async Task StartAsync(IReadOnlyList<string> command, IReadOnlyList<NodeId> nodes, CancellationToken cancellation)
    {
        NodeId[] down = [.. nodes.Where(node => Process(node).Id is null)];
        try
        {
            if (await StartPossibleAsync(command, nodes, cancellation).ConfigureAwait(false) is [var first, ..])
                throw new BadInputException(first);
        }
        catch
        {
            Stop(down);
            throw;
        }
    }

    /// <summary>Starts all stopped nodes that can start, and waits until they answer.</summary>
    /// <param name="command">The command that starts this program, without its own arguments.</param>
    /// <param name="nodes">The nodes.</param>
    /// <param name="cancellation">Cancels the wait.</param>
    /// <returns>One sentence for each node that could not start.</returns>
    public async Task<IReadOnlyList<string>> StartPossibleAsync(
        IReadOnlyList<string> command, IReadOnlyList<NodeId> nodes, CancellationToken cancellation)
    {
        var partition = Partition.Read(Folder);
        foreach (var node in nodes)
        {
            if (Process(node).Id is not null || await IsForeignAsync(node, cancellation).ConfigureAwait(false)) continue;
            var cut = partition.CutFrom(node, Nodes);
            string[] apart = cut.Count == 0 ? [] : ["--cut", string.Join(',', cut)];
            Process(node).Start([.. command, "node", "--config", ConfigOf(node), .. apart]);
        }

        var started = TimeProvider.System.GetTimestamp();
        var failures = new List<string>();
        foreach (var node in nodes)
        {
            var waiting = Process(node).WaitForAnswerAsync(() => AnswersAsync(node, cancellation), started, cancellation);
            if (await waiting.ConfigureAwait(false) is { } failure) failures.Add($"{node} {failure}");
        }

        return failures;
    }

    /// <summary>Waits until a node can serve clients, or until it is clear that there is no majority.</summary>
    /// <param name="cancellation">Cancels the wait.</param>
    /// <returns>The status of the cluster.</returns>
    public async Task<ClusterView> WaitForLeaderAsync(CancellationToken cancellation)
    {
        var started = TimeProvider.System.GetTimestamp();
        while (true)
        {
            var view = await ClusterView.OfAsync(this, cancellation).ConfigureAwait(false);
            var waited = TimeProvider.System.GetElapsedTime(started);
            if (view.CanServe || !view.AwaitsMajority || waited > NodeProcess.StartTimeout) return view;

            // Each look takes a few handshakes of every node, which has more to do the longer this takes.
            await Task.Delay(waited < 10 * MaxPause ? FirstLook + (waited / 10) : MaxPause, cancellation).ConfigureAwait(false);
        }
    }

    /// <summary>Whether a node is running that was not started by this command. Such nodes never get signals.</summary>
    /// <param name="node">The node.</param>
    /// <param name="cancellation">Cancels the request.</param>
    /// <returns>True if it is.</returns>
    public async Task<bool> IsForeignAsync(NodeId node, CancellationToken cancellation) =>
        Process(node).Id is null && await AnswersAsync(node, cancellation).ConfigureAwait(false);

    /// <summary>Stops nodes gracefully, however long their disks need.</summary>
    /// <param name="nodes">The nodes. Those that are down or were started elsewhere are skipped.</param>
    /// <param name="late">Called regularly with the nodes that have not stopped yet.</param>
    /// <param name="cancellation">Cancels the wait; the nodes still stop.</param>
    public async Task StopAsync(IReadOnlyList<NodeId> nodes, Action<IReadOnlyList<NodeId>> late, CancellationToken cancellation)
    {
        foreach (var node in nodes) Process(node).AskToStop();
        var told = TimeProvider.System.GetTimestamp();
        while (nodes.Where(node => Process(node).Id is not null).ToList() is { Count: > 0 } left)
        {
            if (TimeProvider.System.GetElapsedTime(told) > NodeProcess.StopTimeout)
            {
                late(left);
                told = TimeProvider.System.GetTimestamp();
            }

            await Task.Delay(50, cancellation).ConfigureAwait(false);
        }
    }

    /// <summary>Stops nodes at the end of a test or run, and kills those that do not stop soon.</summary>
    /// <param name="nodes">The nodes.</param>
    public void Stop(IReadOnlyList<NodeId> nodes) => NodeProcess.Stop([.. nodes.Select(Process)]);

    /// <summary>Kills nodes, as in a crash.</summary>
    /// <param name="nodes">The nodes.</param>
    /// <exception cref="BadInputException">A node is already down.</exception>
    public void Kill(IReadOnlyList<NodeId> nodes)
    {
        Signal(nodes, UnixSignal.Kill);
        foreach (var node in nodes) Process(node).WaitForEnd();
    }

    /// <summary>Pauses nodes with their connections open.</summary>
    /// <param name="nodes">The nodes.</param>
    /// <exception cref="BadInputException">A node is down.</exception>
    public void Pause(IReadOnlyList<NodeId> nodes) => Signal(nodes, UnixSignal.Stop);

    /// <summary>Resumes paused nodes.</summary>
    /// <param name="nodes">The nodes.</param>
    /// <exception cref="BadInputException">A node is down.</exception>
    public void Resume(IReadOnlyList<NodeId> nodes) => Signal(nodes, UnixSignal.Continue);

    /// <summary>Cuts all connections between groups of nodes. Nodes that are in no group form another one.</summary>
    /// <param name="groups">The groups.</param>
    /// <param name="cancellation">Cancels the requests.</param>
    /// <returns>The nodes that did not answer. They cut their connections when they start.</returns>
    /// <remarks>The partition is stored: nodes that restart are still part of it.</remarks>
    public async Task<IReadOnlyList<NodeId>> PartitionAsync(IReadOnlyList<IReadOnlyList<NodeId>> groups, CancellationToken cancellation)
    {
        var partition = new Partition(groups);
        var silent = await SetLinksAsync(
            (node, peer) => partition.CutFrom(node, Nodes).Contains(peer) ? new LinkFault(IsCut: true) : null, cancellation)
            .ConfigureAwait(false);
        if (silent.Count < File.Nodes.Count) partition.Write(Folder);
        return silent;
    }

    /// <summary>Restores all connections.</summary>
    /// <param name="cancellation">Cancels the requests.</param>
    /// <returns>The nodes that did not answer.</returns>
    public async Task<IReadOnlyList<NodeId>> HealAsync(CancellationToken cancellation)
    {
        var silent = await SetLinksAsync(static (_, _) => null, cancellation).ConfigureAwait(false);

        // Nodes that do not answer start without the partition.
        new Partition([]).Write(Folder);
        return silent;
    }

    /// <inheritdoc />
    public void Dispose() => _credentials?.Dispose();

    internal async Task<bool> AnswersAsync(NodeId node, CancellationToken cancellation) =>
        await Operators.StatusAsync(node, cancellation).ConfigureAwait(false) is not null;

    private async Task<IReadOnlyList<NodeId>> SetLinksAsync(Func<NodeId, NodeId, LinkFault?> fault, CancellationToken cancellation)
    {
        var silent = new SortedSet<NodeId>();
        foreach (var node in Nodes)
            foreach (var peer in Nodes)
                if (peer != node && !await Operators.SetLinkAsync(node, peer, fault(node, peer), cancellation).ConfigureAwait(false))
                    silent.Add(node);
        return [.. silent];
    }

    /// <summary>Sends a signal to all nodes, or to none where one of them is down.</summary>
    private void Signal(IReadOnlyList<NodeId> nodes, UnixSignal signal)
    {
        foreach (var node in nodes)
        {
            if (Process(node).Id is not null) continue;
            throw new BadInputException(IsListening(File.Nodes[node])
                ? $"{node} runs, but was started elsewhere: stop it there"
                : $"{node} is down: `faultline cluster up --data {Folder}` starts it");
        }

        foreach (var node in nodes) Process(node).Send(signal);
    }

    /// <summary>Whether a process listens at an address of this machine, or it is another machine's. To ask it would take up to 5
    /// s.</summary>
    private static bool IsListening(EndPoint address)
    {
        try
        {
            ListeningSocket.MustBeFree(address);
            return false;
        }
        catch (SetupException)
        {
            return true;
        }
    }

    private NodeProcess Process(NodeId node) => new(Path.Combine(Folder, $"{node}.pid"));

    private static string EventsName(NodeId node) => $"{node}.events";
}
