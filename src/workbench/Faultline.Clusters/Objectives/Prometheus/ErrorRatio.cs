using System.Globalization;
using System.Text.RegularExpressions;
using Faultline.Measurement.Objectives;
using Faultline.Runtime.Clients;
using Faultline.Workbench.RealLoads;

namespace Faultline.Workbench.Objectives.Prometheus;

/// <summary>An indicator in Prometheus' language.</summary>
/// <param name="Ratio">The share of bad operations in a window, which stands where <c>{{.window}}</c> is.</param>
/// <param name="Count">The number of bad operations in a window; null if only the share is known.</param>
/// <param name="Traffic">The rate of all operations per second; null if only the share is known.</param>
internal sealed partial record ErrorRatio(string Ratio, string? Count, string? Traffic)
{
    private const string Window = MetricIndicator.Window;

    /// <summary>The metrics that clients export, as Prometheus spells them.</summary>
    private static readonly string Durations = Spelled(ClientMetrics.DurationName);
    private static readonly string Ages = Spelled(DataAgeMetric.Name);

    /// <summary>The queries of an objective.</summary>
    /// <exception cref="BadInputException">Prometheus cannot tell it.</exception>
    public static ErrorRatio From(Objective objective) => objective.Indicator switch
    {
        AnsweredIndicator => Own(Durations, $"{Durations}_count{{error_type!=\"\"}}"),
        LatencyIndicator { Limit: var limit } => Below(objective, Durations, "error_type=\"\",", limit),
        FreshnessIndicator { Limit: var limit } => Below(objective, Ages, "", limit),
        MetricIndicator { ErrorRatio: { } ratio } => new ErrorRatio(ratio, null, null),
        MetricIndicator foreign => throw new BadInputException(
            $"{foreign.Place}: this needs the type Prometheus and a query with {Window}, such as sum(rate(http_requests_total[{Window}]))"),
        _ => throw new BadInputException($"{objective.Name}: clients export no metric of {objective.Indicator.Meaning}: leave it out"),
    };

    /// <summary>The same with time slices as events, whose bad shares a series records.</summary>
    public ErrorRatio OfSlices(string series) => new($"avg_over_time({series}[{Window}])", null, Traffic);

    /// <summary>The query for the bad share of a time slice: 0, 1, or the share of its bad operations.</summary>
    /// <remarks>Without operations, the ratio is not a number, and the slice is good.</remarks>
    public string SliceOf(TimeSlices slices)
    {
        var ratio = $"({RatioOver(slices.Width)})";
        return slices.Target is { } target
            ? string.Create(CultureInfo.InvariantCulture, $"{ratio} > bool {1 - target}")
            : $"{ratio} >= 0 or {ratio} == bool 0";
    }

    public string RatioOver(TimeSpan window) => In(Ratio, window);

    public string? CountOver(TimeSpan window) => Count is null ? null : In(Count, window);

    private static string In(string query, TimeSpan window) =>
        WholeLimit.Replace(query, EitherForm).Replace(Window, OpenSlo.OpenSloTime.Format(window), StringComparison.Ordinal);

    /// <summary>
    /// Makes a comparison with a whole limit match in every version of Prometheus: 2 stores <c>le="1"</c> as it is exported, and 3 stores
    /// <c>le="1.0"</c>. From a million on, 3 stores <c>le="1e+06"</c>.
    /// </summary>
    private static string EitherForm(Match comparison)
    {
        var (label, sign, number) = (comparison.Groups[1].Value, comparison.Groups[2].Value, comparison.Groups[3].Value);
        var power = double.Parse(number, CultureInfo.InvariantCulture) is >= 1_000_000 and var large
            ? "|" + large.ToString("0.################e+00", CultureInfo.InvariantCulture).Replace("+", "[+]", StringComparison.Ordinal)
            : "";
        return $"{label}{(sign == "=" ? "=~" : "!~")}\"{number}([.]0)?{power}\"";
    }

    private static string Spelled(string name) => name.Replace('.', '_') + "_seconds";

    /// <summary>Counts operations as good if a histogram has them below a limit, with the given labels.</summary>
    private static ErrorRatio Below(Objective objective, string metric, string labels, TimeSpan limit)
    {
        if (!ClientMetrics.Boundaries.Contains(limit.TotalSeconds))
        {
            var possible = ClientMetrics.Boundaries.Select(static seconds => Duration.Format(TimeSpan.FromSeconds(seconds)));
            throw new BadInputException(
                $"{objective.Name}: the metric {metric} does not count at {Duration.Format(limit)}: "
                + $"use a limit of {string.Join(", ", possible)}");
        }

        var bound = limit.TotalSeconds.ToString("0.####", CultureInfo.InvariantCulture);
        return Own(metric, $"{metric}_count", $"{metric}_bucket{{{labels}le=\"{bound}\"}}");
    }

    /// <summary>Bad operations are those of one series, without those of another.</summary>
    private static ErrorRatio Own(string metric, string bad, string? good = null)
    {
        // A series that never had a value is missing, and not zero.
        string Sum(string function, string series) => $"(sum({function}({series}[{Window}])) or vector(0))";
        string Bad(string function) => good is null ? Sum(function, bad) : $"({Sum(function, bad)} - {Sum(function, good)})";
        return new ErrorRatio($"{Bad("rate")} / sum(rate({metric}_count[{Window}]))", Bad("increase"), $"sum(rate({metric}_count[5m]))");
    }

    /// <summary>A label that Prometheus 3 stores as a number with a fraction, compared with a whole number.</summary>
    [GeneratedRegex("""\b(le|quantile)\s*(!?=)\s*["'`]([0-9]+)(?:\.0)?["'`]""")]
    private static partial Regex WholeLimit { get; }
}
