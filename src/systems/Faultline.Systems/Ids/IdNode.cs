using Faultline.Clocks;
using Faultline.Ids;
using Faultline.Systems.Time;

namespace Faultline.Systems.Ids;

/// <summary>Generates ids. Times and numbers are reserved before use: on the node's disk, or in the store with its worker number.</summary>
internal sealed class IdNode : Node
{
    private static readonly TimerKind Due = new("next id");

    private readonly IdSettings _settings;
    private readonly Cluster _cluster;
    private readonly NodeTime _time = new();
    private readonly Reservation _reservation;
    private readonly LeasedWorker? _worker;

    /// <summary>The latest request of each client. A new request replaces the earlier one.</summary>
    private readonly SortedDictionary<NodeId, long> _waiting = [];

    private IdSource? _source;
    private TimeBound? _bound;

    public IdNode(Cluster cluster, NodeId self)
    {
        (_cluster, _settings) = (cluster, new IdSettings(cluster.Options));
        _settings.Validate();
        _reservation = new Reservation(forgets: _settings.Mistake == IdSettings.NoBound);
        if (_settings.LeasesWorkers) _worker = new LeasedWorker(cluster, self, ignoresFence: _settings.Mistake == IdSettings.NoFence);
    }

    public override long MemoryInUse => _worker?.MemoryInUse ?? 0;

    public override bool CanServe(NodeContext context) => _source is not null;

    public override void CheckInvariants()
    {
        _reservation.CheckInvariants();
        _worker?.CheckInvariants();
        Invariant.Holds(
            _source is null || _bound == CurrentBound,
            $"ids come only from times that the node holds: it has lost those up to {_bound?.Limit}");
    }

    public override void OnStart(NodeContext context)
    {
        if (_worker is not null) _worker.OnStart(context);
        else Reservation.Load(context);
    }

    public override void OnStorage(NodeContext context, in StorageCompletion completion)
    {
        if (_worker is not null) _worker.OnStorage(context, completion);
        else if (_reservation.OnStorage(context, completion)) Serve(context);
    }

    public override void OnTimer(NodeContext context, TimerKey timer)
    {
        if (timer.Kind == Due) Serve(context);
        else if (Reservation.Owns(timer)) _reservation.OnTimer(context);
        else if (_worker!.OnTimer(context, timer)) Serve(context);
    }

    public override void OnMessage(NodeContext context, NodeId from, Message message)
    {
        if (message is IdRequest request)
        {
            _waiting[from] = request.Number;
            Serve(context);
        }
        else if (message is not IdMessage && _worker?.OnMessage(context, from, message) == true)
        {
            Serve(context);
        }
    }

    private TimeBound? CurrentBound => _worker is null ? _reservation.Bound : _worker.Lease?.Bound;

    private void Serve(NodeContext context)
    {
        _time.Clock = context.Clock;
        if (SourceOf(context) is not { } source) return;
        while (_waiting.Count > 0)
        {
            var shortage = source.TryNext(out var id, out var wait);
            if (shortage != IdShortage.None)
            {
                OnShortage(context, shortage, wait);
                return;
            }

            var (client, number) = _waiting.First();
            _waiting.Remove(client);
            var (high, low) = ((ulong)(id.Order >> 64), (ulong)(id.Order & ulong.MaxValue));
            context.Emit(new NodeEvent(NodeEventKind.Issued, unchecked((long)high), low, id.Text));
            context.Send(client, new IdReply(number, id.Text));
        }
    }

    /// <summary>Gets the id source for the current reservation or worker number.</summary>
    private IdSource? SourceOf(NodeContext context)
    {
        var bound = CurrentBound;
        if (bound == _bound) return _source;
        _bound = bound;
        return _source = bound is null
            ? null
            : IdSource.Create(_settings, context.Self.Number, _cluster.Nodes.Count, _time, context.Random, bound, _worker?.Lease?.Number);
    }

    private void OnShortage(NodeContext context, IdShortage shortage, TimeSpan wait)
    {
        if (shortage == IdShortage.Bound)
        {
            if (_worker is not null) _worker.Extend(context);
            else _reservation.Extend(context, _settings.HasTime ? context.Clock.GetUtcNow().ToUnixTimeMilliseconds() : 0);
        }
        else if (_settings.Policy == IdPolicy.Wait)
        {
            context.SetTimer(Due, wait);
        }
        else
        {
            foreach (var (client, number) in _waiting) context.Send(client, new IdReply(number, null));
            _waiting.Clear();
        }
    }
}
