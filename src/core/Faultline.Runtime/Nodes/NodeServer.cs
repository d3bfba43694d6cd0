using System.Net;
using Faultline.Model.Operations;
using Faultline.Runtime.Control;
using Faultline.Runtime.Hosting;
using Faultline.Runtime.Security;
using Faultline.Runtime.Storage;
using Faultline.Runtime.Transport;
using Microsoft.Extensions.Logging;

namespace Faultline.Runtime.Nodes;

/// <summary>A node of a real cluster. It runs the same code as in the simulator, with real sockets, files and clocks.</summary>
public sealed class NodeServer : IAsyncDisposable
{
    /// <summary>The name of the meter for the metrics of all nodes. The tag <c>node</c> identifies the node.</summary>
    public const string MeterName = "Faultline.Runtime";

    private static readonly TimeSpan MaxTurn = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MaxHold = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan LookAtRefusalEvery = TimeSpan.FromSeconds(1);

    private readonly NodeConfig _config;
    private readonly Credentials? _credentials;
    private readonly DataDirectory _directory;
    private readonly NodeDisk _disk;
    private readonly Network _network;
    private readonly NodeLoop _loop;
    private readonly HostedNode _node;
    private readonly NodeWatch _watch;
    private readonly IDisposable? _events;
    private readonly ILogger _log;
    private readonly CertificateWatch? _certificates;
    private HeldFiles? _held;
    private readonly TaskCompletionSource _stopAsked = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _removed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly SortedSet<NodeId> _cut;
    private readonly long _since = NodeLoop.Now;

    private NodeServer(
        NodeConfig config, SystemDefinition system, Credentials? credentials, Network network, DataDirectory directory, NodeWatch watch,
        IDisposable? events, ILogger log)
    {
        (_config, _credentials, _network, _directory, _watch, _events, _log) =
            (config, credentials, network, directory, watch, events, log);
        _cut = [.. config.Cut];
        _network.Operators = ObeyAsync;
        _disk = new NodeDisk(directory.Files, watch.Synced, log);
        _disk.Space.Limit = config.Quota;
        _loop = new NodeLoop(config.Node.ToString(), _network, watch);
        _node = _loop.Add(system.CreateNode(config.ClusterOf(directory.Owner.Voters), config.Node), config.Node, _disk);
        _node.Context.MemoryBudget = MemoryLimit.Budget;
        watch.MembersChanged = RememberMembers;
        if (credentials is not null) _certificates = new CertificateWatch(credentials, config.Clock, log);
        watch.Awaits = () => _node.Node.Awaits;
        watch.Metrics.Observe(_node, watch, _network.Traffic, credentials, DiskFree);
    }

    /// <summary>The address on which it listens.</summary>
    public EndPoint Address => _network.Address!;

    /// <summary>Completes when the node has stopped on its own, with the exception that stopped it.</summary>
    public Task Ended => _loop.Ended;

    /// <summary>Why writes currently fail; null while the disk works.</summary>
    public DiskTrouble? DiskTrouble => _disk.Trouble;

    /// <summary>Why writes are refused, such as short memory; null while they are accepted. Reads are answered.</summary>
    public string? WriteRefusal => _watch.WriteRefusal;

    /// <summary>The node's certificate that expires first; null for unencrypted connections.</summary>
    public CertificateExpiry? CertificateExpiry => _credentials?.Expiry;

    /// <summary>Completes when an operator has requested a shutdown.</summary>
    public Task StopAsked => _stopAsked.Task;

    /// <summary>Completes when the node was removed from its cluster.</summary>
    public Task Removed => _removed.Task;

    /// <summary>Creates the data folder of a new node.</summary>
    /// <param name="config">The configuration of the node.</param>
    /// <param name="system">The system.</param>
    /// <exception cref="SetupException">The folder is not empty or not writable, or the keys are missing.</exception>
    public static void Format(NodeConfig config, SystemDefinition system) => Format(config, system, state: null);

