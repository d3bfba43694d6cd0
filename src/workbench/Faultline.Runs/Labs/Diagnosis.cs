using Faultline.Maelstrom.Labs;
using Faultline.Maelstrom.Labs.Explaining;
using Faultline.Simulation.Faults;

namespace Faultline.Workbench.Labs;

/// <summary>A failing run, what has happened in it, and the advice that follows from that.</summary>
/// <param name="Broken">The run.</param>
/// <param name="Incident">What has happened.</param>
/// <param name="Advice">The advice; null if the lesson has none, as for a node that exits without a fault.</param>
internal sealed record Diagnosis(BrokenRule Broken, Incident Incident, Advice? Advice)
{
    public string? AdviceText => Advice?.For(Incident);

    /// <summary>Looks into a failure. That repeats its run, and also runs it without its outages.</summary>
    public static Diagnosis Create(Lab lab, BrokenRule broken, LabRunner runner, CancellationToken cancellation)
    {
        List<Fault> faults = [.. broken.Injected.Select(static injected => injected.Fault)];
        List<NodeStep> steps = [.. runner.Record(broken.Case, cancellation).Where(step => step.Time <= broken.Time)];
        var hasOutage = faults.Exists(static fault => fault is OutageFault);
        var undisturbed = hasOutage ? runner.Record(broken.Case.Undisturbed(), cancellation) : [];
        var losesPower = faults.Exists(static fault => fault is PowerLossFault);
        var incident = new Incident
        {
            Rule = broken.Rule.Name,
            Wrong = broken.Rule.Result.Witness,
            History = broken.History,
            Faults = faults,
            Steps = steps,
            EarlyMessages = Clues.FindEarlyMessages(steps, undisturbed, losesPower),
        };
        return new Diagnosis(broken, incident, lab.Advice.FirstOrDefault(advice => advice.Applies(incident)));
    }
}
