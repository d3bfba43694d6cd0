using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;
using Faultline.Checking.Verdicts;
using Faultline.Model.Messages;
using Faultline.Model.Nodes;
using Faultline.Model.Operations;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Tracing;
using Faultline.Simulation.Worlds;
using Faultline.Systems.Streams;
using Faultline.Web.Runs;
using Faultline.Workbench.Cap;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Stepping;

namespace Faultline.Browser.Tests;

/// <summary>Computes the figures of the lessons from the history and the trace of a run.</summary>
internal sealed class RunFigures(CompletedRun run)
{
    /// <summary>What the student chooses in the lesson on reliability: the restarts in a month, and the SLO.</summary>
    private const double Restarts = 120, Objective = 99.99;

    private static readonly string[] Words = ["old", "new", "newer", "newest"];

    /// <summary>Several figures need the same seeds.</summary>
    private static readonly ConditionalWeakTable<CompletedRun, StrongBox<double>> Means = [];

    private readonly IReadOnlyList<ClientAnswer> _all = ClientAnswer.From(run);
    private readonly IReadOnlyList<Fault> _faults = run.Setup.Plan.Faults;
    private readonly TimeSpan _end = run.Report.VirtualTime;

    /// <summary>The median latency of all but reads, in seconds.</summary>
    public double Median =>
        MiddleOf([.. Answered.Where(static one => one.Entry.Operation is not KvGet).Select(LatencyOf).Order()]);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private IEnumerable<ClientAnswer> Answered => _all.Where(static one => one.Entry.IsAnswered);

    private IEnumerable<ClientAnswer> Reads => Answered.Where(static one => one.Entry.Operation is KvGet);

    private List<string> Written =>
        [.. _all.Select(static one => one.Entry.Operation).OfType<KvPut>().Select(static put => put.Value)];

    /// <summary>The operations that were wanted, except those that are open for a moment when the run ends.</summary>
    private int Judged => run.Report.Wanted.Count(time => !IsLast(time))
        + _all.Count(one => one.Answered is not null && IsLast(one.Entry.Scheduled));

    private int Failed => Judged - _all.Count(IsInTime);

    /// <summary>The share of a month's operations that fail, in percent.</summary>
    private double MonthlyLoss => 100 * Restarts * MeanFailures / ((double)run.Setup.Settings.Rate * 30 * 24 * 3600);

    private double MeanFailures => Means.GetValue(run, static shown => new(Enumerable.Range(1, AvailabilityJson.Seeds)
        .Select(seed => RunSetup.Create(shown.Setup.Settings with { Seed = (ulong)seed }, shown.Setup.Plan))
        .Average(static setup => new RunFigures(Runner.Run(setup, new RunOptions())).Failed))).Value;

    /// <summary>The first read of an old value, or else the last read.</summary>
    private ClientAnswer Read => Reads.FirstOrDefault(IsOld, Reads.Last());

    private ClientAnswer Write => Answered.Last(one => one.Entry.Operation is KvPut && one.Answered <= Read.Asked);

    private Fault? Partition => _faults.OfType<PartitionFault>().FirstOrDefault();

    /// <summary>With a partition, only the operations during it are counted.</summary>
    private IEnumerable<ClientAnswer> Counted => _all.Where(
        one => Partition is not { } cut || (one.Entry.Scheduled >= cut.Start && one.Entry.Scheduled < cut.End));

