using System.Diagnostics;
using System.Globalization;
using System.Net.Sockets;
using System.Threading.Channels;
using Faultline.Model.Operations;
using Faultline.Runtime;
using Faultline.Runtime.Hosting;
using Faultline.Runtime.Storage;
using Faultline.Runtime.Transport;

namespace Faultline.Serving;

/// <summary>The nodes of a system in this process: each has a thread, a disk and sockets of its own. Their files go when it ends.</summary>
public sealed class RunningSystem : IAsyncDisposable
{
    /// <summary>The time that a user waits for the result of a command.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    private readonly TemporaryFolder _folder = TemporaryFolder.Create("serve");
    private readonly SortedDictionary<NodeId, RunningNode> _nodes = [];
    private readonly TaskCompletionSource _failed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly SystemDefinition _system;
    private readonly Cluster _cluster;

    private RunningSystem(SystemDefinition system, Cluster cluster) => (_system, _cluster) = (system, cluster);

    /// <summary>The addresses for users, and commands to try them.</summary>
    public required IReadOnlyList<ServedAddress> Addresses { get; init; }

    /// <summary>A command that uses it.</summary>
    public required string Example { get; init; }

    /// <summary>Kills and restarts nodes; null if that is not supported.</summary>
    public Restarts? Restarts { get; private init; }

    /// <summary>Completes with the exception if a node has failed.</summary>
    public Task Failed => _failed.Task;

    /// <summary>Starts nodes.</summary>
    /// <param name="system">The system.</param>
    /// <param name="cluster">Its nodes and options.</param>
    /// <param name="networks">The open sockets of each node. They are closed if it cannot start.</param>
    /// <param name="addresses">The addresses for users.</param>
    /// <param name="example">A command that uses it.</param>
    /// <param name="restarts">Kills and restarts nodes; null if that is not supported.</param>
    public static RunningSystem Start(
        SystemDefinition system, Cluster cluster, IReadOnlyDictionary<NodeId, IServedNetwork> networks,
        IReadOnlyList<ServedAddress> addresses, string example, Restarts? restarts = null)
    {
        var running = new RunningSystem(system, cluster) { Addresses = addresses, Example = example, Restarts = restarts };
        foreach (var id in cluster.Nodes)
        {
            var folder = Directory.CreateDirectory(running.FolderOf(id)).FullName;
            foreach (var file in system.Format(cluster, id)) File.WriteAllBytes(Path.Combine(folder, file.File.Name), file.Bytes.Span);
            running.Add(id, networks[id]);
        }

        foreach (var node in running._nodes.Values) node.Start();
        return running;
    }

    /// <summary>Kills or starts a node, or sends it an operation.</summary>
    /// <param name="command">The command, such as <c>kill n7</c>, <c>start n7</c> or <c>say hello</c>.</param>
    /// <returns>The result, or the error in the command; null for none.</returns>
    public async Task<string?> DoAsync(string command)
    {
        if (Restarts!.Read(command) is { } operation) return await AskAsync(operation).ConfigureAwait(false);
        var nodes = Restarts.Nodes ?? _cluster.Nodes;
        if (command.Split(' ', StringSplitOptions.RemoveEmptyEntries) is not [("kill" or "start") and var verb, var name]
            || !NodeId.TryParse(name, out var id) || !nodes.Contains(id))
            return $"\"{command}\" is no command: type `kill` or `start` and a node from {nodes[0]} to {nodes[^1]}";
        if (verb == "kill" != _nodes.ContainsKey(id)) return $"{id} {(verb == "kill" ? "does not run" : "is running")}";
        if (verb == "start")
        {
            try
            {
                Add(id, Restarts.Open(id)).Start();
                return null;
            }
            catch (Exception error) when (error is SetupException or SocketException)
            {
                return $"{id} cannot start: {error.Message}";
            }
        }

        _nodes.Remove(id, out var node);
        Restarts.Killed(id);

        // Without its sockets it cannot say goodbye.
        node!.Network.Dispose();
        await node.StopAsync().ConfigureAwait(false);
        return null;
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        foreach (var node in _nodes.Values) node.Loop.Stop();
        foreach (var node in _nodes.Values) await node.StopAsync().ConfigureAwait(false);
        _folder.Dispose();
    }

