using System.Text.Json.Nodes;
using Faultline.Maelstrom.Workloads;
using Faultline.Model.Operations;

namespace Faultline.Maelstrom;

/// <summary>A client that asks one node, and waits for each answer for a while.</summary>
/// <param name="names">The names of all hosts.</param>
/// <param name="workload">What it asks.</param>
/// <param name="talk">How it asks.</param>
/// <param name="server">The node.</param>
/// <param name="shared">What it shares with the nodes.</param>
/// <param name="patience">How long it waits for an answer.</param>
internal sealed class MaelstromClient(
    HostNames names, MaelstromWorkload workload, ClientTalk talk, NodeId server, Surroundings shared,
    TimeSpan patience) : Node
{
    private static readonly TimerKind Timeout = new("no answer");

    private ClientRequest? _open;
    private long _message;

    /// <summary>The type that the answer to the last request must have.</summary>
    private string _expected = "";

    /// <summary>Gets whether an operation is open.</summary>
    public bool IsWaiting => _open is not null;

    public override void OnRequest(NodeContext context, in ClientRequest request)
    {
        _open = request;
        Ask(context, talk.Begin(request.Operation));
    }

    public override void OnTimer(NodeContext context, TimerKey timer)
    {
        if (_open is not { } open || timer.Id != _message) return;
        context.Abandon(open.Id, OperationOutcome.Info, $"no answer within {Figures.Duration(patience)}");
        _open = null;
    }

    public override void OnMessage(NodeContext context, NodeId from, Message message)
    {
        if (message is not Envelope envelope) return;
        var body = envelope.Body();
        if (Json.Number(body["in_reply_to"]) is not { } number)
        {
            Complain(context, "needs a field \"in_reply_to\" with the \"msg_id\" of the request", envelope);
            return;
        }

        if (number < 1 || number > _message)
        {
            Complain(context, $"replies to nobody: no request had the \"msg_id\" {number}", envelope);
            return;
        }

        // An answer that comes too late says nothing new.
        if (_open is not { Operation: var operation } open || number != _message) return;
        if (Json.Plain(body["type"]) == "error")
        {
            var code = Json.Number(body["code"]) ?? ErrorCode.Crash;
            if (workload.ReadError(operation, code) is { } answer) context.Complete(open.Id, answer);
            else context.Abandon(
                open.Id, ErrorCode.IsDefinite(code) ? OperationOutcome.Fail : OperationOutcome.Info,
                $"error {code}{(body["text"] is { } text ? $": {Json.Plain(text)}" : "")}");
            _open = null;
            return;
        }

        try
        {
            if (Json.Plain(body["type"]) != _expected) throw new FormatException($"its field \"type\" must be \"{_expected}\"");
            var (result, next) = talk.Take(operation, body);
            if (result is null)
            {
                Ask(context, next!);
                return;
            }

            context.Complete(open.Id, result);
        }
        catch (FormatException error)
        {
            Complain(context, $"is wrong: {error.Message}", envelope);
            context.Abandon(open.Id, OperationOutcome.Info, $"a wrong answer: {error.Message}");
        }

        _open = null;
    }

    private void Ask(NodeContext context, JsonObject body)
    {
        body["msg_id"] = ++_message;
        _expected = Json.Plain(body["type"]) + "_ok";
        context.Send(server, Envelope.Create(names.Of(context.Self), names.Of(server), body));

        // The original's clients begin when the nodes are ready, so the time of a start does not count.
        var start = _message == 1 && !shared.Started.Contains(server) ? MaelstromNode.PatienceAtStart : TimeSpan.Zero;
        context.SetTimer(Timeout, start + patience, _message);
    }

    private void Complain(NodeContext context, string what, Envelope envelope) => context.Emit(
        Problem.Create($"{envelope.From} answered {names.Of(context.Self)}, and the answer {what}: {Problem.Shorten(envelope.Content)}"));
}
