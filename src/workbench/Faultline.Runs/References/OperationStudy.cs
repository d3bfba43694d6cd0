using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Judging.Data;
using Faultline.Workbench.Workloads;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.References;

/// <summary>What one operation does without faults: never, once, twice, and beside others.</summary>
/// <remarks>Each of these references is a branch of its own, and runs when it is first needed.</remarks>
internal sealed partial class OperationStudy
{
    /// <summary>It is repeated at most so often to find the limit of a stock or a quota.</summary>
    private const int MaxRepeats = 12;

    /// <summary>Such repetitions are worth at most so much counted work.</summary>
    private const long WorkOfRepeats = 4_000;

    /// <summary>If no call is known to write, so many of the last ones are held and broken.</summary>
    private const int MaxSuspects = 3;

    private static readonly TimeSpan BetweenLooks = TimeSpan.FromSeconds(2);

    private readonly ConcurrentDictionary<string, Lazy<SerialRun>> _runs = [];
    private readonly RequestClient _client;
    private DataObserver? _observer;
    private DataJudge? _judge;

    /// <summary>The logs to which it appends, and from which other reads take data, such as a ledger.</summary>
    private HashSet<string> _shownLogs = [];

    /// <summary>The calls that may have changed the data, if none is known to.</summary>
    private List<MadeCall> _suspects = [];

    private OperationStudy(Rehearsal rehearsal, SentStep sent, TimeSpan start, RequestClient client)
    {
        Rehearsal = rehearsal;
        Sent = sent;
        Start = start;
        Move = new Move(sent.Step.Name);
        Success = new SuccessShape([sent.Reply], sent.Request?.Http.Body ?? "");
        Varied = new VariedReferences(this);
        OneReplica = new OneReplica(this);
        Often = new(Varied.LookAfterMany);
        Restarted = new(Varied.LookAfterRestarts);
        PassingColumns = new(Varied.FindPassingColumns);
        _client = client;
    }

    public Rehearsal Rehearsal { get; }

    public Move Move { get; }

    public Step Step => Sent.Step;

    /// <summary>Gets the first request, with all calls until the project had settled.</summary>
    public SentStep Sent { get; }

    /// <summary>Gets when that request was sent.</summary>
    public TimeSpan Start { get; }

    /// <summary>Gets how often it works before it is refused; null if no refusal was seen.</summary>
    public int? Limit { get; private set; }

    /// <summary>Gets why its data cannot be checked; null if it can.</summary>
    public WriteGap? Obstacle => _observer switch
    {
        null => WriteGap.FailsAlone,
        { SeesEffects: false } => WriteGap.NoVisibleEffect,
        _ => null,
    };

    /// <summary>Gets why its experiments cannot check it fully; null if they can.</summary>
    public WriteGap? Gap
    {
        get
        {
            if (Obstacle is not null) return Obstacle;
            if (HasKnownWrite) return null;

            // Something has changed what a read shows, and an experiment may have missed it.
            var hasCalls = Sent.Calls.Any(call => !Sent.IsRelay(call) && !Rehearsal.Branches.Idle.Has(call));
            return hasCalls ? WriteGap.NoWritingCall : WriteGap.NoCalls;
        }
    }

    /// <summary>Gets whether statuses alone can show a race, as when two sign-ups get the same name.</summary>
    public bool ExcludesItself => Limit is not null && !Step.IsDeletion;

    public DataObserver Observer => _observer ?? throw new InvalidOperationException(Obstacle?.Describe());

    public DataJudge Judge => _judge ?? throw new InvalidOperationException(Obstacle?.Describe());

    /// <summary>Gets what its replies look like when it has worked.</summary>
    public SuccessShape Success { get; private set; }

    public VariedReferences Varied { get; }

    public OneReplica OneReplica { get; }

    /// <summary>Gets what its repetition has shown; null if it does not work.</summary>
    public SeenRefusal? Refusal { get; private set; }

    /// <inheritdoc cref="RetriedWrite.Passing"/>
    public Lazy<IReadOnlySet<Column>> PassingColumns { get; }

    /// <inheritdoc cref="VariedReferences.LookAfterMany"/>
    public Lazy<Observation> Often { get; }

    /// <inheritdoc cref="ReservedBlocks.Restarted"/>
    public Lazy<Observation?> Restarted { get; }

    public SerialRun Never => Run([]);

    public SerialRun Once => Run([Move]);

    public SerialRun Twice => Run([Move, Move]);

    /// <summary>Gets the calls that make its changes durable or may do so, apart from those in logs.</summary>
    public List<MadeCall> Durable => [.. CallEffects.Durable(Sent.Calls, IsKnownWrite), .. _suspects];

    /// <summary>Gets whether one of its calls is known to change the data.</summary>
    public bool HasKnownWrite => CallEffects.Durable(Sent.Calls, IsKnownWrite).Exists(call => !Sent.IsRelay(call));

