using Faultline.Model.Clocks;
using Faultline.Model.Messages;
using Faultline.Model.Nodes;
using Faultline.Model.Operations;
using Faultline.Model.Randomness;
using Faultline.Model.Storage;
using Faultline.Model.Systems;

namespace Faultline.Internet.Tests;

/// <summary>
/// A few nodes without any workload. Messages take 1 ms each way; the test decides which ones are lost, and advances the time.
/// </summary>
internal sealed class StillWorld
{
    private static readonly long Start = new DateTime(2026, 1, 1, 0, 0, 0, DateTimeKind.Utc).Ticks;

    private readonly PriorityQueue<Action, (long Due, long Number)> _events = new();
    private readonly SortedDictionary<NodeId, (Node Node, NodeContext Context)> _nodes = [];
    private readonly SystemDefinition _system;
    private readonly Cluster _cluster;
    private readonly Dictionary<(NodeId Node, TimerKey Timer), long> _timers = [];
    private readonly Dictionary<(NodeId Node, string File), List<byte>> _files = [];
    private long _number;

    public StillWorld(SystemDefinition system, Cluster cluster, ulong seed = 1, bool hasClients = true)
    {
        (_system, _cluster) = (system, cluster);
        foreach (var id in cluster.Nodes.Concat(hasClients ? cluster.Clients : []))
        {
            foreach (var file in system.Format(cluster, id)) _files[(id, file.File.Name)] = [.. file.Bytes.Span];
            _nodes.Add(id, (Create(id), new NodeContext(id, Prng.Stream(seed, "node", id.Number))));
        }

        foreach (var (id, (node, _)) in _nodes) Step(id, context => node.OnStart(context));
        Pass(TimeSpan.FromSeconds(1));
    }

    public TimeSpan Now { get; private set; } = TimeSpan.FromSeconds(1);

    /// <summary>The sent messages, in order.</summary>
    public List<(NodeId From, NodeId To, Message Message)> Sent { get; } = [];

    /// <summary>The time at which each of them was sent.</summary>
    public List<TimeSpan> SentAt { get; } = [];

    public List<(NodeId Node, NodeEvent Event)> Events { get; } = [];

    /// <summary>Decides which messages are lost.</summary>
    public Func<NodeId, NodeId, Message, bool> IsLost { get; set; } = static (_, _, _) => false;

    /// <summary>Replaces a message in flight.</summary>
    public Func<Message, Message> Rewrite { get; set; } = static message => message;

    /// <summary>Answers messages to hosts that are not here; null for no answer.</summary>
    public Func<Message, Message?> Outside { get; set; } = static _ => null;

    /// <summary>Called after each step of a node.</summary>
    public Action<NodeId>? Stepped { get; set; }

    /// <summary>The outcome of each request that has ended.</summary>
    public Dictionary<long, (OperationOutcome Outcome, object? Payload)> Ended { get; } = [];

    /// <summary>Advances the time, and handles all events that are due.</summary>
    public void Pass(TimeSpan time)
    {
        var end = Now + time;
        while (_events.TryPeek(out var action, out var at) && at.Due <= end.Ticks)
        {
            _events.Dequeue();
            Now = new TimeSpan(Math.Max(Now.Ticks, at.Due));
            action();
        }

        Now = end;
    }

    /// <summary>Replaces the content of a node's file.</summary>
    public void Overwrite(NodeId id, string file, byte[] bytes) => _files[(id, file)] = [.. bytes];

    /// <summary>Kills the process of a node, and restarts it at once. Its written data survives.</summary>
    public void Kill(NodeId id)
    {
        _nodes[id] = (Create(id), new NodeContext(id, _nodes[id].Context.Random));
        foreach (var timer in _timers.Keys.Where(key => key.Node == id).ToArray()) _timers.Remove(timer);
        Step(id, context => _nodes[id].Node.OnStart(context));
    }

    /// <summary>Delivers a message to a node as if another host had sent it.</summary>
    public void Deliver(NodeId from, NodeId to, Message message) => Step(to, context => _nodes[to].Node.OnMessage(context, from, message));

