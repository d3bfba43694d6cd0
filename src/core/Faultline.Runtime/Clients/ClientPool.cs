using System.Net;
using Faultline.Model.Operations;
using Faultline.Runtime.Control;
using Faultline.Runtime.Hosting;
using Faultline.Runtime.Security;
using Faultline.Runtime.Transport;
using Microsoft.Extensions.Logging;

namespace Faultline.Runtime.Clients;

/// <summary>Clients of a real cluster. All of them run in this process and share one connection to each node.</summary>
public sealed class ClientPool : IAsyncDisposable
{
    private readonly Credentials? _credentials;
    private readonly Network _network;
    private readonly NodeLoop _loop;
    private readonly HostedNode[] _clients;

    private ClientPool(Credentials? credentials, Network network, NodeLoop loop, HostedNode[] clients) =>
        (_credentials, _network, _loop, _clients) = (credentials, network, loop, clients);

    /// <summary>The ids of the clients, in order.</summary>
    public IReadOnlyList<NodeId> Ids => [.. _clients.Select(static client => client.Id)];

    /// <summary>The number of clients.</summary>
    public int Count => _clients.Length;

    /// <summary>The current time for recorded operations: the time since the machine started.</summary>
    public static TimeSpan Now => new(NodeLoop.Now);

    /// <summary>The number of messages that the clients have sent.</summary>
    public long MessagesSent => _network.Traffic.MessagesSent;

    /// <summary>The number of bytes that the clients have sent and received, before encryption.</summary>
    public long Bytes => _network.Traffic.BytesSent + _network.Traffic.BytesReceived;

    /// <summary>
    /// Why no node is reachable, for example because the certificate is rejected; null if a node is reachable or it is not known yet.
    /// </summary>
    public string? Trouble => _network.Trouble;

    /// <summary>Completes when the clients have stopped; with the exception of a client whose code threw one.</summary>
    public Task Ended => _loop.Ended;

    /// <summary>Creates clients. They connect, and reconnect, automatically.</summary>
    /// <param name="system">The system.</param>
    /// <param name="options">The system's options.</param>
    /// <param name="nodes">The nodes and their addresses.</param>
    /// <param name="credentials">The clients' certificate, which the pool disposes; null for unencrypted connections.</param>
    /// <param name="count">The number of clients, 1 or more. Each has one open operation at a time.</param>
    /// <param name="log">The logger for connections.</param>
    /// <param name="first">The number of the first client. Default: a random one, so that processes do not use the same clients.</param>
    /// <returns>The clients; dispose them after use.</returns>
    /// <exception cref="SetupException">The system has no clients of its own.</exception>
    public static ClientPool Open(
        SystemDefinition system, SystemOptions options, IReadOnlyDictionary<NodeId, EndPoint> nodes, Credentials? credentials, int count,
        ILogger log, int? first = null)
    {
        ArgumentNullException.ThrowIfNull(system);
        ArgumentNullException.ThrowIfNull(nodes);
        var network = new Network(
            new NetworkOptions
            {
                Self = credentials?.Identity ?? Identity.Client,
                Credentials = credentials,
                Peers = nodes,
                Codec = system.Codec,
            },
            log);
        var loop = new NodeLoop("clients", network, new LoopWatch());

        // If two processes choose the same client ids by chance, each still recognizes its own answers.
        first ??= System.Security.Cryptography.RandomNumberGenerator.GetInt32(1, int.MaxValue - count);
        NodeId[] ids = [.. Enumerable.Range(first.Value, count).Select(NodeId.Client)];
        var cluster = new Cluster([.. nodes.Keys.Order()], ids, options);
        HostedNode[] clients =
        [
            .. ids.Select(id => loop.Add(
                system.CreateClient(cluster, id) ?? throw new SetupException($"{system.Name} has no clients that run apart from its nodes"),
                id, disk: null)),
        ];
        network.Start(loop);
        loop.Start();
        return new ClientPool(credentials, network, loop, clients);
    }

    /// <summary>Requests an operation. The client must not have another one open.</summary>
    /// <param name="client">The index of the client, from 0.</param>
    /// <param name="request">The operation and its callbacks.</param>
    public void Ask(int client, PendingRequest request)
    {
        ArgumentNullException.ThrowIfNull(request);
        request = ClientMetrics.Measured(request, Now);
        if (_credentials?.Identity is { } self && !self.MayAsk(request.Operation))
        {
            // The nodes would drop it, and the user would wait for nothing.
            _loop.Call(() =>
            {
                request.Invoked?.Invoke();
                request.Ended(new Ending(OperationOutcome.Fail, null, request.Operation is MemberOperation
                    ? $"not permitted: only {Identity.Operator} may change the members, and this is {self}"
                    : $"not permitted: {self} may {self.Access}"));
            });
            return;
        }

        _loop.Request(_clients[client], request);
    }

    /// <summary>Requests an operation and waits for its result. The client must not have another one open.</summary>
    /// <param name="client">The index of the client, from 0.</param>
    /// <param name="operation">The operation.</param>
    /// <returns>The outcome. If the code of any client throws an exception, the task fails with it: none of them goes on.</returns>
    public Task<Ending> AskAsync(int client, Operation operation)
    {
        var ended = new TaskCompletionSource<Ending>(TaskCreationOptions.RunContinuationsAsynchronously);
        Ask(client, new PendingRequest(operation, null, ended.SetResult));
        return WaitAsync(ended.Task);
    }

    /// <summary>Schedules an action on the clients' thread. It can be called from any thread.</summary>
    /// <param name="delay">The delay.</param>
    /// <param name="action">The action. It must not block.</param>
    public void Later(TimeSpan delay, Action action) => _loop.Call(() => _loop.Later(delay, action));

    /// <summary>Injects a fault into the connection from a client to a node.</summary>
    /// <param name="client">The client.</param>
    /// <param name="node">The node.</param>
    /// <param name="fault">The fault; null heals it.</param>
    public void SetFault(NodeId client, NodeId node, LinkFault? fault) => _loop.Call(() => _network.SetFault(node, fault, client));

    /// <summary>Counts the messages that injected faults have affected so far.</summary>
    /// <returns>The counts.</returns>
    public Task<StruckMessages> StruckAsync() => WaitAsync(_loop.CallAsync(() => _network.Struck));

    /// <summary>Stops the clients. Open operations get no result.</summary>
    public async ValueTask DisposeAsync()
    {
        _loop.Stop();
        await _loop.Ended.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _network.DisposeAsync().ConfigureAwait(false);
        _credentials?.Dispose();
    }

    /// <summary>Waits for a task that the loop completes, unless a client has thrown: then it never does.</summary>
    private async Task<T> WaitAsync<T>(Task<T> completed)
    {
        if (await Task.WhenAny(completed, _loop.Ended).ConfigureAwait(false) != completed) await _loop.Ended.ConfigureAwait(false);
        return await completed.ConfigureAwait(false);
    }
}
