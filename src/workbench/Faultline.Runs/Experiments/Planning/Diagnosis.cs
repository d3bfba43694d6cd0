using Faultline.Programs.Probing;
using Faultline.Workbench.Judging;

namespace Faultline.Workbench.Experiments.Planning;

/// <summary>What is known about the cause of a finding.</summary>
/// <param name="Finding">The finding, as its first experiment shows it.</param>
/// <param name="Experiments">All experiments that show it.</param>
/// <param name="Culprit">The name of the service that needs the fix.</param>
/// <param name="Disturbed">The name of the service whose fault shows it.</param>
internal sealed record Diagnosis(
    Finding Finding, IReadOnlyList<Experiment> Experiments, string Culprit, string Disturbed)
{
    /// <summary>Gets whether the disturbed service itself does not recover.</summary>
    public bool IsOwnFault { get; init; }

    /// <summary>Gets whether the disturbed service calls no other, and so stores its data itself.</summary>
    public bool IsOfStore { get; init; }

    /// <summary>Gets whether a broken call was made again.</summary>
    public bool IsCallRepeated { get; init; }

    /// <summary>Gets whether one of its experiments starts a service again.</summary>
    public bool IsAfterRestart => Experiments.Any(static experiment => experiment.Restarted.Any());

    public bool IsOfData => Finding.Symptom is Symptom.WrongData or Symptom.HiddenFailure;

    /// <summary>Gets whether the culprit simply does not get back to the disturbed service.</summary>
    public bool IsLostConnection =>
        !IsOwnFault && !IsOfData && Finding.Symptom is not (Symptom.Storm or Symptom.Unanswered);

    /// <summary>Gets whether only some kinds of experiment show it.</summary>
    public bool IsOnlyIn(Func<ExperimentKind, bool> isMeant) => Experiments.All(experiment => isMeant(experiment.Kind));
}
