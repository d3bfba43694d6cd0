using Faultline.Programs.Probing;
using Faultline.Programs.Sessions;
using Faultline.Programs.Stacks;
using Faultline.Workbench.Experiments.Data;
using Faultline.Workbench.Experiments.Planning;
using Faultline.Workbench.Experiments.Running;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Programs;
using Faultline.Workbench.References;
using Faultline.Workbench.Workloads;

namespace Faultline.Workbench.Experiments.Locating;

/// <summary>Finds the lines of proven findings. It changes no verdict, and gives no line that is not certain.</summary>
/// <param name="testbed">The project with its workload, if it has one.</param>
internal sealed class LineFinder(Testbed testbed)
{
    private const int MaxFrames = 10;

    private readonly CallStacks _stacks = new(testbed);

    /// <summary>The stacks so far. The findings of one operation share most of their calls.</summary>
    private readonly Dictionary<(string Step, string Lead, Move Move, CallPoint Call), StackReading> _readings = [];

    private ProjectOutline Project => testbed.Project;

    private SourceIndex Files => field ??= new SourceIndex(
        Project.Cluster.Spec.Builds.Select(static build => build.Folder).OfType<string>()
            .Prepend(Project.Cluster.Spec.Folder));

    /// <summary>Gets the lines of a finding of an experiment.</summary>
    public FoundLines Find(ChosenExperiment chosen, Finding finding)
    {
        if (chosen.Experiment.Script?.Call is { IsLocal: true }) return FoundLines.OfLocalCall;
        if (chosen.Experiment.Kind is ReplicaCount or Redelivery or Refusals or StandbyLag)
            return FoundLines.WithoutDecisiveCall;
        try
        {
            return finding.Story?.Symptom is not null && chosen.Experiment is { Kind: DataKind, Script: { } script }
                ? ProgramRun.Guard(() => OfData(script))
                : ProgramRun.Guard(() => OfHang(chosen, finding) ?? OfError(chosen, finding));
        }
        catch (BadInputException error)
        {
            return new([], $"the run that looks for them has failed: {error.Message.Split('\n')[0]}");
        }
    }

    private static FindingLine Describe(LineRole role, string service, List<SourceLine> stack, int chosen) =>
        new(role, service, stack[chosen])
        {
            From = stack.ElementAtOrDefault(chosen + 1),
            Stack = [.. stack.Take(Math.Max(MaxFrames, chosen + 2))],
        };

    private SourceFiles SourcesOf(NodeId node)
    {
        var (spec, program) = (Project.Cluster.Spec, Project.Cluster.Programs.Nodes[node.Number - 1]);
        var isBuiltHere = program.Image is not { } image || spec.Builds.Any(build => build.Names.Contains(image.Name));
        return new SourceFiles(Files, spec.Folder, program, isBuiltHere);
    }

    private FoundLines OfError(ChosenExperiment chosen, Finding finding)
    {
        var frames = chosen.Trial.ErrorStacks.GetValueOrDefault(finding.Subject, []);
        return finding.Host is { IsClient: false } node && SourcesOf(node).LinesOf(frames) is [_, ..] stack
            ? new([Describe(LineRole.Error, Project.NameOf(node), stack, chosen: 0)], Gap: null)
            : FoundLines.WithoutError;
    }

    /// <summary>Gets the line at which a service waits forever; null if it does not wait for a lost response.</summary>
    private FoundLines? OfHang(ChosenExperiment chosen, Finding finding)
    {
        if (finding.Symptom is not (Symptom.NoResponse or Symptom.Unanswered or Symptom.Stalled or Symptom.Unhealthy))
            return null;
        if (chosen.Experiment.Script is not null || finding.Host is not { IsClient: false } node) return null;
        var hang = new HangStacks(chosen, node).Read(mayBeOld: finding.Symptom == Symptom.Stalled);
        if (hang is not var (call, reading)) return null;

        var service = Project.NameOf(node);
        var stack = SourcesOf(node).LinesOf(reading.Frames);
        if (stack is []) return new([], FoundLines.Describe(reading.Gap ?? StackGap.OnlyLibraries, service));
        return new([Describe(LineRole.Wait, service, stack, chosen: 0) with { Call = call.Name }], Gap: null);
    }

    private FoundLines OfData(ExperimentScript script)
    {
        var study = Project.Workload.Study(Project.Workload.StepOf(script.Step));
        if (script.Moves is not [.., var first, var second])
            return OfRequest(study, [], study.Move, calls => script.Call is { } call ? calls.OfFault(call) : []);

        // Repetitions that use up a stock take the same lines.
        Move[] lead = [.. script.Moves.SkipLast(2).Where(move => move != first)];
        var own = OfRequest(study, lead, first, calls => calls.OfRace(script.Call));
        if (KeyOf(second) == KeyOf(first) || second.NewObjectOf is not null) return own;
        var other = OfRequest(study, lead, second, static calls => calls.OfPartner());
        return new([.. own.Lines, .. other.Lines], own.Gap ?? other.Gap);
    }

    private string KeyOf(Move move) => Project.Workload.StepOf(move.Step).Key;

    private FoundLines OfRequest(
        OperationStudy study, Move[] lead, Move move, Func<DecisiveCalls, List<DecisiveCall>> choose)
    {
        var request = new LoneRequest(study.Step, lead, move);
        var sent = lead is [] && move == study.Move ? study.Sent : _stacks.Send(request);
        var (calls, idle) = (sent.Calls.Where(static call => !call.IsLocal).ToList(), Project.Workload.Branches.Idle);
        var candidates = new DecisiveCalls([.. calls.Where(IsCandidate)], study.Matters);
        var decisive = choose(candidates);
        if (decisive is []) return FoundLines.WithoutCalls;

        var lines = new List<FindingLine>();
        string? gap = null;
        foreach (var (role, call) in decisive)
        {
            var (stack, missing) = StackOf(request, calls, call);
            var service = Project.NameOf(call.Point.Caller);
            if (missing is { } reason)
            {
                gap ??= FoundLines.Describe(reason, service);
                continue;
            }

            var other = decisive.Find(one => one.Call != call)?.Call ?? candidates.NeighbourOf(call);
            var contrast = other is null || stack.Count == 1 ? [] : StackOf(request, calls, other).Stack;
            var before = calls.TakeWhile(earlier => earlier != call).Where(earlier => !idle.Has(earlier));
            lines.Add(Describe(role, service, stack, FrameChoice.Of(stack, contrast)) with
            {
                Call = call.Name,
                Course = DataStory.CourseOf(KeyOf(move), before, call),
            });
        }

        return new(lines, gap);

        // A proxy only passes the request on, and a poll belongs to no request.
        bool IsCandidate(MadeCall call) => !sent.IsRelay(call) && (!idle.Has(call) || call.Transaction is not null);
    }

    private (List<SourceLine> Stack, StackGap? Gap) StackOf(
        LoneRequest request, IReadOnlyList<MadeCall> calls, MadeCall call)
    {
        var key = (request.Step.Name, string.Join(' ', request.Lead), request.Move, call.Point);
        if (!_readings.TryGetValue(key, out var reading)) _readings[key] = reading = _stacks.Read(request, calls, call);
        var stack = SourcesOf(call.Point.Caller).LinesOf(reading.Frames);
        return (stack, reading.Gap ?? (stack is [] ? StackGap.OnlyLibraries : null));
    }
}