    /// <summary>Creates the data folder of a new node in a cluster that starts from a restored state.</summary>
    /// <param name="config">The configuration of the node.</param>
    /// <param name="system">The system.</param>
    /// <param name="state">The state, which is the same for all nodes; null for none.</param>
    /// <exception cref="SetupException">The folder is not empty or not writable, or the keys are missing.</exception>
    public static void Format(NodeConfig config, SystemDefinition system, SavedState? state)
    {
        ArgumentNullException.ThrowIfNull(config);
        ArgumentNullException.ThrowIfNull(system);
        using var credentials = CredentialsOf(config);
        var files = state is null
            ? [.. system.Format(config.Cluster, config.Node).Select(static file => new LongFile(file.File, [file.Bytes]))]
            : system.Format(config.Cluster, config.Node, state);
        DataDirectory.Format(config.Data, OwnerOf(config, system, credentials), files);
    }

    /// <summary>Reads the files of a stopped node without changing them.</summary>
    /// <param name="config">The configuration of the node.</param>
    /// <param name="system">The system.</param>
    /// <param name="read">Called with the name and content of each file.</param>
    /// <exception cref="SetupException">The folder belongs to another node or cannot be read, or the node is running.</exception>
    public static void ReadFiles(NodeConfig config, SystemDefinition system, Action<string, Stream> read)
    {
        ArgumentNullException.ThrowIfNull(config);
        ArgumentNullException.ThrowIfNull(system);
        ArgumentNullException.ThrowIfNull(read);
        using var credentials = CredentialsOf(config);
        using var directory = DataDirectory.Open(config.Data, OwnerOf(config, system, credentials));
        SetupException.Guard(config.Data, () =>
        {
            foreach (var path in Directory.EnumerateFiles(directory.Files).Order(StringComparer.Ordinal))
            {
                using var content = File.OpenRead(path);
                read(Path.GetFileName(path), content);
            }

            return true;
        });
    }

    /// <summary>Opens a node: its keys, data folder and port. Call <see cref="Start"/> to let it take part.</summary>
    /// <param name="config">The configuration of the node.</param>
    /// <param name="system">The system.</param>
    /// <param name="log">The logger.</param>
    /// <param name="emitted">Called on the node's thread for each node event; null for none.</param>
    /// <returns>The node, to start and dispose.</returns>
    /// <exception cref="SetupException">The configuration is invalid; nothing was changed.</exception>
    public static NodeServer Open(NodeConfig config, SystemDefinition system, ILogger log, Action<NodeEvent>? emitted = null)
    {
        ArgumentNullException.ThrowIfNull(config);
        ArgumentNullException.ThrowIfNull(system);
        ArgumentNullException.ThrowIfNull(log);
        var credentials = CredentialsOf(config);
        Network? network = null;
        IDisposable? events = null;
        try
        {
            // As long as anything may be wrong, nothing on the disk is touched.
            var owner = OwnerOf(config, system, credentials);
            DataDirectory.Examine(config.Data, owner);
            network = Connect(config, system, credentials, log);
            if (config.Events is { } path)
            {
                (var write, events) = NodeEventLog.Open(path);
                emitted += write;
            }

            var directory = DataDirectory.Open(config.Data, owner);
            return new NodeServer(config, system, credentials, network, directory, new NodeWatch(config.Node, log, emitted), events, log);
        }
        catch
        {
            events?.Dispose();
            network?.Close();
            credentials?.Dispose();
            throw;
        }
    }

    /// <summary>Starts the node.</summary>
    public void Start()
    {
        var members = _directory.Owner.Known;
        string[] others = [.. _config.Nodes.Keys.Select(static node => node.ToString()).Except(members).Except([_config.Node.ToString()])];
        if (others.Length > 0) _log.NamesOthers(string.Join(", ", others), string.Join(", ", members));
        foreach (var peer in _cut) _network.SetFault(peer, new LinkFault(IsCut: true));
        _network.Start(_loop);
        _loop.Call(LookAtRefusal);
        _loop.Start();
    }

    /// <summary>Requests an operation from the node itself, for systems whose clients talk to the nodes directly.</summary>
    /// <param name="operation">The operation.</param>
    /// <returns>The outcome. The task never completes if the node stops first.</returns>
    public Task<Ending> AskAsync(Operation operation)
    {
        var ended = new TaskCompletionSource<Ending>(TaskCreationOptions.RunContinuationsAsynchronously);
        _loop.Request(_node, new PendingRequest(operation, null, ended.SetResult));
        return ended.Task;
    }