    public Figure Of(string name) => name switch
    {
        "share" => new Figure([100.0 * (Judged - Failed) / Judged], Tolerance: 0.1),
        "none" => Figure.Exactly(Partition is null ? Failed : Counted.Count(static one => !IsInTime(one))),
        "old" => Figure.Exactly(Counted.Count(IsOld)),
        "median" => Figure.Rounded(Median),
        "pause" or "longest" => Figure.Rounded(LongestSilence()),
        "sli" => new Figure([100 - MonthlyLoss], Tolerance: 1e-3),
        "failures" => Figure.Rounded(MeanFailures),
        "during" => ShareBetween(_faults[0].Start, _faults[0].End),
        "afterwards" => ShareBetween(_faults[0].End, _end - ClientAnswer.Patience),
        "queued" => Figure.Rounded(LongestQueue(), slack: 1),
        "retransmitted" => Figure.Exactly(RetransmissionsOfFirstTransfer()),
        "spent" => Figure.Rounded(100 * MonthlyLoss / (100 - Objective)),
        "cost" => new Figure([(double)run.Report.Network.Sent / Judged], Tolerance: 0.5),
        "check" => Figure.Words(run.Report.Promises.Any(static one =>
            one is { Name: not "progress", Result.Verdict: Verdict.Broken }) ? "wrong data" : "nothing wrong"),
        "read" => Quoted(ValueOf(Read)),
        "write" => Quoted(((KvPut)Write.Entry.Operation).Value),
        "slowest" => Figure.Rounded(LatencyOf(Write)),
        "wrong" => Share(Reads.Where(one => one.Entry.Scheduled >= _faults[^1].Start),
            one => IsOld(one) || !Written.Contains(ValueOf(one))),
        "lost" => Lost(),
        "repeated" => Repeated(),
        "heard" => new Figure([Watch().LastHeard.TotalSeconds], Tolerance: 0.005),
        "moved" => Figure.Exactly(Watch().KeysOfNewest.Count, run.Setup.Cluster.Options.Number("keys")),

        // The page looks at the chains less often than once a minute, and a block may be abandoned.
        "meanwhile" => new Figure([Watch().MinedInFault], Tolerance: 1),
        "lease" => TimeWithLeases(static holders => holders.Contains(NodeId.Node(2))),
        "overlap" => TimeWithLeases(static holders => holders.Count > 1),
        "lines" => Figure.Exactly(LinesOf(run.Setup.System.Name["chat-".Length..])),
        _ => throw new InvalidOperationException($"nothing computes {{{name}}}"),
    };

    private static bool IsOld(ClientAnswer one) => one.Kind == AnswerKind.Outdated;

    private static bool IsInTime(ClientAnswer one) =>
        IsOld(one) || (one.Entry.Outcome == OperationOutcome.Ok && LatencyOf(one) <= 1);

    private static double LatencyOf(ClientAnswer one) => (one.Answered!.Value - one.Entry.Scheduled).TotalSeconds;

    private static string ValueOf(ClientAnswer read) =>
        read.Entry.Result is KvResult { Applied: true, Value: { } value } ? value : "";

    private static double MiddleOf(double[] sorted) => sorted[sorted.Length / 2];

    private static Figure Share<T>(IEnumerable<T> all, Func<T, bool> isMeant) =>
        Figure.Exactly(all.Count(isMeant), all.Count());

    /// <summary>As the command of the chat has counted them.</summary>
    private static int LinesOf(string chat) => int.Parse(
        Assembly.Load("faultline-chat").GetCustomAttributes<AssemblyMetadataAttribute>()
            .Single(one => one.Key == $"ChatLines.{chat}").Value!, CultureInfo.InvariantCulture);

    private bool IsLast(TimeSpan time) => time >= _end - ClientAnswer.Patience;

    private Figure Quoted(string value) =>
        Figure.Words($"\"{(run.Setup.HasPrograms ? Words[Written.IndexOf(value)] : value)}\"");

    private Figure ShareBetween(TimeSpan from, TimeSpan until)
    {
        var served = _all.Count(one => one.Entry.Scheduled >= from && one.Entry.Scheduled < until && IsInTime(one));
        return new Figure([100.0 * served / run.Report.Wanted.Count(time => time >= from && time < until)], 0.5);
    }

    private int LongestQueue()
    {
        var stepper = new Stepper(run.Setup);
        var lengths = new List<string>();
        for (var time = TimeSpan.Zero; time < _end; time += TimeSpan.FromMilliseconds(50))
        {
            stepper.GoTo(time, Cancellation);
            var queues = run.Setup.Hosts.Nodes.SelectMany(stepper.FactsOf).Where(static fact => fact.Name == "Queue");
            lengths.AddRange(queues.Select(static fact => fact.Value.Split(' ')[0]));
        }

        return lengths.Max(static length => int.Parse(length, NumberStyles.Number, CultureInfo.InvariantCulture));
    }

    private int RetransmissionsOfFirstTransfer()
    {
        var first = Watch().DataSegments.GroupBy(static segment => segment.SourcePort).First();
        return first.Count() - first.DistinctBy(static segment => segment.SequenceNumber).Count();
    }

