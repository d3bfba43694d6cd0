using Faultline.Systems.KeyValue;
using Faultline.Systems.Sessions;

namespace Faultline.Systems.Central;

/// <summary>The one server: it answers a read at once, and a write when it is on the disk.</summary>
/// <remarks>
/// If its work takes time, it handles one request after another, and <see cref="Admission"/> decides which others may wait.
/// </remarks>
/// <param name="cluster">The run's nodes, clients and options.</param>
/// <param name="store">The new store of its data.</param>
internal sealed class CentralServer(Cluster cluster, DurableStore store) : Node, IHasFacts
{
    private static readonly TimerKind WorkDone = new("work done");

    private readonly TimeSpan _work = cluster.Options.Milliseconds("work");
    private readonly Admission _admission = Admission.From(cluster.Options);
    private WaitingRequest? _inWork;

    public override void CheckInvariants() => store.CheckInvariants();

    public IEnumerable<(string Name, string Value)> Facts(LocalClock clock) => _work == TimeSpan.Zero
        ? KvMachine.FactsOf(store.Machine)
        : KvMachine.FactsOf(store.Machine).Prepend(("Queue", Figures.Count(_admission.Count, "request")));

    public override void OnStart(NodeContext context) => store.Load(context);

    public override void OnStorage(NodeContext context, in StorageCompletion completion) =>
        store.OnStorage(context, completion, (command, _, answer) =>
        {
            if (answer is not null) context.Send(command.Client, answer);
        });

    public override void OnMessage(NodeContext context, NodeId from, Message message)
    {
        if (!store.IsReady || message is not ClientMessage request) return;
        if (request is SessionRequest asked && !store.Machine.Understands(asked.Operation)) return;
        if (_work == TimeSpan.Zero) store.Serve(context, from, request);
        else if (!_admission.TryAdmit(new WaitingRequest(from, request, context.Clock.GetTimestamp()))) Refuse(context, from, request);
        else if (_inWork is null) WorkOnNext(context);
    }

    public override void OnTimer(NodeContext context, TimerKey timer)
    {
        if (store.OnTimer(context, timer)) return;
        Invariant.Holds(_inWork is not null, $"a server ends only work that it has begun: {timer} fires, and it has none");
        store.Serve(context, _inWork.Client, _inWork.Message);
        WorkOnNext(context);
    }

    private void WorkOnNext(NodeContext context)
    {
        _inWork = _admission.Next(context.Clock);
        if (_inWork is not null) context.SetTimer(WorkDone, _work);
    }

    private static void Refuse(NodeContext context, NodeId client, ClientMessage message)
    {
        if (message is OpenSession open) context.Send(client, new Busy(open.Nonce, Shortage.Queue));
        else if (message is SessionRequest request) context.Send(client, new Busy(request.Sequence, Shortage.Queue));
    }
}