    /// <summary>Checks the node's health: whether it can serve or redirect clients, and whether its disk accepts writes.</summary>
    /// <returns>A short description of the problem; null if the node is healthy.</returns>
    public async Task<string?> FindTroubleAsync()
    {
        var trouble = await AskAsync(() => DiskProblem() ?? Trouble()).ConfigureAwait(false);
        return IsReading ? "the node is still reading its data" : trouble;
    }

    /// <summary>Checks whether the node makes progress. If it does not, restart it.</summary>
    /// <returns>A short description of the problem; null if the node makes progress.</returns>
    public async Task<string?> FindStandstillAsync() => IsReading ? null : await AskAsync(static () => null).ConfigureAwait(false);

    /// <summary>Limits the size of the node's files.</summary>
    /// <param name="bytes">The limit in bytes.</param>
    public void SetQuota(long bytes) => _disk.Space.Limit = bytes;

    /// <summary>Stops the node gracefully: its writes are flushed to disk, and its connections are closed.</summary>
    public async ValueTask DisposeAsync()
    {
        _loop.Stop();
        await _loop.Ended.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _network.DisposeAsync().ConfigureAwait(false);
        _held?.Dispose();
        _disk.Dispose();
        _directory.Dispose();
        _watch.Dispose();
        _certificates?.Dispose();
        _events?.Dispose();
        _credentials?.Dispose();
    }

    private bool IsReading => _watch.IsReading && !Ended.IsCompleted;

    private static Network Connect(NodeConfig config, SystemDefinition system, Credentials? credentials, ILogger log) => new(
        new NetworkOptions
        {
            Self = Identity.From(config.Node),
            Credentials = credentials,
            Peers = config.Nodes.Keys.Where(node => node != config.Node)
                .ToDictionary(static node => node, node => config.Ways.GetValueOrDefault(node, config.Nodes[node])),
            Listen = config.Listen ?? config.Nodes[config.Node],
            Codec = system.Codec,
            MayAsk = (client, message) => system.IsForClients(message) && (credentials is null
                || (system.TryReadOperation(message, out var operation) ? client.MayAsk(operation) : client.Access == Access.All)),
            Way = (node, address) =>
                address.Equals(config.Nodes.GetValueOrDefault(node)) ? config.Ways.GetValueOrDefault(node, address) : address,
        },
        log);

    private static Credentials? CredentialsOf(NodeConfig config) =>
        config.Keys is { } keys ? new KeyFolder(keys) { Clock = config.Clock }.Load(Identity.From(config.Node)) : null;

    private static Owner OwnerOf(NodeConfig config, SystemDefinition system, Credentials? credentials) =>
        Owner.Create(system.Name, config.Node, credentials?.Cluster ?? "without keys", config.Cluster.Members) with
        {
            HasMemberChanges = system.HasMemberChanges,
        };

    /// <summary>The folder names the present members, so that a node's file may name them or those of the beginning.</summary>
    private void RememberMembers(MemberList members)
    {
        if (_watch.IsRemoved) _removed.TrySetResult();
        _disk.Call(() =>
        {
            try
            {
                _directory.Remember(members.Members.Where(static member => member.Role != MemberRole.Removed)
                    .ToDictionary(static member => member.Node.ToString(), static member => member.Address));
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                // The journal has them too, and tells them again at the next start.
                _log.MembersNotSaved(error.Message);
            }
        });
    }

    private async ValueTask<ControlMessage> ObeyAsync(ControlMessage order)
    {
        switch (order)
        {
            case AskStatus:
                return await _loop.CallAsync(Status).ConfigureAwait(false);
            case AskDetails:
                return await _loop.CallAsync(Details).ConfigureAwait(false);
            case HoldFiles:
                return await HoldFilesAsync().ConfigureAwait(false);
            case AskFilePart part:
                return new FilePart(_held is { } held && held.Number == part.Number ? held.Read(part.File, part.Offset) : []);
            case SetLink link:
                var fault = new LinkFault(
                    link.IsCut, link.IsDeaf, link.LossPerMillion, link.CopiesPerMillion, new TimeSpan(link.MinDelayTicks),
                    new TimeSpan(link.MaxDelayTicks));
                return await _loop.CallAsync(() =>
                {
                    if (link.IsCut) _cut.Add(link.Peer);
                    else _cut.Remove(link.Peer);
                    _network.SetFault(link.Peer, fault == new LinkFault() ? null : fault);
                    return new OrderDone();
                }).ConfigureAwait(false);
            case SetQuota quota:
                _disk.Space.Limit = quota.Bytes;
                return new OrderDone();
            case StopNode:
                _stopAsked.TrySetResult();
                return new OrderDone();
            default:
                throw new FrameException($"{order.GetType().Name} is not a valid order");
        }
    }

