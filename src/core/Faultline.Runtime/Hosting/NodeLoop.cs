using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Faultline.Model.Operations;
using Faultline.Runtime.Storage;
using Faultline.Runtime.Transport;

namespace Faultline.Runtime.Hosting;

/// <summary>One thread on which nodes take their steps, one event after another: a server's one node, or many clients.</summary>
/// <remarks>
/// The counterpart of the simulator's world: it provides the clock, calls a handler, and carries out its effects, in that order. The
/// messages sent within one turn of the loop leave together at its end.
/// </remarks>
public sealed class NodeLoop
{
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(1);

    private readonly Mailbox _mailbox = new();
    private readonly TimerQueue _timers = new();
    private readonly Dictionary<NodeId, HostedNode> _nodes = [];
    private readonly INodeNetwork _network;
    private readonly LoopWatch _watch;
    private readonly Func<Exception, bool> _survives;
    private readonly Thread _thread;
    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _requests;
    private bool _isStopping;

    /// <summary>A loop that stands still until <see cref="Start"/>.</summary>
    /// <param name="name">The thread's name.</param>
    /// <param name="network">The network.</param>
    /// <param name="watch">The observer of the loop's events; on the loop's thread.</param>
    /// <param name="survives">
    /// Takes the exception of a node's step, and returns whether the loop goes on without the rest of that step. Default: it never does. A
    /// broken invariant always ends the loop: the state is wrong, and going on could spread it to other nodes and to the disk. A restart
    /// begins with what the disk has.
    /// </param>
    public NodeLoop(string name, INodeNetwork network, LoopWatch watch, Func<Exception, bool>? survives = null)
    {
        _network = network;
        _watch = watch;
        _survives = survives ?? (static _ => false);
        _thread = new Thread(Run) { Name = name, IsBackground = true };
    }

    /// <summary>Ends when the loop has stopped; with the exception of a node that threw one.</summary>
    public Task Ended => _ended.Task;

    /// <summary>Time by the clock that timers and histories go by, in ticks of 100 ns since the machine started.</summary>
    public static long Now => BootClock.Now;

    /// <summary>The current reading of a node's clock.</summary>
    public static LocalClock Clock => new(DateTime.UtcNow.Ticks, Now);

    /// <summary>The number of waiting events.</summary>
    public int Waiting => _mailbox.Count;

    /// <summary>Adds a node, before the loop starts.</summary>
    public HostedNode Add(Node node, NodeId id, NodeDisk? disk)
    {
        Span<byte> seed = stackalloc byte[sizeof(ulong)];
        RandomNumberGenerator.Fill(seed);
        var hosted = new HostedNode(node, new NodeContext(id, new Prng(BitConverter.ToUInt64(seed))) { DeliversOnce = true }, disk);
        _nodes.Add(id, hosted);
        _mailbox.Post(new LoopEvent(LoopEventKind.Start, hosted));
        disk?.Start(completion => _mailbox.Post(new LoopEvent(LoopEventKind.Storage, hosted, Completion: completion)));
        return hosted;
    }

    /// <summary>Lets the nodes start.</summary>
    public void Start() => _thread.Start();

    /// <summary>Stops the loop after the events that are already queued; the nodes shut down.</summary>
    public void Stop() => Call(() =>
    {
        foreach (var node in _nodes.Values) Step(node, new LoopEvent(LoopEventKind.Leave, node), default);
        _isStopping = true;
    });

    /// <summary>Runs an action on the loop, between two steps.</summary>
    public void Call(Action action) => _mailbox.Post(new LoopEvent(LoopEventKind.Call, null, What: action));

    /// <summary>Computes something on the loop, between two steps. The task never completes if the loop stops first.</summary>
    internal Task<T> CallAsync<T>(Func<T> work)
    {
        var done = new TaskCompletionSource<T>(TaskCreationOptions.RunContinuationsAsynchronously);
        Call(() => done.SetResult(work()));
        return done.Task;
    }

    /// <summary>Runs an action on the loop after a delay; to be called on the loop.</summary>
    public void Later(TimeSpan delay, Action action) => _timers.Set(action, Now + delay.Ticks);

    /// <summary>Hands a user's operation to a node.</summary>
    internal void Request(HostedNode node, PendingRequest request) =>
        _mailbox.Post(new LoopEvent(LoopEventKind.Request, node, What: request));

    /// <summary>Hands a user's operation to a node.</summary>
    public void Request(NodeId node, PendingRequest request) => Request(_nodes[node], request);

    /// <summary>Takes messages in; those for a node that is not here are dropped.</summary>
    internal void Deliver(IReadOnlyList<Envelope> envelopes)
    {
        var events = new List<LoopEvent>(envelopes.Count);
        foreach (var (from, to, message) in envelopes)
            if (_nodes.TryGetValue(to, out var node))
                events.Add(new LoopEvent(LoopEventKind.Message, node, from, message));
        _mailbox.Post(events);
    }

