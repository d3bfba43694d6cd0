using Faultline.Internet.Dns.Wire;
using Faultline.Model.Operations;

namespace Faultline.Internet.Dns.Users;

/// <summary>A user's machine: it asks one resolver after another, and waits a few seconds for each, as the C library does.</summary>
internal sealed class StubNode(DnsWorld world, NodeId self) : Node
{
    /// <summary>The number of times that each resolver is asked.</summary>
    private const int Rounds = 2;

    private static readonly TimerKind Next = new("ask the next resolver");

    private long? _request;
    private DnsQuestion? _question;
    private (int Port, int Id) _open;
    private int _tries;

    public override void OnRequest(NodeContext context, in ClientRequest request)
    {
        (_request, _tries) = (request.Id, 0);
        _question = new DnsQuestion(DnsName.Parse(((ResolveName)request.Operation).Name), DnsType.A);
        Ask(context, isStream: false);
    }

    public override void OnTimer(NodeContext context, TimerKey timer) => AskNext(context, "no resolver answered in time");

    public override void OnMessage(NodeContext context, NodeId from, Message message)
    {
        if (_request is not { } request || message is not DnsMessage { IsResponse: true } answer) return;
        if (_open != (answer.Port, answer.Id) || answer.Question != _question) return;
        if (answer.Flags.HasFlag(DnsFlags.Truncated) && !answer.IsStream)
        {
            Ask(context, isStream: true);
        }
        else if (answer.Code is DnsCode.NoError or DnsCode.NxDomain)
        {
            _request = null;
            context.CancelTimer(Next);
            var address = Array.Find(answer.Answers, static record => record.Type == DnsType.A)?.Data.ToString();
            context.Complete(request, new ResolvedName(DnsWords.Of(answer.Code), address));
        }
        else
        {
            AskNext(context, DnsWords.Of(answer.Code));
        }
    }

    private void AskNext(NodeContext context, string reason)
    {
        Invariant.Holds(_request is not null, $"resolvers are asked only for a user who waits: nobody wants {_question}");
        var request = _request.Value;
        if (++_tries < Rounds * world.Resolvers.Length)
        {
            Ask(context, isStream: false);
            return;
        }

        _request = null;
        context.CancelTimer(Next);
        context.Abandon(request, OperationOutcome.Fail, reason);
    }

    private void Ask(NodeContext context, bool isStream)
    {
        _open = (SourcePort.Draw(context.Random), context.Random.Below(1 << 16));
        context.SetTimer(Next, world.Settings.StubTimeout);
        context.Send(world.Resolvers[(Math.Abs(self.Number) + _tries) % world.Resolvers.Length], new DnsMessage
        {
            Id = _open.Id,
            Port = _open.Port,
            IsStream = isStream,
            Flags = DnsFlags.RecursionDesired,
            Question = _question,
        });
    }
}