    private NodeStatus Status() => new(
        _config.Node, NodeLoop.Now - _since, _watch.Leads, [.. _network.Reached.Where(node => !_cut.Contains(node))],
        _network.Traffic.Connections, _network.Traffic.MessagesSent, _network.Traffic.MessagesReceived,
        _network.Traffic.MessagesDropped, _network.Traffic.Refused,
        _network.Traffic.BytesSent, _disk.Space.Used, _watch.DiskWritten, _watch.Syncs, _network.Struck, _node.Node.MemoryInUse);

    /// <summary>Keeps the files open for a copy, instead of those for an earlier one.</summary>
    private async Task<FilesHeld> HoldFilesAsync()
    {
        // First how far the log is decided, then the files: all of that is in them.
        var commitIndex = _watch.CommitIndex;
        var held = new TaskCompletionSource<HeldFiles>(TaskCreationOptions.RunContinuationsAsynchronously);
        await _loop.CallAsync(() => 0).ConfigureAwait(false);
        _disk.Call(() => held.SetResult(new HeldFiles(_directory.Files)));
        Interlocked.Exchange(ref _held, await held.Task.ConfigureAwait(false))?.Dispose();
        _loop.Call(() => _loop.Later(MaxHold, ReleaseFiles));
        return new FilesHeld(_held!.Number, commitIndex, _held.Names, _held.Lengths);
    }

    /// <summary>Releases files that are no longer requested: they take up disk space.</summary>
    private void ReleaseFiles()
    {
        if (_held is not { } held) return;
        if (Environment.TickCount64 - held.AskedAt < MaxHold.TotalMilliseconds) _loop.Later(MaxHold, ReleaseFiles);
        else Interlocked.CompareExchange(ref _held, null, held)?.Dispose();
    }

    private NodeDetails Details() => new()
    {
        Cut = [.. _cut],
        CanServe = CanServe(),
        Awaits = _node.Node.Awaits,
        DiskTrouble = DiskProblem(),
        DiskFree = DiskFree(),
        CommitIndex = _watch.CommitIndex,
        Members = _watch.Members,
        WritesRefused = _disk.Space.Refusals,
        WriteRefusal = FindWriteRefusal(),
        MemoryLimit = _node.Context.MemoryBudget,
        Missing = _node.Node.Missing,
    };

    /// <summary>The reason why the node cannot serve users; null if it can. On the loop.</summary>
    private string? Trouble() => _watch.IsRemoved ? "the node was removed from the cluster"
        : _node.Node.Awaits is { } awaited ? $"the node waits for {awaited}"
        : CanServe() ? null
        : "the node knows no leader";

    /// <summary>The problem with the disk; null if it accepts writes.</summary>
    private string? DiskProblem() => _disk.Trouble is not { } trouble ? null
        : trouble.IsFull ? "the disk is full"
        : $"the disk fails: {trouble.Error}";

    private string? FindWriteRefusal()
    {
        _node.Context.Clock = NodeLoop.Clock;
        return _node.Node.WriteRefusal(_node.Context);
    }

    private void LookAtRefusal()
    {
        _watch.WriteRefusal = FindWriteRefusal();
        _loop.Later(LookAtRefusalEvery, LookAtRefusal);
    }

    private bool CanServe()
    {
        _node.Context.Clock = NodeLoop.Clock;
        return _node.Node.CanServe(_node.Context);
    }

    private long DiskFree()
    {
        try
        {
            return Math.Min(new DriveInfo(_config.Data).AvailableFreeSpace, _disk.Space.Limit - _disk.Space.Used);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return 0;
        }
    }

    private async Task<string?> AskAsync(Func<string?> question)
    {
        if (Ended.IsCompleted) return "the node has stopped";
        var answer = _loop.CallAsync(question);
        await Task.WhenAny(answer, Task.Delay(MaxTurn)).ConfigureAwait(false);
        return answer.IsCompleted
            ? await answer.ConfigureAwait(false)
            : $"the node does not answer within {MaxTurn.TotalSeconds:0} s";
    }
}
