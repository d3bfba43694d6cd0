using System.Text.Json;
using Faultline.Simulation.Clients;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Files;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Shrinking;

/// <summary>A run as data, from which parts can be taken away.</summary>
/// <param name="System">The system.</param>
/// <param name="Settings">The settings.</param>
/// <param name="Faults">The faults of the plan.</param>
/// <param name="Operations">The operations of users, with their times; none where clients are programs.</param>
internal sealed record Candidate(
    SystemDefinition System, RunSettings Settings, IReadOnlyList<Fault> Faults, IReadOnlyList<ScriptedOperation> Operations)
{
    /// <summary>A run that has been, with everything that was drawn in it written down.</summary>
    public static Candidate From(CompletedRun run) => new(
        run.Setup.System, run.Setup.Settings, run.Plan.Faults,
        run.Setup.Settings.HasPrograms
            ? []
            : (run.Setup.Script ?? WorkloadScript.Create(run.Report.History, run.Setup.Settings.Clients)).Operations);

    /// <summary>Creates the run; throws if it is not possible. Clients that are programs decide themselves what they do.</summary>
    public RunSetup Setup() => RunSetup.Create(
        System, Settings, new FaultPlan([.. Faults.OrderBy(static fault => fault.Start)]),
        Settings.HasPrograms ? null : new WorkloadScript(Operations));

    /// <summary>A digest that identifies a candidate.</summary>
    public ulong Digest()
    {
        var hash = StableHash.Of(JsonSerializer.Serialize(Settings, RunJson.Default.RunSettings));
        hash = StableHash.Mix(hash, StableHash.Of(JsonSerializer.Serialize(new FaultPlan(Faults), RunJson.Default.FaultPlan)));
        foreach (var operation in Operations)
        {
            hash = StableHash.Mix(hash, (ulong)operation.Time.Ticks);
            hash = StableHash.Mix(hash, StableHash.Of($"{operation.Client} {operation.Operation}"));
        }

        return hash;
    }
}