    /// <summary>Gets the time without writes after which its work is done.</summary>
    public TimeSpan Quiet =>
        Rehearsal.Sweep?.Quiet ?? (HasJob ? Rehearsal.Branches.Idle.Horizon : TimeSpan.FromSeconds(3));

    /// <summary>Gets the number of values in its references so far.</summary>
    public long Size => _runs.Values.Where(static run => run.IsValueCreated)
        .Sum(static run => run.Value.Data.Records.Sum(static record => (long)record.Fields.Count));

    /// <summary>Gets whether it changes rows that none of the chosen reads shows.</summary>
    private bool HasHiddenEffect =>
        !Observer.SeesEffects && Judge.Views.Any(static view => view is { Kind: ViewKind.Table, IsOnTheSide: false });

    private bool HasJob => Sent.Calls.Any(call => Rehearsal.IsWork(call) && IsInBackground(call));

    /// <summary>Gets the time within which it gets to any of its calls.</summary>
    public TimeSpan Patience => Sent.Reply.Duration + (3 * Quiet);

    /// <summary>Gets the calls of its job from the first that finds work on; none if no job writes.</summary>
    public List<MadeCall> JobCalls => Durable.Exists(IsInBackground)
        ? [.. Sent.Calls.Where(call => IsInBackground(call) && !Rehearsal.Branches.Idle.Has(call))]
        : [];

    /// <summary>Sends an operation, and runs its references "never", "once" and "twice".</summary>
    public static OperationStudy Of(Rehearsal rehearsal, Step step)
    {
        OperationStudy study;
        using (var branch = rehearsal.Open(step))
        {
            var (client, start) = (branch.Client.Copy(), branch.Session.Now);
            var sent = SendAndSettle(rehearsal, branch, step);
            study = new OperationStudy(rehearsal, sent, start, client);
            if (!sent.HasWorked || rehearsal.Sweep?.Admit(study) == false) return study;
            study._observer = new DataObserver(rehearsal, sent, [sent.Reply, study.Repeat(branch)], branch.Client);
            study.Refusal = SeenRefusal.Of(branch, sent, isRefused: study.Limit is not null);
        }

        study.RunFirstReferences();
        if (study.HasHiddenEffect && study.Observer.Widen(study.Sent.Request!)) study.RunFirstReferences();
        study.FindWrites();
        return study;
    }

    public static string KeyOf(IEnumerable<Move> moves, MaskReason? variation) =>
        $"{variation} {string.Join(' ', moves)}";

    /// <summary>Gets the time after which a request that overlaps with it counts as blocked.</summary>
    public TimeSpan PatienceWithPartner(Session session) =>
        (2 * Sent.Reply.Duration) + TimeSpan.FromSeconds(session.IsLive ? 1.5 : 0.2);

    /// <inheritdoc cref="LocalWrites.Since"/>
    public List<MadeCall> CallsSince(Session session, TimeSpan start) => LocalWrites.Since(Sent, session, start);

    /// <summary>Gets whether a call changes its data, or may do so.</summary>
    public bool Matters(MadeCall call) => IsKnownWrite(call) || _suspects.Contains(call);

    /// <summary>Gets whether one of its calls belongs to a job, for which the response does not wait.</summary>
    public bool IsInBackground(MadeCall call) => call.Time > Start + Sent.Reply.Duration
        || (call.Point.Caller != Sent.Request?.Node && Sent.Calls.All(
            other => other.IsLocal || other.Point.Callee != call.Point.Caller));

    /// <summary>
    /// Gets whether a broker or a poll can hand out its job again, unlike a queue in a server's memory.
    /// </summary>
    public bool MayRepeatJob(NodeId worker) =>
        worker != Sent.Request?.Node || Durable.Exists(static call => !call.IsSql)
        || Durable.Exists(call => Rehearsal.Branches.Idle.Polls(worker, call.Point.Callee));

    /// <summary>Gets the request of another step in the same state; null if it lacks a value.</summary>
    public NodeRequest? Prepare(Step other) => _client.Prepare(other);

    /// <inheritdoc cref="VariedReferences.Run"/>
    public SerialRun Run(IReadOnlyList<Move> moves, MaskReason? variation = null) =>
        _runs.GetOrAdd(KeyOf(moves, variation), _ => new(() => Varied.Run(moves, variation))).Value;

    /// <inheritdoc cref="VariedReferences.RunHastily"/>
    public SerialRun RunHastily(IReadOnlyList<Move> moves) =>
        _runs.GetOrAdd($"hasty{KeyOf(moves, null)}", _ => new(() => Varied.RunHastily(moves))).Value;

