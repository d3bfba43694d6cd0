using Faultline.Measurement.Objectives;
using Faultline.Workbench.Objectives.OpenSlo;
using Faultline.Workbench.Scenarios;

namespace Faultline.Workbench.Objectives;

/// <summary>Objectives as a user chose them.</summary>
/// <param name="Objectives">The objectives, each with a name of its own.</param>
/// <param name="Words">The user's own words: an objective such as <c>p99&lt;50ms</c>, or the name of an OpenSLO file.</param>
public sealed record ObjectiveChoice(IReadOnlyList<Objective> Objectives, IReadOnlyList<string> Words)
{
    /// <summary>No objectives.</summary>
    public static ObjectiveChoice None { get; } = new([], []);

    /// <summary>Reads objectives.</summary>
    /// <param name="words">Each an objective such as <c>99.9%</c> or <c>p99&lt;50ms</c>, or a file of OpenSLO (*.yaml).</param>
    /// <returns>The objectives.</returns>
    /// <exception cref="BadInputException">One of them is none; the message names it.</exception>
    public static ObjectiveChoice Read(IReadOnlyList<string> words)
    {
        ArgumentNullException.ThrowIfNull(words);
        Objective[] objectives = [.. words.SelectMany(static text => Scenario.IsFile(text) ? OpenSloFile.Read(text) : [Parse(text)])];
        var twice = objectives.CountBy(static objective => objective.Name).FirstOrDefault(static name => name.Value > 1);
        return twice.Key is null
            ? new ObjectiveChoice(objectives, words)
            : throw new BadInputException($"there are two objectives \"{twice.Key}\": leave one out, or rename it");
    }

    /// <summary>Throws if an objective cannot be measured from a history.</summary>
    /// <returns>These objectives.</returns>
    /// <exception cref="BadInputException">There is one.</exception>
    public ObjectiveChoice OfHistories()
    {
        var foreign = Objectives.Select(static objective => objective.Indicator).OfType<MetricIndicator>().FirstOrDefault();
        return foreign is null ? this : throw new BadInputException(
            $"{foreign.Place}: the metricSource is {foreign.Source}, whose metrics are not in a history: "
            + $"use `type: {OpenSloIndicator.Own}`, as `faultline slo export \"p99<50ms\"` writes it");
    }

    private static Objective Parse(string text)
    {
        try
        {
            return Objective.Parse(text);
        }
        catch (FormatException error)
        {
            throw new BadInputException(error.Message + "; or name a file (*.yaml)", error);
        }
    }
}
