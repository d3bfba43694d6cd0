using System.Globalization;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Loads;

/// <summary>Measures goodput at several rates with otherwise equal settings.</summary>
public static class LoadCurve
{
    /// <summary>The maximum number of rates.</summary>
    public const int MaxRates = 100;

    /// <summary>Runs the system at each rate.</summary>
    /// <param name="settings">The settings; their rate is ignored.</param>
    /// <param name="plan">The fault plan; null to generate it from the profile and seed.</param>
    /// <param name="rates">The rates of all clients together, in operations per second, lowest first.</param>
    /// <param name="progress">Called with the progress at each rate; null for none.</param>
    /// <param name="cancellation">Cancels the measurement.</param>
    /// <returns>The results.</returns>
    /// <exception cref="BadInputException">The settings are invalid.</exception>
    public static LoadReport Run(
        RunSettings settings, FaultPlan? plan, IReadOnlyList<int> rates, Action<int, RunProgress>? progress = null,
        CancellationToken cancellation = default)
    {
        // All are looked at before the first is run.
        RunSetup[] setups = [.. rates.Select(rate => RunSetup.Create(settings with { Rate = rate }, plan))];
        var points = new List<LoadPoint>();
        foreach (var setup in setups)
        {
            var options = new RunOptions
            {
                Progress = done => progress?.Invoke((int)setup.Settings.Rate, done),
                Cancellation = cancellation,
            };
            points.Add(LoadPoint.From(Runner.Run(setup, options).Report));
        }

        return new LoadReport(settings, setups[0].System.Summary, points);
    }

    /// <summary>Parses a list of rates such as <c>50,100,200</c>.</summary>
    /// <param name="text">The text.</param>
    /// <returns>The rates, lowest first.</returns>
    /// <exception cref="BadInputException">The text is not a list of rates.</exception>
    public static IReadOnlyList<int> ParseRates(string text)
    {
        var rates = new SortedSet<int>();
        foreach (var part in text.Split(',', StringSplitOptions.TrimEntries))
            if (!int.TryParse(part, NumberStyles.None, CultureInfo.InvariantCulture, out var rate) || !rates.Add(rate))
                throw new BadInputException($"\"{text}\" is not a list of rates: write different rates such as 50,100,200");
        return rates.Count <= MaxRates
            ? [.. rates]
            : throw new BadInputException($"{rates.Count} rates are more than {MaxRates}: give fewer");
    }
}
