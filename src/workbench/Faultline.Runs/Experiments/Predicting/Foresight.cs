using Faultline.Workbench.Experiments.Planning;

namespace Faultline.Workbench.Experiments.Predicting;

/// <summary>Lets the experiments of a write wait, apart from those that its risks call for.</summary>
internal static class Foresight
{
    /// <param name="model">The write.</param>
    /// <param name="experiments">All its experiments. Without an exact model, their kinds decide.</param>
    public static List<Experiment> Mark(OperationModel model, List<Experiment> experiments)
    {
        if (!model.IsExact) return experiments;
        var uncovered = experiments.FindAll(static experiment => experiment.CoveredBy is null);
        var foreseen = Risks.Of(model).Select(risk => uncovered.Find(one => Tries(one, risk))).ToHashSet();
        return experiments.ConvertAll(experiment =>
            TriggerOf(experiment) is null ? experiment : experiment with { CanWait = !foreseen.Contains(experiment) });

        bool Tries(Experiment experiment, Risk risk)
        {
            var later = model.Calls.SkipWhile(call => risk.After is not null && call != risk.After);
            var calls = risk.After is null ? later : later.Skip(1);
            return TriggerOf(experiment) == risk.Trigger && calls.Any(call => call.Point == experiment.Script!.Call);
        }
    }

    /// <summary>Gets what an experiment brings about; null if no risk speaks of that.</summary>
    private static Trigger? TriggerOf(Experiment experiment) => (experiment.Kind.Name, experiment.Script!.Moves) switch
    {
        ("lost-request", _) => Trigger.LostRequest,
        ("closed", _) => Trigger.RepeatedCall,
        ("race", [var first, .., var second]) when second.Step != first.Step => Trigger.OtherOperation,
        ("race", [_, { IsVaried: true } or { IsForSibling: true }]) => Trigger.OtherValues,
        ("race", [_, _]) => Trigger.SameRequest,
        _ => null,
    };
}