    private Figure Lost()
    {
        var list = Answered.Last(static one => one.Entry.Result is Elements);
        var added = Answered.Where(one => one.Entry.Outcome == OperationOutcome.Ok && one.Answered <= list.Asked)
            .Select(static one => one.Entry.Operation).OfType<SetAdd>();
        return Share(added, add => !((Elements)list.Entry.Result!).Values.Contains(add.Value));
    }

    private Figure Repeated()
    {
        var seen = new HashSet<string>();
        return Share(Answered.Select(static one => one.Entry.Result).OfType<GeneratedId>(), one => !seen.Add(one.Id));
    }

    /// <summary>The longest time after the first fault in which somebody waited, and nobody got an answer.</summary>
    private double LongestSilence()
    {
        double[] answers =
            [0, .. Answered.Select(static one => one.Answered!.Value.TotalSeconds).Order(), _end.TotalSeconds];
        var (start, end, longest) = (0.0, double.NegativeInfinity, 0.0);
        foreach (var (last, until) in answers.Zip(answers.Skip(1)).Where(static gap => gap.Second - gap.First >= 0.15))
        {
            var wanted = _all.Where(one => !(one.Answered?.TotalSeconds <= last))
                .Select(static one => one.Entry.Scheduled.TotalSeconds).DefaultIfEmpty(until).Min();
            var from = Math.Max(last, wanted);
            if (until - from < 0.15) continue;

            // A few answers between two silences do not end the wait.
            (start, end) = (from - end < 0.05 ? start : from, until);
            if (end > _faults[0].Start.TotalSeconds) longest = Math.Max(longest, end - start);
        }

        return longest;
    }

    /// <summary>The time during the partition for which the nodes that hold a lease meet a condition.</summary>
    private Figure TimeWithLeases(Func<List<NodeId>, bool> isMeant)
    {
        var (stepper, step, total) = (new Stepper(run.Setup), TimeSpan.FromMilliseconds(2), TimeSpan.Zero);
        for (var time = Partition!.Start; time < Partition.End; time += step)
        {
            stepper.GoTo(time, Cancellation);
            var holders = run.Setup.Hosts.Nodes.Where(node => stepper.FactsOf(node).Any(
                static fact => fact.Name == "Lease" && fact.Value.StartsWith("held", StringComparison.Ordinal)));
            if (isMeant([.. holders])) total += step;
        }

        return Figure.Rounded(total.TotalSeconds, slack: 0.02);
    }

    private TraceWatch Watch() => Runner.Observe(run.Setup, _ => new TraceWatch(run.Setup), Cancellation);

    private sealed class TraceWatch(RunSetup setup) : WorldObserver
    {
        private readonly Fault? _fault = setup.Plan.Faults is [.., var last] ? last : null;

        /// <summary>When n2 has last heard from n1 before the fault ended.</summary>
        public TimeSpan LastHeard { get; private set; }

        /// <summary>The keys that clients have written at the node with the highest number.</summary>
        public HashSet<string> KeysOfNewest { get; } = [];

        public List<Segment> DataSegments { get; } = [];

        public int MinedInFault { get; private set; }

        public override bool WantsTrace => true;

        public override void OnTrace(in TraceEntry entry)
        {
            if (entry is { Kind: TraceKind.Sent, What: Segment { Payload.Length: > 0 } data }) DataSegments.Add(data);
            if (entry is not { Kind: TraceKind.Arrived, What: Message message }) return;
            if ((entry.Peer, entry.Host) == (NodeId.Node(1), NodeId.Node(2)) && entry.Time < _fault?.End)
                LastHeard = entry.Time;
            if (entry.Host == setup.Hosts.Nodes[^1] && entry.Peer.IsClient
                && setup.System.TryReadOperation(message, out var operation) && operation is KvOperation write)
            {
                KeysOfNewest.Add(write.Key);
            }
        }

        public override void OnNodeEvent(TimeSpan time, NodeId node, in NodeEvent nodeEvent)
        {
            if (nodeEvent.Kind == NodeEventKind.Mined && time >= _fault?.Start && time < _fault.End) MinedInFault++;
        }
    }
}
