using System.Globalization;
using System.Text;
using Faultline.Measurement.Objectives;
using Faultline.Workbench.Objectives.OpenSlo;

namespace Faultline.Workbench.Objectives.Prometheus;

/// <summary>Writes recording rules and alerts for Prometheus.</summary>
/// <remarks>
/// Counters that begin again after a restart are no errors: <c>rate</c> and <c>increase</c> know them. Ratios are never averaged: each
/// window has its own.
/// </remarks>
public static class PrometheusRules
{
    private const string Ratio = "slo:sli_error:ratio_rate";
    private const string Slice = "slo:slice_error:ratio";

    private static readonly TimeSpan DefaultRetention = TimeSpan.FromDays(15);

    /// <summary>Writes the rules of objectives.</summary>
    /// <param name="objectives">The objectives.</param>
    /// <returns>A file of rules: a group for each objective.</returns>
    /// <exception cref="BadInputException">Prometheus cannot tell one of them.</exception>
    public static string Write(IReadOnlyList<Objective> objectives)
    {
        ArgumentNullException.ThrowIfNull(objectives);
        var text = new StringBuilder();
        if (objectives.Select(PeriodOf).DefaultIfEmpty().Max() is var longest && longest > DefaultRetention)
        {
            var time = OpenSloTime.Format(longest);
            text.Append(CultureInfo.InvariantCulture, $"""
                # Prometheus keeps 15 days of data by default, and these rules look back {time}.
                # Start it with --storage.tsdb.retention.time={time} or more; otherwise the error budget covers only the data that is left.

                """);
        }

        text.Append("groups:\n");
        foreach (var objective in objectives) Group(text, objective);
        return text.ToString();
    }

    private static TimeSpan PeriodOf(Objective objective) => objective.Window?.Length ?? TimeSpan.FromDays(30);

    private static void Group(StringBuilder text, Objective objective)
    {
        var (name, query) = (OpenSloText.NameOf(objective.Name), ErrorRatio.From(objective));
        var period = PeriodOf(objective);
        var slices = objective.Slices;
        var interval = slices is null ? "" : $"    interval: {OpenSloTime.Format(slices.Width)}\n";
        text.Append(CultureInfo.InvariantCulture, $"  - name: slo-{name}\n{interval}    rules:\n");
        if (slices is not null)
        {
            Record(text, name, Slice, query.SliceOf(slices));
            query = query.OfSlices($"{Slice}{{slo=\"{name}\"}}");
        }

        var windows = objective.Alerts.SelectMany(static alert => (TimeSpan[])[alert.ShortWindow, alert.LongWindow]).Append(period);
        foreach (var window in windows.Distinct().Order()) Record(text, name, Ratio + OpenSloTime.Format(window), query.RatioOver(window));
        var budget = Number((double)(1 - objective.Target));
        Record(text, name, "slo:objective:ratio", $"vector({Number((double)objective.Target)})");
        var spent = $"{Ratio}{OpenSloTime.Format(period)}{{slo=\"{name}\"}} / {budget}";
        Record(text, name, "slo:error_budget_left:ratio", $"clamp_min(1 - {spent}, 0)");
        foreach (var alert in objective.Alerts) Alert(text, name, objective, alert, query);
        if (query.Traffic is { } traffic)
        {
            Rule(text, "alert: ServiceLevelUnknown", $"absent({traffic} > 0)", name, [("severity", "ticket")], "10m",
                $"Nothing is known of {name}: no client has done anything for 10 minutes, or none is scraped");
        }
    }

    private static void Alert(StringBuilder text, string name, Objective objective, BurnRateAlert alert, ErrorRatio query)
    {
        var threshold = Number(alert.ErrorRatio(objective.Target));
        var conditions = new List<string>();
        foreach (var window in (TimeSpan[])[.. new[] { alert.LongWindow, alert.ShortWindow }.Distinct()])
            conditions.Add($"({Ratio}{OpenSloTime.Format(window)}{{slo=\"{name}\"}} > {threshold})");
        if (query.CountOver(alert.LongWindow) is { } count)
            conditions.Add(string.Create(CultureInfo.InvariantCulture, $"on () ({count} >= {BurnRateAlert.MinFailures})"));
        Rule(
            text, "alert: ErrorBudgetBurn", string.Join("\nand ", conditions), name,
            [("severity", alert.Severity), ("window", OpenSloTime.Format(alert.LongWindow))],
            alert.After > TimeSpan.Zero ? OpenSloTime.Format(alert.After) : null,
            $"The error budget of {name} is spent {Number(alert.BurnRate)} times as fast as it may be");
    }

    private static void Record(StringBuilder text, string name, string series, string expression) =>
        Rule(text, "record: " + series, expression, name, [], null, null);

    private static void Rule(
        StringBuilder text, string head, string expression, string name, IReadOnlyList<(string Name, string Value)> labels, string? after,
        string? summary)
    {
        var lines = expression.ReplaceLineEndings("\n          ");
        text.Append(CultureInfo.InvariantCulture, $"      - {head}\n        expr: |-\n          {lines}\n");
        if (after is not null) text.Append(CultureInfo.InvariantCulture, $"        for: {after}\n");
        text.Append(CultureInfo.InvariantCulture, $"        labels:\n          slo: {name}\n");
        foreach (var (label, value) in labels) text.Append(CultureInfo.InvariantCulture, $"          {label}: {value}\n");
        if (summary is not null) text.Append(CultureInfo.InvariantCulture, $"        annotations:\n          summary: '{summary}'\n");
    }

    private static string Number(double number) => number.ToString("0.############", CultureInfo.InvariantCulture);
}
