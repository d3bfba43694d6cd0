using Faultline.Model.Messages;
using Faultline.Model.Nodes;
using Faultline.Model.Storage;
using Faultline.Model.Systems;
using Faultline.Systems.Journals;

namespace Faultline.Workbench.Tests.Runs;

/// <summary>The template's system with the journaled server of docs/reference/node-storage.md.</summary>
/// <param name="waits">Whether an answer waits until its record is durable.</param>
internal sealed class JournaledTickets(bool waits = true) : SystemDefinition
{
    private static readonly Company_System1 Office = new();

    public override string Name => "journaled-tickets";

    public override string Summary => "";

    public override string Source => "";

    public override MessageCodec Codec => Office.Codec;

    public override IReadOnlyList<Promise> Promises(Cluster cluster) => Office.Promises(cluster);

    public override IReadOnlyList<InitialFile> Format(Cluster cluster, NodeId self) =>
        self.IsClient ? [] : [new InitialFile(Server.File, FrameFile.Format())];

    public override Node CreateNode(Cluster cluster, NodeId self) => new Server(waits);

    public override Node CreateClient(Cluster cluster, NodeId self) => Office.CreateClient(cluster, self);

    public override Workload CreateWorkload(Cluster cluster) => Office.CreateWorkload(cluster);

    private sealed class Server(bool waits) : Node
    {
        public static readonly StorageFile File = new("tickets");

        private readonly Journal<TicketGiven> _journal = new(File);
        private long? _last;

        public override void OnStart(NodeContext context) => _journal.Load(context);

        public override void OnMessage(NodeContext context, NodeId from, Message message)
        {
            if (_last is not { } last || message is not TicketWanted wanted) return;
            var ticket = new TicketGiven(wanted.Request, last + 1);
            _last = ticket.Number;
            var position = _journal.Append(context, ticket);
            _journal.SendWhenDurable(context, waits ? position : 0, from, ticket);
        }

        public override void OnStorage(NodeContext context, in StorageCompletion completion)
        {
            if (_last is not null) _journal.OnStorage(context, completion);
            else if (_journal.Recover(context, completion) is { } recovered)
                _last = recovered.Records is [.., var newest] ? newest.Number : 0;
        }

        public override void OnTimer(NodeContext context, TimerKey timer) => _journal.OnTimer(context);
    }
}
