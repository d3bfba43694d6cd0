using System.Text.Json.Nodes;
using Faultline.Maelstrom.Labs;

namespace Faultline.Workbench.Labs;

/// <summary>The result of grading a lab. Each stage is worth one point, and the first failure ends it.</summary>
/// <param name="Lab">The lab.</param>
/// <param name="Stages">The stages that were to be graded.</param>
/// <param name="Seed">The seed of the grading.</param>
/// <param name="Passed">The number of these stages that the solution has passed.</param>
/// <param name="Failure">Why it fails the next one; null if it has passed all.</param>
internal sealed record LabResult(Lab Lab, IReadOnlyList<LabStage> Stages, ulong Seed, int Passed, LabFailure? Failure)
{
    /// <summary>What is known of the cause; null unless a run has broken a rule and was looked into.</summary>
    public Diagnosis? Diagnosis { get; init; }

    public LabStage FailedStage => Stages[Passed];

    /// <summary>Gets the fields that the result of an exercise has, and the name of the lab.</summary>
    /// <param name="page">The page that plays the failure; null if there is none.</param>
    public JsonObject ToJson(string? page) => new()
    {
        ["lab"] = Lab.Name,
        ["points"] = Passed,
        ["possible"] = Stages.Count,
        ["parts"] = new JsonArray([.. Stages.Select(PartOf)]),
        ["report"] = page,
        ["advice"] = Diagnosis?.AdviceText,
    };

    private JsonObject PartOf(LabStage stage, int index) => new()
    {
        ["name"] = stage.Name,
        ["points"] = index < Passed ? 1 : 0,
        ["possible"] = 1,
        ["seed"] = index == Passed ? Seed : null,
        ["rule"] = index == Passed ? (Failure as BrokenRule)?.Rule.Name : null,
        ["reason"] = index < Passed ? null : index == Passed ? Failure?.Reason : "not run",
    };
}
