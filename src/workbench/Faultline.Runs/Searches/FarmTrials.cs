using System.Text.Json;
using Faultline.Programs;
using Faultline.Simulation.Moments;
using Faultline.Workbench.Files;

namespace Faultline.Workbench.Searches;

// A farm stores these as texts that it never reads. Only the build that has written one gets it back.

/// <summary>A run of a search that has broken a guarantee.</summary>
/// <param name="Guarantee">The name of the guarantee.</param>
/// <param name="Trial">The run.</param>
internal sealed record FailedTrial(string Guarantee, Trial Trial)
{
    public static FailedTrial Parse(string json) => JsonSerializer.Deserialize(json, RunJson.Default.FailedTrial)!;

    public string ToJson() => JsonSerializer.Serialize(this, RunJson.Default.FailedTrial);
}

/// <summary>A run of a search that has reached new behavior.</summary>
/// <param name="Moments">The moments at which faults could have struck in it.</param>
/// <param name="Trial">The run.</param>
/// <param name="Work">What it has cost; null unless it has programs.</param>
internal sealed record KeptTrial(IReadOnlyList<SeenMoment> Moments, Trial Trial, ProgramWork? Work = null)
{
    public static KeptTrial Parse(string json) => JsonSerializer.Deserialize(json, RunJson.Default.KeptTrial)!;

    public string ToJson() => JsonSerializer.Serialize(this, RunJson.Default.KeptTrial);
}

/// <summary>A moment of a run.</summary>
/// <param name="Moment">The moment.</param>
/// <param name="Count">How often it came.</param>
internal sealed record SeenMoment(Moment Moment, long Count);
