using Faultline.Measurement.Objectives;

namespace Faultline.Workbench.Objectives;

/// <summary>An indicator from the metrics of another system. Histories do not contain it: it is only for Prometheus' rules.</summary>
/// <param name="Source">The source of the metrics, such as <c>Prometheus</c>.</param>
/// <param name="Place">The place in the file.</param>
/// <param name="ErrorRatio">
/// The query for the share of bad events, with <c>{{.window}}</c> in the place of the window; null if there is none for Prometheus.
/// </param>
public sealed record MetricIndicator(string Source, string Place, string? ErrorRatio) : Indicator
{
    /// <summary>Stands in queries where the window goes.</summary>
    public const string Window = "{{.window}}";

    public override string Meaning => $"as {Source} counts";

    public override Judgement? Judge(in MeasuredOperation operation, TimeSpan historyEnd) => null;
}
