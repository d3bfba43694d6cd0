using Faultline.Programs;
using Faultline.Simulation.Clients;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Shrinking;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Confirming;

/// <summary>Moves the faults and operations of a simulated run to real times, and keeps their order.</summary>
/// <remarks>
/// Computing takes no virtual time, so a start that takes 0.2 virtual seconds can take 15 real ones. All that comes
/// after the first start, or after a restart, is postponed by that much. All other distances stay.
/// </remarks>
/// <param name="run">The simulated run.</param>
/// <param name="start">The time until its clients start without faults, in the simulator and in reality.</param>
/// <param name="slack">The number of tries that have missed. Each adds a margin.</param>
internal sealed class RealSchedule(CompletedRun run, (TimeSpan Virtual, TimeSpan Real) start, int slack)
{
    private const int MaxUncounted = 4;

    /// <summary>The clients need some time to start too.</summary>
    private static readonly TimeSpan Margin = TimeSpan.FromSeconds(1);

    /// <summary>The time in which the states of one disk are listed.</summary>
    private static readonly TimeSpan DiskTime = TimeSpan.FromSeconds(0.5);

    /// <summary>After each miss, a fault waits for its event so much sooner and longer.</summary>
    private static readonly TimeSpan Widening = TimeSpan.FromSeconds(0.3);

    /// <summary>Gets the time by which the clients must have started.</summary>
    public TimeSpan ClientsBy => At(start.Virtual);

    private TimeSpan Cost => start.Real > start.Virtual ? start.Real - start.Virtual : TimeSpan.Zero;

    /// <summary>Creates a try.</summary>
    /// <param name="settings">The run's settings, perhaps with other options.</param>
    /// <param name="number">The number of earlier tries that count.</param>
    /// <remarks>In every other try, clients that have chosen their operations get these as a script.</remarks>
    public RunSetup Create(RunSettings settings, int number)
    {
        var system = (ProgramSystem)run.Setup.System;
        var whole =
            run.Setup.Engine.Shrinking.CandidateOf(run with { Setup = RunSetup.Create(system, settings, run.Plan) });

        // Probes wait for the start and for the recovery by themselves.
        if (settings.Probes is not null) return whole.Setup();
        if (number % 2 == 0 && ScriptOf(whole) is { } steps)
            whole = whole.WithScript(ClientScript.Empty) with { Operations = steps };
        whole = whole with
        {
            Settings = Postponed(whole.Settings, system.Times),
            Operations = [.. whole.Operations.Select(step => step with { Time = At(Later(step.Time, start.Virtual)) })],
            Faults = [.. whole.Faults.Select(fault => fault with { Start = At(fault.Start), End = At(fault.End) })],
        };
        var widened =
            whole with { Faults = [.. whole.Faults.Select(one => Widened(one, whole.Settings.Duration, number))] };
        return (new FaultPlan(widened.Faults).Validate(run.Setup.Hosts) is null ? widened : whole).Setup();
    }

    private static TimeSpan Later(TimeSpan one, TimeSpan other) => one > other ? one : other;

    private ScriptedOperation[]? ScriptOf(Candidate whole) => whole is { IsScripted: false, ScriptOption: { } option }
        && run.Invocations.Where(step => option.Values.Contains(step.Operation.ToString())).ToArray() is [_, ..] steps
        && ClientScript.Format(steps).Length < ClientScript.MaxLength * 9 / 10
            ? steps
            : null;

    private TimeSpan At(TimeSpan time)
    {
        var real = time < start.Virtual
            ? start.Real * (time / start.Virtual)
            : time + Cost + ((Margin + (start.Real / 4)) * (1 + slack));
        foreach (var (fault, report) in run.Plan.Faults.Zip(run.Report.Faults))
        {
            if (fault is PauseFault || fault is not OutageFault { Nodes.Count: var nodes }) continue;
            if (report.IsInert || time <= report.End) continue;
            real += (Cost * (1 + (slack / 4.0)) * (fault is DeployFault ? nodes : 1))
                + (fault is PowerLossFault ? DiskTime * nodes : TimeSpan.Zero);
        }

        return real;
    }

    /// <summary>Clients take the quiet time for the end of the faults, so it must not begin too soon.</summary>
    private RunSettings Postponed(RunSettings settings, FaultFreeTimes times)
    {
        var later = settings with
        {
            Duration = At(settings.Duration),
            QuietFrom = settings.QuietFrom is { } quiet ? At(quiet) : null,
            Busy = BusyPeriods.Of(settings.Busy)?.Postponed(ClientsBy - start.Virtual).ToString(),
            BootSeed = null,
            Date = null,
        };
        while (times.EndIn(later) < At(times.EndIn(settings))) later =
            later with { Duration = later.Duration + Margin };
        return later;
    }

    /// <summary>A fault that waits sooner may see events that it has not counted in the simulator.</summary>
    private Fault Widened(Fault fault, TimeSpan duration, int number) =>
        slack > 0 && fault is { When: { } moment } and ({ Lasts: not null } or HostFault { Calls: not null })
            ? fault with
            {
                When = moment with { Count = (moment.Count ?? 1) + (number % MaxUncounted) },
                Start = Later(TimeSpan.Zero, fault.Start - (Widening * slack)),
                End = fault.End + (Widening * slack) < duration ? fault.End + (Widening * slack) : duration,
            }
            : fault;
}