    /// <summary>Sends an operation to a node. Reads go to another node than writes.</summary>
    private async Task<string> AskAsync(Operation operation)
    {
        var (id, node) = operation is KvGet ? _nodes.Last() : _nodes.First();
        var ended = new TaskCompletionSource<Ending>(TaskCreationOptions.RunContinuationsAsynchronously);
        var begun = Stopwatch.GetTimestamp();
        node.Loop.Request(id, new PendingRequest(operation, null, ended.SetResult));
        if (await Task.WhenAny(ended.Task, Task.Delay(Patience)).ConfigureAwait(false) != ended.Task)
            return $"{id} has no answer after {Patience.TotalSeconds} s";
        var ending = await ended.Task.ConfigureAwait(false);
        var result = ending.Result is KvResult { Value: var value }
            ? value ?? (operation is KvGet ? "no value" : "stored")
            : ending.Result?.ToString();
        return string.Create(
            CultureInfo.InvariantCulture, $"{id}: {result ?? ending.Reason} ({Stopwatch.GetElapsedTime(begun).TotalSeconds:0.00} s)");
    }

    private string FolderOf(NodeId id) => Path.Combine(_folder.FullName, id.ToString());

    private RunningNode Add(NodeId id, IServedNetwork network)
    {
        var disk = new NodeDisk(FolderOf(id));
        var loop = new NodeLoop(id.ToString(), network, Restarts?.Watch ?? new LoopWatch(), Guard.Survives);
        loop.Add(_system.CreateNode(_cluster, id), id, disk);
        _ = loop.Ended.ContinueWith(
            ended => _failed.TrySetException(ended.Exception!.InnerExceptions), CancellationToken.None,
            TaskContinuationOptions.OnlyOnFaulted, TaskScheduler.Default);
        return _nodes[id] = new RunningNode(loop, disk, network);
    }

    private sealed record RunningNode(NodeLoop Loop, NodeDisk Disk, IServedNetwork Network)
    {
        public void Start()
        {
            Network.Start(Loop);
            Loop.Start();
        }

        public async Task StopAsync()
        {
            Loop.Stop();
            await Loop.Ended.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            Network.Dispose();
            Disk.Dispose();
        }
    }
}

/// <summary>Kills and restarts nodes, and reports what happens.</summary>
/// <param name="Open">Opens the sockets of a node again.</param>
/// <param name="Watch">Observes the nodes.</param>
/// <param name="News">The news for the user, line by line.</param>
/// <param name="Killed">Called when a node is killed.</param>
/// <param name="Read">Parses an operation, such as <c>say hello</c>; null if the command is another one.</param>
/// <param name="Hint">A hint about the other commands.</param>
public sealed record Restarts(
    Func<NodeId, IServedNetwork> Open, LoopWatch Watch, ChannelReader<string> News, Action<NodeId> Killed, Func<string, Operation?> Read,
    string Hint)
{
    /// <summary>The nodes that can be killed; null for all.</summary>
    internal IReadOnlyList<NodeId>? Nodes { get; init; }

    /// <summary>Creates those of a system that has no news and no further commands.</summary>
    internal static Restarts Plain(Func<NodeId, IServedNetwork> open) => new(
        open, new LoopWatch(), Channel.CreateUnbounded<string>().Reader, static _ => { }, static _ => null, Hint: "");
}

/// <summary>The sockets of a node.</summary>
public interface IServedNetwork : INodeNetwork, IDisposable
{
    /// <summary>Starts to receive messages.</summary>
    void Start(NodeLoop loop);
}