    /// <summary>Takes one message in.</summary>
    public void Deliver(NodeId from, NodeId to, Message message)
    {
        if (_nodes.TryGetValue(to, out var node)) _mailbox.Post(new LoopEvent(LoopEventKind.Message, node, from, message));
    }

    private void Run()
    {
#pragma warning disable CA1031 // Whatever a node throws ends the process, whose owner is told why.
        try
        {
            var events = new List<LoopEvent>(256);
            while (!_isStopping)
            {
                events = _mailbox.Take(events, new TimeSpan(_timers.Until(Now, MaxWait.Ticks)));
                var began = Now;
                foreach (ref readonly var item in CollectionsMarshal.AsSpan(events)) Handle(item);

                // A timer that is set for at once has its turn behind what has come meanwhile.
                var now = Now;
                while (_timers.TryTake(now, out var due))
                {
                    if (due.Action is { } action) action();
                    else Step(due.Node!, new LoopEvent(LoopEventKind.Timer, due.Node), due.Timer);
                }

                _network.Flush();
                if (events.Count > 0) _watch.OnTurn(events.Count, new TimeSpan(Now - began));
                events.Clear();
            }

            _ended.SetResult();
        }
        catch (Exception error)
        {
            _ended.SetException(error);
        }
#pragma warning restore CA1031
    }

    private void Handle(in LoopEvent item)
    {
        if (item.Kind == LoopEventKind.Call) ((Action)item.What!)();
        else Step(item.Node!, item, default);
    }

    private void Step(HostedNode hosted, in LoopEvent item, TimerKey timer)
    {
        var context = hosted.Context;
        context.Clock = Clock;
        try
        {
            Handle(hosted, item, timer);
            hosted.Node.CheckInvariants();
        }
        catch (Exception error) when (
            item.Kind != LoopEventKind.Start && error is not InvariantViolationException && _survives(error))
        {
            if (item.Kind == LoopEventKind.Request)
                context.Abandon(_requests, OperationOutcome.Info, $"{hosted.Id} has failed to handle it");
        }

        foreach (ref readonly var effect in context.Effects)
        {
            try
            {
                Perform(hosted, effect);
            }
            catch (Exception error) when (_survives(error))
            {
                // A message that cannot be written is lost. The other effects happen.
            }
        }

        context.Clear();
    }

    private void Handle(HostedNode hosted, in LoopEvent item, TimerKey timer)
    {
        var (node, context) = (hosted.Node, hosted.Context);
        switch (item.Kind)
        {
            case LoopEventKind.Start:
                node.OnStart(context);
                break;
            case LoopEventKind.Message:
                if (item.From.IsClient) _watch.OnAsked(item.From);
                node.OnMessage(context, item.From, (Message)item.What!);
                break;
            case LoopEventKind.Storage:
                _watch.OnStorage(hosted.Id, item.Completion);
                node.OnStorage(context, item.Completion);
                break;
            case LoopEventKind.Request:
                var request = (PendingRequest)item.What!;
                hosted.Requests.Add(++_requests, request);
                request.Invoked?.Invoke();
                node.OnRequest(context, new ClientRequest(_requests, request.Operation));
                break;
            case LoopEventKind.Leave:
                node.OnLeave(context);
                break;
            case LoopEventKind.Timer:
                node.OnTimer(context, timer);
                break;
        }
    }

    private void Perform(HostedNode hosted, in Effect effect)
    {
        switch (effect.Kind)
        {
            case EffectKind.Send:
                Send(hosted.Id, effect.To, (Message)effect.Payload!);
                break;
            case EffectKind.SetTimer:
                _timers.Set(hosted, effect.Timer, hosted.Context.Clock.GetTimestamp() + effect.Number);
                break;
            case EffectKind.CancelTimer:
                hosted.Timers.Remove(effect.Timer);
                break;
            case EffectKind.Complete:
                if (hosted.Requests.Remove(effect.Number, out var request))
                    request.Ended(new Ending(effect.Outcome, effect.Payload as OperationResult, effect.Payload as string));
                break;
            case EffectKind.Emit:
                _watch.OnEmitted(hosted.Id, effect.Event);
                break;
            case EffectKind.Members:
                var members = (MemberList)effect.Payload!;
                _network.ApplyMembers(members);
                _watch.OnMembers(hosted.Id, members);
                break;
            default:
                if (hosted.Disk is not { } disk) throw new InvalidOperationException($"{hosted.Id} has no disk");
                disk.Ask(effect);
                break;
        }
    }

    private void Send(NodeId from, NodeId to, Message message)
    {
        if (to.IsClient) _watch.OnAnswered(to);
        if (_nodes.TryGetValue(to, out var here)) _mailbox.Post(new LoopEvent(LoopEventKind.Message, here, from, message));
        else _network.Send(from, to, message);
    }
}
