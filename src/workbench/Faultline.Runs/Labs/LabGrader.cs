using Faultline.Maelstrom.Labs;
using Faultline.Maelstrom.Labs.Searching;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Labs;

/// <summary>Runs the stages of a lab.</summary>
/// <param name="runner">Runs the solution.</param>
/// <param name="seed">The seed from which those of all runs are drawn.</param>
/// <param name="cancellation">Stops it.</param>
internal sealed class LabGrader(LabRunner runner, ulong seed, CancellationToken cancellation)
{
    /// <summary>Returns the first failure in a stage; null if the solution passes it.</summary>
    public LabFailure? Grade(LabStage stage) => stage is SearchStage search
        ? search.Searches.Select(Search).FirstOrDefault(static failure => failure is not null)
        : RunScripts((ScriptedStage)stage);

    private LabFailure? Search(LabSearch search)
    {
        var (run, changes) = search.WriteSurvey(seed);
        var survey = LabCase.From(run);
        if (runner.Run(survey, cancellation) is { } failure) return failure;

        var conduct = Conduct.Learn(changes, runner.Record(survey.Undisturbed(), cancellation));
        return FirstFailure(search.WriteRuns(conduct, seed).Select(LabCase.From));
    }

    private LabFailure? RunScripts(ScriptedStage stage)
    {
        var runs = Enumerable.Range(0, stage.Nodes.Count);
        var failure = FirstFailure(runs.Select(run => LabCase.Draw(stage, run, seed)));
        if (failure is not null || !stage.AimsAtCheckpoints) return failure;

        return FirstFailure(
            from run in runs
            from aim in CheckpointSteps.Choose(runner.Record(LabCase.Draw(stage, run, seed), cancellation))
            select LabCase.Draw(stage, run, seed, aim));
    }

    /// <summary>The order of the cases decides which failure is first, and not the number of cores.</summary>
    private LabFailure? FirstFailure(IEnumerable<LabCase> cases) => cases.Chunk(Environment.ProcessorCount)
        .SelectMany(batch => Threads.Select(batch, batch.Length, tried => runner.Run(tried, cancellation), null))
        .FirstOrDefault(static failure => failure is not null);
}
