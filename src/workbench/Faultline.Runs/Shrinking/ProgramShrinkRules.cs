using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Shrinking;

/// <summary>Shrinks runs of programs, each of which takes seconds.</summary>
internal sealed class ProgramShrinkRules(ProgramSystem system) : ShrinkRules
{
    public override TimeSpan Resolution => TimeSpan.FromSeconds(1);

    public override bool AreRunsCheap => false;

    public override bool DoClientsChoose => true;

    public override DeclaredOption? ScriptOption => system.Declared.FirstOrDefault(static option => option.IsScript);

    public override Candidate CandidateOf(CompletedRun run)
    {
        var settings = run.Setup.Settings;
        var whole = new Candidate(system, this, settings, run.Plan.Faults, []);
        if (whole is not { IsScripted: true, ScriptOption: { } option }) return whole;
        var steps = option.StepsIn(settings);
        return whole.WithScript(ClientScript.Empty) with { Operations = steps };
    }

    /// <summary>
    /// All after the failure goes first. Faults and operations go before any time is spent on making the rest simple.
    /// </summary>
    public override void Shrink(Search search, Oracle oracle)
    {
        if (oracle.NoticedAt is { } time)
            Run(search, [new("shorter run", one => one.Take(TimePasses.EndsSoonAfter(one.Current, time)))], 0);
        Run(search, ProgramPasses.Removals, otherSeeds: 0);
        Run(search, [ProgramPasses.UsualMachines(system)], otherSeeds: 0);
        Run(search, [ProgramPasses.SimplerOptions(system), .. ProgramPasses.Removals], OtherSeeds[0]);
        RunUntilNothingGoes(search, oracle, 0, ProgramPasses.Removals);
    }

    /// <summary>Programs refuse their input only when they run.</summary>
    public override CompletedRun? TryRun(RunSetup setup, RunOptions options)
    {
        try
        {
            return Runner.Run(setup, options);
        }
        catch (BadInputException)
        {
            return null;
        }
    }

    /// <summary>
    /// All ways in which programs end badly break the same guarantee, even a run that is too short for them to start.
    /// So the findings must be of one bug.
    /// </summary>
    public override bool IsSameFailure(PromiseReport original, PromiseReport other) =>
        base.IsSameFailure(original, other) && other.Id == original.Id;
}