    /// <summary>Lets all later looks of a sweep send no reads, and leaves out the tables that cannot accuse.</summary>
    public void LookOnlyAtRows()
    {
        var written = Sent.Calls.Where(Matters).SelectMany(static call => call.Tables).ToHashSet();
        Observer.KeepOnlyRows(table => written.Contains(table)
            || !(Rehearsal.IsOnTheSide(table, Step) || Rehearsal.Branches.Idle.Changes(table)));
        foreach (var (key, run) in _runs)
        {
            var rows = Observer.Restrict(run.Value.Data) with { Calls = [], Failed = [] };
            _runs[key] = new(run.Value with { Data = rows });
        }
    }

    private static SentStep SendAndSettle(Rehearsal rehearsal, Branch branch, Step step)
    {
        var (start, work) = (branch.Session.Now, branch.Session.Work);
        branch.Session.TakeChangedFiles();
        var request = branch.Client.Prepare(rehearsal.StepOf(step.Name));
        var reply = request is null ? SentStep.NotSent : branch.Send(request);
        work = branch.Session.Work - work;
        if (reply.IsSuccess) rehearsal.Settle(branch, rehearsal.Branches.Idle.Horizon);
        var sent = new SentStep(step, request, reply, branch.Session.Calls.Since(start))
        {
            Work = work,
            ChangedFiles = branch.Session.TakeChangedFiles(),
        };
        return LocalWrites.AddTo(sent, rehearsal, branch.Session, start);
    }

    private bool IsKnownWrite(MadeCall call)
    {
        var subject = call.SubjectOf() ?? "";
        return Rehearsal.IsWork(call) && (_shownLogs.Contains(subject) || !Rehearsal.IsOnTheSide(subject, Step));
    }

    /// <returns>The reply to the second request.</returns>
    private Reply Repeat(Branch branch)
    {
        var second = branch.Send(Sent.Request!);
        var (last, count) = (second, 1);
        for (; Page.StatusOf(last) is >= 200 and < 400 && IsWorthRepeating(count); count++)
            last = branch.Send(Sent.Request!);
        Limit = Page.StatusOf(last) is >= 400 and < 500 and not 429 ? count : null;
        return second;
    }

    private bool IsWorthRepeating(int count) =>
        Step.Method == "POST" && count < MaxRepeats && count * Sent.Work < WorkOfRepeats;

    private void RunFirstReferences()
    {
        List<SerialRun> runs;
        (Observation First, Observation Again) looks;
        using (var branch = Rehearsal.Open(Step))
        {
            var trial = new DataTrial(this, branch, [Move]);
            Observer.CheckGuesses(branch);
            runs = [trial.Conclude()];

            // If the reads in between have ended the session, "twice" needs a branch of its own.
            while (runs.Count == 1 || (runs.Count == 2 && !trial.HasNewSession))
            {
                trial.SendAndSettle(Move);
                runs.Add(trial.Conclude());
            }

            // What has changed may have changed by itself, or by the reads.
            Observer.KeepReads([.. DataJudge.Of(runs[0].Data, runs[1].Data, runs[^1].Data, looks: null).Views]);
            branch.Session.Wait(BetweenLooks);
            looks = (Observer.Restrict(runs[^1].Data), trial.Conclude().Data);
        }

        if (runs.Count == 2) runs.Add(Varied.Run([Move, Move], variation: null));
        var data = runs.ConvertAll(run => Observer.Restrict(run.Data));
        _judge = DataJudge.Of(data[0], data[1], data[2], looks);
        Observer.Narrow([.. _judge.Views], data[1]);
        foreach (var run in runs) _runs[KeyOf(run.Moves, null)] = new(run with { Data = Observer.Restrict(run.Data) });

        // A reply is a success if its request has changed the data.
        var second = Twice.Replies[^1];
        if (Page.Acknowledges(second) && !_judge.Judge(Twice.Data, [Once]).LooksRight)
            Success = Success with { Samples = [Sent.Reply, second] };
    }

    /// <summary>Lets the data decide which calls write, where their names say too little.</summary>
    private void FindWrites()
    {
        if (Obstacle is not null) return;
        var reads = Once.Data.Calls.Where(read => read.View is { Kind: not ViewKind.Page, IsOnTheSide: false }
            && Observer.Reads.Any(kept => kept.View == read.View));
        var words = reads.SelectMany(static read => Identifier.Matches(read.Call.Text))
            .Select(static word => word.Value);
        var appended = Sent.Calls.Where(static call => call.Name.StartsWith("INSERT", StringComparison.Ordinal));
        _shownLogs = [.. appended.Select(CallEffects.SubjectOf).OfType<string>().Intersect(words)];
        if (HasKnownWrite) return;

        _shownLogs = [.. Sent.Calls.Where(Rehearsal.IsWork).Select(CallEffects.SubjectOf).OfType<string>()];
        if (HasKnownWrite) return;
        var ofStores = Sent.Calls.Where(call => call.Http is null && !Rehearsal.Branches.Idle.Has(call));
        _suspects = [.. ofStores.TakeLast(MaxSuspects)];
    }

    [GeneratedRegex(@"\w+")]
    private static partial Regex Identifier { get; }
}
