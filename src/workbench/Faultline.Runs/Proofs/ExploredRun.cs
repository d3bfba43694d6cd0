using Faultline.Exploring;
using Faultline.Model.Operations;
using Faultline.Simulation.Clients;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Proofs;

/// <summary>
/// Makes an ordinary run of a violation that was found by exploring, so that it can be replayed and entered like any other.
/// </summary>
internal static class ExploredRun
{
    /// <summary>
    /// The time between two steps. Where clocks matter it is short, so that they show nearly what they did when exploring.
    /// </summary>
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(1), ShortPause = TimeSpan.FromMicroseconds(1);

    private static readonly TimeSpan ShortestRun = TimeSpan.FromSeconds(1);

    /// <summary>Creates the run.</summary>
    /// <param name="setup">The case that was explored.</param>
    /// <param name="violation">The violation.</param>
    /// <param name="isTimed">Whether clocks matter.</param>
    public static RunSetup Create(RunSetup setup, StateViolation violation, bool isTimed)
    {
        var pause = isTimed ? ShortPause : Pause;
        var faults = setup.Plan.Faults.ToList();
        var script = new List<ScriptedOperation>();
        var hosts = new SortedDictionary<(NodeId Id, bool IsTwin), HostEvents>();
        var now = TimeSpan.Zero;
        foreach (var (host, isTwin, seed) in violation.FirstSeeds) Of(host, isTwin).Seeds.Add(new DueEvent((int)seed, now));
        foreach (var step in violation.Steps)
        {
            now = step.Now > now + pause ? step.Now : now + pause;
            var due = new DueEvent(step.Number, now);
            var seeds = Of(step.Host, step.IsAtTwin).Seeds;
            if ((ulong)(seeds.LastOrDefault()?.Number ?? 0) != step.Seed) seeds.Add(new DueEvent((int)step.Seed, now));
            switch (step.Kind)
            {
                case ExploredStepKind.Message:
                    Of(step.Source, step.IsFromTwin).Messages.Add(due);
                    break;
                case ExploredStepKind.Timer:
                    Of(step.Host, step.IsAtTwin).Timers.Add(due);
                    break;
                case ExploredStepKind.Disk:
                    Of(step.Host, step.IsAtTwin).Disk.Add(due);
                    break;
                case ExploredStepKind.Request:
                    script.Add(new ScriptedOperation { Time = now, Client = step.Source, Operation = (Operation)step.What! });
                    break;
                case ExploredStepKind.Crash:
                    faults.Add(new CrashFault { Start = now, End = now + (pause / 2), Nodes = [step.Host] });
                    break;
                default:
                    faults.Add(new PowerLossFault { Start = now, End = now + (pause / 2), Nodes = [step.Host] });
                    break;
            }
        }

        var timetable = new Timetable(
        [
            .. hosts.Select(static host => new HostTimetable
            {
                Host = host.Key.Id,
                Twin = host.Key.IsTwin,
                Messages = host.Value.Messages,
                Timers = host.Value.Timers,
                Disk = host.Value.Disk,
                Seeds = host.Value.Seeds,
            }),
        ]);

        // Whoever is not answered must wait for longer than the guarantee allows.
        var end = now + Pause + (setup.Promises.FirstOrDefault(guarantee => guarantee.Name == violation.Guarantee)?.Bound ?? TimeSpan.Zero);
        var duration = end > ShortestRun ? end : ShortestRun;
        return RunSetup.Create(
            setup.System, setup.Settings with { Duration = duration }, new FaultPlan(faults) { Timetable = timetable },
            new WorkloadScript(script));

        HostEvents Of(NodeId host, bool isTwin)
        {
            if (!hosts.TryGetValue((host, isTwin), out var events)) hosts.Add((host, isTwin), events = new HostEvents([], [], [], []));
            return events;
        }
    }

    private sealed record HostEvents(List<DueEvent> Messages, List<DueEvent> Timers, List<DueEvent> Disk, List<DueEvent> Seeds);
}
