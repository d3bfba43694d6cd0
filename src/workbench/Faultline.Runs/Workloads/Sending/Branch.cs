using Faultline.Programs.Probing;
using Faultline.Programs.Protocols;
using Faultline.Programs.Sessions;
using Faultline.Programs.Snapshots;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Programs;

namespace Faultline.Workbench.Workloads.Sending;

/// <summary>One run of a project after its baseline, which code leads request by request.</summary>
/// <param name="run">The run.</param>
/// <param name="client">The user who sends the requests.</param>
/// <param name="end">What its end does; null to end the run.</param>
internal sealed class Branch(ProgramRun run, RequestClient client, Action? end = null) : IDisposable
{
    /// <summary>Many servers commit or enqueue right after their response.</summary>
    private static readonly TimeSpan Aftermath = TimeSpan.FromMilliseconds(50);

    private const int TooManyRequests = 429, RetriesOfRead = 2;

    public ProgramRun Run => run;

    public Session Session { get; } = run.Session;

    public RequestClient Client => client;

    /// <summary>Sends a step of a workload, and keeps its reply for later ones.</summary>
    /// <remarks>A read is tried again after a server error, since the first use of a connection often fails.</remarks>
    public SentStep Send(Step step)
    {
        var sent = SendOnce(step, step.Delay);
        for (var again = 0; again < RetriesOfRead && step.IsRead && sent.Reply.Status is 500 or > 501; again++)
            sent = SendOnce(step, Probe.Tick);
        return sent;
    }

    public Fetch Begin(NodeRequest request) => Session.Begin(request, client.CookiesOf(request.User));

    public Reply Send(NodeRequest request) => Session.Await(Begin(request));

    /// <summary>Sends a request, and again after a minute if the server limits the rate.</summary>
    public Reply SendPatiently(NodeRequest request)
    {
        var reply = Send(request);
        if (reply.Status != TooManyRequests) return reply;
        Session.Wait(TimeSpan.FromSeconds(61));
        return Send(request);
    }

    /// <summary>Waits until some nodes listen again, for as long as a correct one may need.</summary>
    public bool AwaitNodes(IReadOnlyCollection<NodeId> nodes)
    {
        var latest = Session.Now + RecoveryWatch.UsualPatience;
        while (!nodes.All(Session.IsUp) && Session.Now < latest && !Session.HasEnded) Session.Wait(Probe.Tick);
        return nodes.All(Session.IsUp);
    }

    /// <summary>Kills nodes, and waits until they are back.</summary>
    public void Restart(IReadOnlyList<NodeId> nodes)
    {
        Session.Inject(new CrashFault { Start = Session.Now, End = Session.Now + Probe.Tick, Nodes = nodes });
        Session.Wait(2 * Probe.Tick);
        AwaitNodes(nodes);
    }

    /// <summary>Lets time pass, and saves the run if asked to. Its execution is the same either way.</summary>
    /// <returns>The moment; null if there is no snapshot.</returns>
    public Checkpoint? Rest(TimeSpan time, bool saves)
    {
        Session.Wait(time);
        Session.Calls.Clear();
        var alarm = Session.SetAlarm(Session.Now + (2 * ProgramRun.Lead));
        var snapshot = saves && !Session.HasEnded ? run.TrySave() : null;
        Session.WaitUntil(alarm);
        return snapshot is null ? null : new Checkpoint(snapshot, alarm, client.Copy());
    }

    /// <summary>Gets a branch in the same run, with a copy of the user. The run outlives it.</summary>
    public Branch Lend(Action ended) => new(run, client.Copy(), ended);

    public void Dispose() => (end ?? run.Dispose)();

    private SentStep SendOnce(Step step, TimeSpan delay)
    {
        Session.Wait(delay);
        Session.TakeChangedFiles();
        var (start, work) = (Session.Now, Session.Work);
        client.ReadMails(step, Session.Mails);
        var request = client.Prepare(step);
        var reply = request is null ? SentStep.NotSent : SendPatiently(request);
        client.Take(step, reply);
        if (!step.IsRead) Session.Wait(Aftermath);
        return new SentStep(step, request, reply, Session.Calls.Since(start))
        {
            Work = Session.Work - work,
            ChangedFiles = Session.TakeChangedFiles(),
        };
    }
}

/// <summary>A moment from which any number of branches can go on, at a time shortly after its snapshot.</summary>
internal sealed record Checkpoint(RunSnapshot Snapshot, TimeSpan Time, RequestClient Client);

/// <summary>A step with its request, which is null if it could not be filled in, and with what it has caused.</summary>
internal sealed record SentStep(Step Step, NodeRequest? Request, Reply Reply, IReadOnlyList<MadeCall> Calls)
{
    public static Reply NotSent { get; } = new(0, "it needs a value that no earlier response has had");

    public bool HasWorked { get; init; } =
        Step is { IsRead: true, IsQuery: false } ? Reply.IsSuccess : Page.Acknowledges(Reply);

    /// <summary>Gets whether one of its calls has changed data, or may have.</summary>
    public bool HasWritten => Calls.Any(CallEffects.IsWrite);

    /// <summary>Gets the counted work that it has caused.</summary>
    public long Work { get; init; }

    /// <summary>Gets the changes of files that it makes beside those in a store. Only a study knows them.</summary>
    public IReadOnlyList<MadeCall> Files { get; init; } = [];

    /// <summary>Gets the line of a log that explains a 500; null for none, or if nobody has looked.</summary>
    public string? Log { get; init; }

    /// <summary>Gets the files that were changed meanwhile, apart from those of SQL servers.</summary>
    public IReadOnlyList<NodeFile> ChangedFiles { get; init; } = [];

    /// <summary>Gets the nodes that have served it: its own, and those that HTTP calls have reached.</summary>
    public IEnumerable<NodeId> Servers => Request is null ? [] : Calls
        .Where(static call => call.Http is not null).Select(static call => call.Point.Callee).Prepend(Request.Node);

    /// <summary>Gets whether one of its calls only passes the request on, as a proxy does.</summary>
    public bool IsRelay(MadeCall call) => call.Name == Names.OfHttp(Step.Method, Request!.Http.Target)
        && call == Calls.First(first => first.Point.Caller == call.Point.Caller);
}
