using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Scenarios;

namespace Faultline.Workbench.Exercises;

/// <summary>A part of an exercise: runs that a solution must pass.</summary>
/// <param name="Name">What it is about, such as <c>with partitions</c>.</param>
/// <param name="Points">The points for it.</param>
/// <param name="Seeds">The seeds that must all hold.</param>
/// <param name="Faults">The faults, as <c>--faults</c> takes them.</param>
/// <param name="Hint">What to think about if it fails; null for nothing.</param>
/// <param name="Conditions">What the runs are like, and what a solution may use.</param>
public sealed record ExercisePart(
    string Name, int Points, CampaignSeeds Seeds, string Faults, string? Hint, ExerciseConditions Conditions)
{
    private const int MaxPoints = 1_000;

    /// <summary>Reads a part.</summary>
    internal static ExercisePart Read(YamlMap part, ExerciseConditions usual)
    {
        part.AllowOnly(["name", "points", "seeds", "faults", "hint", .. ExerciseConditions.Entries]);
        var range = part.Needed("seeds");
        var seeds = part.At("seeds", () => CampaignSeeds.Parse(range));
        part.Needed("points");
        return new ExercisePart(
            part.Needed("name"), part.Value("points", 0, Parsers.Whole(0, MaxPoints), $"a number from 0 to {MaxPoints}"), seeds,
            part.Text("faults") ?? "none", part.Text("hint"), usual.With(part));
    }
}