    /// <summary>Sends an operation to a node or client, and waits for its end.</summary>
    public (OperationOutcome Outcome, object? Payload) Ask(NodeId node, Operation operation)
    {
        var request = Begin(node, operation);
        for (var waited = 0; !Ended.ContainsKey(request) && waited < 60_000; waited++) Pass(TimeSpan.FromMilliseconds(1));
        return Ended[request];
    }

    /// <summary>Sends an operation to a node or client.</summary>
    /// <returns>The number under which <see cref="Ended"/> will have its outcome.</returns>
    public long Begin(NodeId node, Operation operation)
    {
        var request = ++_number;
        Step(node, context => _nodes[node].Node.OnRequest(context, new ClientRequest(request, operation)));
        return request;
    }

    private Node Create(NodeId id) => id.IsClient ? _system.CreateClient(_cluster, id)! : _system.CreateNode(_cluster, id);

    private void At(long due, Action action) => _events.Enqueue(action, (due, ++_number));

    private void Step(NodeId id, Action<NodeContext> step)
    {
        var context = _nodes[id].Context;
        context.Clock = new LocalClock(Start + Now.Ticks, Now.Ticks);
        step(context);
        _nodes[id].Node.CheckInvariants();
        var effects = context.Effects.ToArray();
        context.Clear();
        foreach (var effect in effects) Perform(id, effect);
        Stepped?.Invoke(id);
    }

    private void Perform(NodeId id, Effect effect)
    {
        switch (effect.Kind)
        {
            case EffectKind.Send:
                var message = (Message)effect.Payload!;
                Sent.Add((id, effect.To, message));
                SentAt.Add(Now);
                if (_nodes.ContainsKey(effect.To) && !IsLost(id, effect.To, message))
                    At(Now.Ticks + TimeSpan.TicksPerMillisecond, () => Deliver(id, effect.To, Rewrite(message)));
                else if (Outside(message) is { } answer)
                    At(Now.Ticks + TimeSpan.TicksPerMillisecond, () => Deliver(effect.To, id, answer));
                break;
            case EffectKind.SetTimer:
                var setting = ++_number;
                _timers[(id, effect.Timer)] = setting;
                At(Now.Ticks + effect.Number, () =>
                {
                    if (_timers.GetValueOrDefault((id, effect.Timer)) != setting) return;
                    _timers.Remove((id, effect.Timer));
                    Step(id, context => _nodes[id].Node.OnTimer(context, effect.Timer));
                });
                break;
            case EffectKind.CancelTimer:
                _timers.Remove((id, effect.Timer));
                break;
            case EffectKind.Complete:
                Ended[effect.Number] = (effect.Outcome, effect.Payload);
                break;
            case EffectKind.Emit:
                Events.Add((id, effect.Event));
                break;
            case EffectKind.Write:
                if (!_files.TryGetValue((id, effect.File.Name), out var written)) _files.Add((id, effect.File.Name), written = []);
                written.RemoveRange((int)effect.Number, written.Count - (int)effect.Number);
                written.AddRange(effect.Bytes.Span);
                break;
            case EffectKind.Replace or EffectKind.Read or EffectKind.Sync:
                var isRead = effect.Kind == EffectKind.Read;
                if (effect.Kind == EffectKind.Replace) _files[(id, effect.File.Name)] = [.. effect.Bytes.Span];
                var isThere = _files.TryGetValue((id, effect.File.Name), out var bytes);
                var completion = new StorageCompletion(
                    isRead ? StorageRequest.Read : effect.Kind == EffectKind.Sync ? StorageRequest.Sync : StorageRequest.Replace, effect.File, effect.Number,
                    isThere ? StorageStatus.Ok : StorageStatus.Missing, isRead && isThere ? bytes!.ToArray() : default);
                var asker = _nodes[id].Node;
                At(Now.Ticks + 1, () =>
                {
                    if (_nodes[id].Node == asker) Step(id, context => asker.OnStorage(context, completion));
                });
                break;
            default:
                throw new NotSupportedException($"{effect.Kind} is not needed yet");
        }
    }
}
