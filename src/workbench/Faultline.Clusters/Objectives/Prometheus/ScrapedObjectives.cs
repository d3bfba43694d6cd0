using System.Globalization;
using System.Net;
using System.Text.RegularExpressions;
using Faultline.Measurement.Objectives;
using Faultline.Workbench.Clusters;

namespace Faultline.Workbench.Objectives.Prometheus;

/// <summary>
/// Measures objectives from the metrics that the nodes of a cluster expose: the results of the users of its keys over HTTP.
/// </summary>
/// <remarks>Each node counts from its start, so there are no windows and no alerts: Prometheus has them.</remarks>
public static partial class ScrapedObjectives
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    /// <summary>Asks the nodes and measures.</summary>
    /// <param name="cluster">The cluster.</param>
    /// <param name="objectives">The objectives.</param>
    /// <param name="cancellation">Gives up.</param>
    /// <returns>One report for each objective; without operations if no node has served any.</returns>
    /// <exception cref="BadInputException">The metrics cannot tell one of them.</exception>
    public static async Task<IReadOnlyList<ObjectiveReport>> MeasureAsync(
        LocalCluster cluster, IReadOnlyList<Objective> objectives, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(cluster);
        ArgumentNullException.ThrowIfNull(objectives);
        foreach (var objective in objectives) Validate(objective);
        if (objectives.Count == 0) return [];
        using var http = new HttpClient { Timeout = Patience };
        var addresses = cluster.Nodes.Select(cluster.ConfigOf).Where(File.Exists)
            .Select(static path => ClusterFile.Read(path, ofNode: true).Metrics).OfType<IPEndPoint>();
        var pages = await Task.WhenAll(addresses.Select(async address =>
        {
            try
            {
                return await http.GetStringAsync(new Uri($"http://{address}/metrics"), cancellation).ConfigureAwait(false);
            }
            catch (Exception error) when (error is HttpRequestException or TaskCanceledException && !cancellation.IsCancellationRequested)
            {
                // A node that is down has served no requests since its start.
                return "";
            }
        })).ConfigureAwait(false);
        return Measure(string.Join('\n', pages), objectives);
    }

    /// <summary>Measures objectives from metrics as text.</summary>
    internal static IReadOnlyList<ObjectiveReport> Measure(string metrics, IReadOnlyList<Objective> objectives)
    {
        var samples = Sample.Matches(metrics).Select(static match => (
            Kind: match.Groups[1].Value, Labels: match.Groups[2].Value, Value: NumberOf(match.Groups[3].Value) ?? 0)).ToList();
        var all = Sum("count", static _ => true);
        return
        [
            .. objectives.Select(objective =>
            {
                var bad = objective.Indicator is LatencyIndicator { Limit: var limit }
                    ? all - Sum("bucket", labels => !IsError(labels) && LimitOf(labels) == limit.TotalSeconds)
                    : Sum("count", IsError);
                var spent = all == 0 ? (double?)null : bad / all / (double)(1 - objective.Target);
                return new ObjectiveReport
                {
                    Objective = objective,
                    Events = all,
                    BadEvents = bad,
                    BudgetSpent = spent,
                    BurnRate = spent,
                    Window = default,
                    Alerts = [],
                    Budget = new BudgetSeries(TimeSpan.Zero, []),
                };
            }),
        ];

        double Sum(string kind, Func<string, bool> counts) =>
            samples.Where(sample => sample.Kind == kind && counts(sample.Labels)).Sum(static sample => sample.Value);
    }

    /// <exception cref="BadInputException">The nodes' metrics cannot tell the objective.</exception>
    private static void Validate(Objective objective)
    {
        ErrorRatio.From(objective);
        if (objective.Slices is not null || objective.Indicator is not (AnsweredIndicator or LatencyIndicator))
        {
            throw new BadInputException(
                $"{objective.Name}: nodes count how many operations were answered, and how fast, since their start: "
                + "use an objective such as 99.9% or \"p99<50ms\"");
        }
    }

    private static bool IsError(string labels) => labels.Contains("error_type=", StringComparison.Ordinal);

    private static double? LimitOf(string labels) =>
        Limit.Match(labels) is { Success: true } match ? NumberOf(match.Groups[1].Value) : null;

    private static double? NumberOf(string text) => double.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : null;

    [GeneratedRegex(@"^db_client_operation_duration_seconds_(count|bucket)\{([^}]*)\} (\S+)", RegexOptions.Multiline)]
    private static partial Regex Sample { get; }

    [GeneratedRegex("\\ble=\"([^\"]+)\"")]
    private static partial Regex Limit { get; }
}
