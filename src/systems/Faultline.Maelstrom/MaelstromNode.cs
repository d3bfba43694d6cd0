using System.Text.Json.Nodes;
using Faultline.Maelstrom.Measures;
using Faultline.Programs.Lines;

namespace Faultline.Maelstrom;

/// <summary>A program that is a node: it gets messages as lines, and sends each line that it writes.</summary>
/// <param name="names">The names of all hosts.</param>
/// <param name="shared">What it shares with the other nodes and the clients.</param>
/// <param name="topology">The neighbours of each node; null if the workload has none.</param>
/// <param name="latency">How long a message to or from a service takes.</param>
/// <param name="arrivals">The messages behind which reads of clients queue; null if they do not.</param>
internal sealed class MaelstromNode(
    HostNames names, Surroundings shared, JsonObject? topology, TimeSpan latency, Arrivals? arrivals) : LineNode
{
    /// <summary>The time in which a program must answer <c>init</c>.</summary>
    public static readonly TimeSpan PatienceAtStart = TimeSpan.FromSeconds(10);

    /// <summary>The client that says who is who. It only speaks at the start of a program.</summary>
    private const string Starter = "c0";

    private static readonly TimeSpan UsualStart = TimeSpan.FromSeconds(1);

    private static readonly TimerKind SlowStart = new("slow start");
    private static readonly TimerKind NoStart = new("no answer at the start");
    private static readonly TimerKind NoArrival = new("no message ahead of a read");
    private static readonly TimerKind ToService = new("request to a service");
    private static readonly TimerKind FromService = new("answer of a service");

    /// <summary>What comes before the program knows who it is, and later the reads that queue behind a message.</summary>
    private readonly Queue<Envelope> _waiting = [];
    private readonly Dictionary<long, Envelope> _toServices = [];
    private readonly Dictionary<long, Envelope> _fromServices = [];
    private long _requests;
    private long _delivered;
    private long _queues;
    private long _started;

    /// <summary>What went wrong by the last stack trace, unless the program has sent a message since.</summary>
    private string? _error;
    private State _state;

    private enum State
    {
        AwaitsInit,
        AwaitsTopology,
        IsReady,
        HasEnded,
    }

    public override bool IsStarting => _state is State.AwaitsInit or State.AwaitsTopology;

    /// <summary>The type of the request that a starting program has to answer.</summary>
    private string Awaited => _state == State.AwaitsInit ? "init" : "topology";

    public override void OnStart(NodeContext context)
    {
        _started = context.Clock.GetTimestamp();
        var init = new JsonObject
        {
            ["type"] = "init",
            ["msg_id"] = 1,
            ["node_id"] = names.Of(context.Self),
            ["node_ids"] = new JsonArray([.. names.Nodes.Select(static name => JsonValue.Create(name))]),
        };
        Deliver(Envelope.Create(Starter, names.Of(context.Self), init));
        context.SetTimer(SlowStart, UsualStart);
    }

    public override void OnMessage(NodeContext context, NodeId from, Message message)
    {
        if (message is not Envelope envelope || _state == State.HasEnded) return;
        if (from.IsClient) shared.Storm.AddRequest();
        else arrivals?.Remove(context.Self);
        if (_state != State.IsReady)
        {
            _waiting.Enqueue(envelope);
        }
        else if (from.IsClient && arrivals is not null && arrivals.AreExpected(context.Self) && envelope.TypeName() == "read")
        {
            if (_waiting.Count == 0) context.SetTimer(NoArrival, latency, ++_queues);
            _waiting.Enqueue(envelope);
        }
        else
        {
            Deliver(envelope);
            if (!from.IsClient) DeliverWaiting();
        }
    }

    public override void OnTimer(NodeContext context, TimerKey timer)
    {
        if (_state == State.HasEnded) return;
        if (timer.Kind == ToService && _toServices.Remove(timer.Id, out var request))
        {
            Ask(context, timer.Id, request);
        }
        else if (timer.Kind == FromService && _fromServices.Remove(timer.Id, out var answer))
        {
            Deliver(answer);
        }
        else if (timer.Kind == SlowStart && IsStarting)
        {
            // A short run ends before the patience does.
            context.Emit(Problem.Remark(Silence(context)));
            context.SetTimer(NoStart, PatienceAtStart - UsualStart);
        }
        else if (timer.Kind == NoStart && IsStarting)
        {
            context.Emit(Problem.Create(Silence(context)));
        }
        else if (timer.Kind == NoArrival && timer.Id == _queues && _waiting.Count > 0)
        {
            arrivals!.Clear(context.Self);
            DeliverWaiting();
        }
    }

    public override void OnLine(NodeContext context, string line)
    {
        _error = null;
        if (Read(context, line) is not { } envelope) return;
        if (envelope.To == Starter)
        {
            GoOn(context, envelope.Body());
        }
        else if (envelope.From != names.Of(context.Self) && names.Find(envelope.From) is null)
        {
            Complain(context,
                $"sent a message from \"{Problem.Shorten(envelope.From)}\", and there is no such node or client", line);
        }
        else if (shared.Services.ContainsKey(envelope.To))
        {
            context.Emit(Traffic.Count(2));
            _toServices[++_requests] = envelope;
            context.SetTimer(ToService, latency, _requests);
        }
        else if (names.Find(envelope.To) is { } receiver)
        {
            context.Send(receiver, envelope);
            if (receiver.IsClient) return;
            context.Emit(Traffic.Count(1));
            arrivals?.Add(receiver);
            if (shared.Storm.Add(envelope, context.Clock.GetElapsedTime(_started)) is { } storm)
                context.Emit(Problem.Urgent(storm));
        }
        else
        {
            Complain(context,
                $"sent a message to \"{Problem.Shorten(envelope.To)}\", and there is no such node or client", line);
        }
    }

    public override void OnStackTrace(NodeContext context, string line)
    {
        _error = line;
        context.Emit(Problem.Remark($"{names.Of(context.Self)} wrote a stack trace to its standard error: {Problem.Shorten(line)}"));
    }

    public override void OnEnd(NodeContext context, LineProgramEnd end)
    {
        _state = State.HasEnded;
        if (end.Unfinished.Length > 0)
            Complain(context, "wrote a last line without its end: write a newline after each message", end.Unfinished);
        var words = (_error ?? end.LastError) is { Length: > 0 } error ? $": {Problem.Shorten(error)}" : "";
        context.Emit(Problem.Create($"{names.Of(context.Self)} ended with exit code {end.ExitCode}{words}"));
    }

    /// <summary>The program has answered what it must know before it gets anything else.</summary>
    private void GoOn(NodeContext context, JsonObject answer)
    {
        var type = Json.Plain(answer["type"]);
        if (_state == State.AwaitsInit && type == "init_ok" && topology is not null)
        {
            _state = State.AwaitsTopology;
            var body = new JsonObject { ["type"] = "topology", ["msg_id"] = 2, ["topology"] = topology.DeepClone() };
            Deliver(Envelope.Create(Starter, names.Of(context.Self), body));
        }
        else if ((_state == State.AwaitsInit && type == "init_ok") || (_state == State.AwaitsTopology && type == "topology_ok"))
        {
            _state = State.IsReady;
            shared.Started.Add(context.Self);
            DeliverWaiting();
        }
        else if (IsStarting)
        {
            var what = type == "error" ? "refused to start" : $"must answer \"{Awaited}\" with the type \"{Awaited}_ok\"";
            Complain(context, what, answer.ToJsonString(Json.Options));
        }
    }

    private string Silence(NodeContext context) => $"{names.Of(context.Self)} has not answered \"{Awaited}\": " + (
        Unfinished.Length > 0 ? $"write a newline after each message: {Problem.Shorten(Unfinished)}"
        : _error is not null ? $"it wrote a stack trace: {Problem.Shorten(_error)}"
        : "answer it, and flush the standard output after each message");

    private void Deliver(Envelope envelope) => Write(envelope.Line(_delivered++));

    private void DeliverWaiting()
    {
        while (_waiting.TryDequeue(out var waiting)) Deliver(waiting);
    }

    private void Ask(NodeContext context, long number, Envelope request)
    {
        var body = request.Body();
        JsonObject? answer;
        try
        {
            answer = shared.Services[request.To].Answer(request.From, body, context.Random);
        }
        catch (FormatException error)
        {
            Complain(context, $"sent a request that {request.To} does not understand: {error.Message}", request.Content);
            return;
        }

        if (answer is null)
        {
            Complain(context, $"sent a request that {request.To} does not know", request.Content);
            return;
        }

        answer["in_reply_to"] = body["msg_id"]?.DeepClone();
        _fromServices[number] = Envelope.Create(request.To, request.From, answer);
        context.SetTimer(FromService, latency, number);
    }

    private Envelope? Read(NodeContext context, string line)
    {
        try
        {
            return Envelope.Read(names.Of(context.Self), line);
        }
        catch (FormatException error)
        {
            Complain(context, error.Message, line);
            return null;
        }
    }

    private void Complain(NodeContext context, string what, string line) =>
        context.Emit(Problem.Create($"{names.Of(context.Self)} {what}: {Problem.Shorten(line)}"));
}
