using System.Globalization;
using System.Text;
using Faultline.Measurement.Objectives;

namespace Faultline.Workbench.Objectives.OpenSlo;

/// <summary>Writes objectives as OpenSLO, version 1.</summary>
public static class OpenSloText
{
    /// <summary>Writes objectives.</summary>
    /// <param name="objectives">The objectives, which must be measurable from a history.</param>
    /// <returns>One document for each, or for each composite objective.</returns>
    /// <exception cref="BadInputException">An objective has metrics of others.</exception>
    public static string Write(IReadOnlyList<Objective> objectives)
    {
        ArgumentNullException.ThrowIfNull(objectives);
        return string.Join("---\n", objectives.GroupBy(static objective => objective.Composite ?? objective.Name).Select(Document));
    }

    /// <summary>A name as OpenSLO and Prometheus' labels want it: small letters, digits and dashes.</summary>
    /// <param name="name">Such as <c>p99&lt;50ms</c>.</param>
    /// <returns>Such as <c>p99-50ms</c>.</returns>
    public static string NameOf(string name)
    {
        ArgumentNullException.ThrowIfNull(name);
        var words = new StringBuilder();
        foreach (var letter in name.ToLowerInvariant())
            if (char.IsAsciiLetterOrDigit(letter)) words.Append(letter);
            else if (words.Length > 0 && words[^1] != '-') words.Append('-');
        return words.ToString().TrimEnd('-') is { Length: > 0 } text ? text : "objective";
    }

    private static string Document(IGrouping<string, Objective> slo)
    {
        var first = slo.First();
        var text = new StringBuilder(string.Create(CultureInfo.InvariantCulture, $"""
            apiVersion: {OpenSloFile.Version}
            kind: SLO
            metadata:
              name: {NameOf(slo.Key)}
            spec:
              service: faultline

            """));
        if (first.Composite is null) text.Append("  indicator:\n").Append(Indicator(first, "    "));
        if (first.Window is { } window) text.Append(Window(window));
        text.Append("  budgetingMethod: ").Append(first.Slices switch
        {
            null => "Occurrences",
            { Target: null } => "RatioTimeslices",
            _ => "Timeslices",
        }).Append("\n  objectives:\n");
        foreach (var objective in slo) text.Append(Part(objective));
        var usual = BurnRateAlert.Recommended(first.Window?.Length ?? TimeSpan.FromDays(30));
        if (!first.Alerts.SequenceEqual(usual)) text.Append(Alerts(first));
        return text.ToString();
    }

    private static string Part(Objective objective)
    {
        var entries = new List<string> { $"target: {Number(objective.Target)}" };
        if (LimitOf(objective.Indicator) is { } limit)
            entries.AddRange(["op: lte", $"value: {Number(limit.Ticks / (decimal)TimeSpan.TicksPerSecond)}"]);
        if (objective.Slices is { } slices) entries.Add($"timeSliceWindow: {OpenSloTime.Format(slices.Width)}");
        if (objective.Slices?.Target is { } target) entries.Add($"timeSliceTarget: {Number(target)}");
        if (objective.Composite is { } composite)
        {
            if (objective.Name.StartsWith(composite + ": ", StringComparison.Ordinal))
                entries.Add($"displayName: '{objective.Name[(composite.Length + 2)..].Replace("'", "''", StringComparison.Ordinal)}'");
            entries.Add($"compositeWeight: {objective.Weight.ToString(CultureInfo.InvariantCulture)}");
        }

        var part = $"    - {string.Join("\n      ", entries)}\n";
        return objective.Composite is null ? part : $"{part}      indicator:\n{Indicator(objective, "        ")}";
    }

    private static string Indicator(Objective objective, string indent)
    {
        var source = $"metricSource:\n{{0}}  type: {OpenSloIndicator.Own}\n{{0}}  spec:\n{{0}}    {OpenSloIndicator.Measure}: ";
        string Source(string measure, string deeper) => source.Replace("{0}", deeper, StringComparison.Ordinal) + measure + "\n";
        var inner = indent + "    ";
        var metric = objective.Indicator switch
        {
            AnsweredIndicator => $"{indent}  ratioMetric:\n{inner}counter: true\n"
                + $"{inner}good:\n{inner}  {Source(OpenSloIndicator.Answered, inner + "  ")}"
                + $"{inner}total:\n{inner}  {Source(OpenSloIndicator.All, inner + "  ")}",
            LatencyIndicator => $"{indent}  thresholdMetric:\n{inner}{Source(OpenSloIndicator.Latency, inner)}",
            FreshnessIndicator => $"{indent}  thresholdMetric:\n{inner}{Source(OpenSloIndicator.Age, inner)}",
            _ => throw new BadInputException($"{objective.Name} has metrics of others, which are not exported: keep its file"),
        };
        return $"{indent}metadata:\n{indent}  name: {NameOf(objective.Indicator.Meaning)}\n{indent}spec:\n{metric}";
    }

    private static string Window(ObjectiveWindow window)
    {
        var text = window is RollingWindow { Span: var span } ? OpenSloTime.Format(span) : window.ToString();
        return $"  timeWindow:\n    - duration: {text}\n" + (window is CalendarWindow calendar
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"      calendar:\n        startTime: {calendar.First:yyyy-MM-dd HH:mm:ss}\n        timeZone: {calendar.Zone.Id}\n")
            : "      isRolling: true\n");
    }

    private static string Alerts(Objective objective) => "  alertPolicies:\n" + string.Concat(objective.Alerts.Index().Select(alert =>
        string.Create(CultureInfo.InvariantCulture, $"""
                - kind: AlertPolicy
                  metadata:
                    name: policy-{alert.Index + 1}
                  spec:
                    alertWhenBreaching: true
                    conditions:
                      - kind: AlertCondition
                        metadata:
                          name: condition-{alert.Index + 1}
                        spec:
                          severity: {alert.Item.Severity}
                          condition:
                            kind: burnrate
                            op: gt
                            threshold: {alert.Item.BurnRate}
                            lookbackWindow: {OpenSloTime.Format(alert.Item.LongWindow)}
                            alertAfter: {OpenSloTime.Format(alert.Item.After)}

            """)));

    private static TimeSpan? LimitOf(Indicator indicator) => indicator switch
    {
        LatencyIndicator latency => latency.Limit,
        FreshnessIndicator freshness => freshness.Limit,
        _ => null,
    };

    private static string Number(decimal number) => number.ToString("0.############", CultureInfo.InvariantCulture);
}
