using System.Text.Json;
using Faultline.Simulation.Clients;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Files;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Shrinking;

/// <summary>A run as data, from which parts can be taken away.</summary>
/// <param name="System">The system.</param>
/// <param name="Rules">How runs of the system are made smaller.</param>
/// <param name="Settings">The settings.</param>
/// <param name="Faults">The faults of the plan.</param>
/// <param name="Operations">The operations of users, with their times; none where programs choose their own.</param>
internal sealed record Candidate(
    SystemDefinition System, ShrinkRules Rules, RunSettings Settings, IReadOnlyList<Fault> Faults,
    IReadOnlyList<ScriptedOperation> Operations)
{
    /// <summary>The option through which client programs take a script; null if there is none.</summary>
    public DeclaredOption? ScriptOption => Rules.ScriptOption;

    /// <summary>Whether client programs get <see cref="Operations"/> as their script. Its text in the settings is then empty.</summary>
    public bool IsScripted => ScriptOption is { } option && option.WrittenIn(Settings) != ClientScript.Random;

    /// <summary>Creates the run; throws if it is not possible.</summary>
    public RunSetup Setup() => RunSetup.Create(
        System, IsScripted ? WithScript(ClientScript.Format(Operations)).Settings : Settings,
        new FaultPlan([.. Faults.OrderBy(static fault => fault.Start)]),
        Rules.DoClientsChoose ? null : new WorkloadScript(Operations));

    /// <summary>The run with another text for its <see cref="ScriptOption"/>.</summary>
    /// <remarks>Clients that follow a script have no busy periods.</remarks>
    public Candidate WithScript(string text) =>
        this with { Settings = Settings.WithOption(ScriptOption!.Option.Name, text) with { Busy = null } };

    /// <summary>The run with another value of an option; null for its default.</summary>
    public Candidate WithOption(string name, string? value) => this with { Settings = Settings.WithOption(name, value) };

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
