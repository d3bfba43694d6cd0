using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Experiments.Planning;
using Faultline.Workbench.Judging.Data;
using Faultline.Workbench.Judging.Oracles;
using Faultline.Workbench.References;
using Faultline.Workbench.Workloads;

namespace Faultline.Workbench.Experiments.Data;

/// <summary>Records the requests and calls of a data experiment, for its finding.</summary>
/// <param name="run">The experiment.</param>
internal sealed class DataStory(ScriptedRun run)
{
    private const int MaxCalls = 12, MaxText = 90, MaxCourse = 200;

    private readonly List<StoryLine> _lines = [];

    /// <summary>Gets what a finding would say about the write, with the story so far.</summary>
    public WriteFacts Facts
    {
        get
        {
            var study = run.Study;
            var rivals = (run.Script.Moves ?? []).TakeLast(2).Select(move => run.Rehearsal.StepOf(move.Step)).ToList();
            var stores = study.Durable.Where(static call => call.Http is null).Select(static call => call.Point.Callee);
            var host = run.Script.Call?.Caller ?? study.Sent.Request!.Node;
            return new(study.Step.Operation, study.Step.Key, host)
            {
                Service = run.Cluster.NameOf(host),
                Order = OrderOf(study),
                Partners = rivals.ConvertAll(static step => step.Operation),
                Rivals = [.. rivals.Select(static step => step.Key).Distinct().Order(StringComparer.Ordinal)],
                Lines = [.. _lines],
                Reads = [.. study.Observer.Reads.Select(static read => (read.View, read.Step.Name))],
                Stores = stores.Distinct().Count(),
                UsesSql = study.Durable.Exists(static call => call.IsSql),
                UsesSqlite = study.Durable.Exists(static call => call.IsSqlite),
                UsesFiles = study.Durable.Concat(study.Sent.Files).Any(static call => call.IsLocal && !call.IsSqlite),
            };
        }
    }

    private Interleaving Requests => field ??= new([UsualCallsOf(1), UsualCallsOf(2)]);

    /// <summary>Gets the calls of an operation without those of polls, sessions and logs.</summary>
    public static CallOrder OrderOf(OperationStudy study) => new(
    [
        .. study.Sent.Calls.Where(call => !study.Sent.IsRelay(call))
            .Where(call => call.IsWrite() ? study.Matters(call) : !study.Rehearsal.Branches.Idle.Has(call)),
    ]);

    /// <inheritdoc cref="StoryLine.Course"/>
    public static string CourseOf(string operation, IEnumerable<MadeCall> before, MadeCall call) =>
        string.Join('\n', before.Append(call).TakeLast(MaxCourse).Select(static one => one.Name).Prepend(operation));

    public void Tell(int request, string text) => _lines.Add(new StoryLine(request, text));

    public void Tell(int number, NodeRequest request) =>
        Tell(number, Page.Excerpt(
            $"{request.Http.Method} {request.Http.Target} {Page.OneLine(request.Http.Body)}", 2 * MaxText));

    public void Tell(int request, Reply reply) => Tell(request, $"gets {Page.OutcomeOf(reply)}");

    /// <summary>Adds calls to the story. Of many, it keeps those that are no reads, and the last ones.</summary>
    /// <param name="calls">The calls.</param>
    /// <param name="request">The request that has made them; null if both requests were running.</param>
    /// <param name="mark">What has happened to the call of the experiment; null if it is not among them.</param>
    public void Tell(IEnumerable<MadeCall> calls, int? request, string? mark = null)
    {
        var lines = new List<(MadeCall Call, StoryLine Line)>();
        foreach (var call in calls.Where(call => !IsIdle(call) || IsMarked(call)))
        {
            var owner = request ?? Requests.RequestOf(call);
            var hosts = run.Cluster.NameOf(call.Point.Caller)
                + (call.IsLocal ? "" : $" → {run.Cluster.NameOf(call.Point.Callee)}");
            var text = $"{hosts}: {(call.Text.Length > MaxText ? call.Name : call.Text)}";
            var course = CourseOf(StepOf(owner).Key, Requests.CallsOf(owner), call);
            lines.Add((call, new StoryLine(owner, IsMarked(call) ? $"{text} ({mark})" : text) { Course = course }));
            if (!IsIdle(call)) Requests.Add(owner, call);
        }

        var shown = lines.Index()
            .OrderBy(one => (!IsMarked(one.Item.Call), CallEffects.IsRead(one.Item.Call.Name), -one.Index))
            .Take(MaxCalls).OrderBy(static one => one.Index);
        _lines.AddRange(shown.Select(static one => one.Item.Line));

        bool IsMarked(MadeCall call) => mark is not null && call.Point == run.Script.Call;
    }

    private bool IsIdle(MadeCall call) => run.Rehearsal.Branches.Idle.Has(call);

    private Step StepOf(int request) =>
        run.Script.Moves is [.., var first, var second]
            ? run.Rehearsal.StepOf((request == 1 ? first : second).Step)
            : run.Study.Step;

    private List<string>? UsualCallsOf(int request) => StepOf(request).Key == run.Study.Step.Key
        ? [.. run.Study.Sent.Calls.Where(call => !IsIdle(call)).Select(static call => call.Name)]
        : null;
}
