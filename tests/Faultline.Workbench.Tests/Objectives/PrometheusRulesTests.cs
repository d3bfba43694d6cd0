using System.Diagnostics;
using System.Globalization;
using Faultline.Measurement.Objectives;
using Faultline.Workbench.Objectives;
using Faultline.Workbench.Objectives.Prometheus;

namespace Faultline.Workbench.Tests.Objectives;

/// <summary>The rules, tested with Prometheus' own tool from Debian's package <c>prometheus</c>.</summary>
public sealed class PrometheusRulesTests : IDisposable
{
    private const string Counts = "db_client_operation_duration_seconds_count";
    private const string Buckets = "db_client_operation_duration_seconds_bucket";

    private readonly string _folder = Directory.CreateTempSubdirectory("faultline-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void Promtool_accepts_the_rules()
    {
        Write("99.9%", "p99<50ms", "p99.9<1s", "p99 age<1s");

        Assert.Contains("SUCCESS: 60 rules found", Promtool("check", "rules", "rules.yaml"), StringComparison.Ordinal);
    }

    [Fact]
    public void An_outage_fires_the_fast_alert_and_its_end_clears_it()
    {
        Write("99.9%");

        // 600 operations/min; all fail from minute 61 to 70.
        Test(
            $$"""
                  - series: '{{Counts}}{db_operation_name="get"}'
                    values: '0+600x60 36000x10 36000+600x120'
                  - series: '{{Counts}}{db_operation_name="get",error_type="timeout"}'
                    values: '_x60 0+600x10 6000x120'
            """,
            ("60m", Alerts("1h"), 0), ("63m", Alerts("1h"), 1), ("85m", Alerts("1h"), 0), ("85m", "sum(slo:objective:ratio{slo='99-9'}) * 1000", 999));
    }

    [Fact, Slow]
    public void A_counter_that_begins_again_is_no_error()
    {
        Write("99.9%", "p99<50ms");

        // A client restarts after an hour, so its counters fall to zero. In one case it had had 30 errors.
        Test(
            $$"""
                  - series: '{{Counts}}{db_operation_name="get"}'
                    values: '100000+600x60 0+600x60'
                  - series: '{{Buckets}}{db_operation_name="get",le="0.05"}'
                    values: '100000+600x60 0+600x60'
                  - series: '{{Counts}}{db_operation_name="get",error_type="timeout"}'
                    values: '30x60 0x60'
            """,
            ("62m", "count(ALERTS{alertname='ErrorBudgetBurn'}) or vector(0)", 0),
            ("62m", "sum(slo:sli_error:ratio_rate5m) < bool 0.0001", 1));
    }

    /// <summary>Prometheus 2 stores a limit as it is exported, and Prometheus 3 always with a fraction.</summary>
    [Theory, Slow]
    [InlineData("1")]
    [InlineData("1.0")]
    public void Whole_limits_are_found_as_each_version_of_Prometheus_stores_them(string limit)
    {
        Write("p99<1s", "p99 age<1s");

        // Of 600 operations/min, 594 are fast enough. Of the data, all is.
        Test(
            $$"""
                  - series: '{{Counts}}{db_operation_name="get"}'
                    values: '0+600x120'
                  - series: '{{Buckets}}{db_operation_name="get",le="{{limit}}"}'
                    values: '0+594x120'
                  - series: 'faultline_client_data_age_seconds_count'
                    values: '0+600x120'
                  - series: 'faultline_client_data_age_seconds_bucket{le="{{limit}}"}'
                    values: '0+600x120'
            """,
            ("90m", "round(sum(slo:sli_error:ratio_rate1h{slo='p99-1s'}) * 1000)", 10),
            ("90m", "round(sum(slo:sli_error:ratio_rate1h{slo='p99-age-1s'}) * 1000)", 0),
            ("90m", "count(ALERTS{alertname='ErrorBudgetBurn'}) or vector(0)", 0));
    }

    [Theory]
    [InlineData("le=\"1\"", "le=~\"1([.]0)?\"")]
    [InlineData("job='a', quantile != '1.0'", "job='a', quantile!~\"1([.]0)?\"")]
    [InlineData("le=\"1048576\"", "le=~\"1048576([.]0)?|1.048576e[+]06\"")]
    [InlineData("le=\"0.5\",role=\"1\",le=~\"2|2.0\"", "le=\"0.5\",role=\"1\",le=~\"2|2.0\"")]
    public void Limits_in_queries_of_others_are_found_as_well(string labels, string expected)
    {
        var query = $"sum(rate(a{{{labels}}}[{{{{.window}}}}]))";
        var objective = Objective.Parse("99%") with { Indicator = new MetricIndicator("Prometheus", "a.yaml", query) };

        Assert.Contains($"sum(rate(a{{{expected}}}[1h]))", PrometheusRules.Write([objective]), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(30, true)]
    [InlineData(15, false)]
    public void Rules_say_when_the_default_retention_is_too_short(int days, bool isSaid)
    {
        var objective = Objective.Parse("99%") with { Window = new RollingWindow(TimeSpan.FromDays(days)) };

        Assert.Equal(
            isSaid, PrometheusRules.Write([objective]).Contains("--storage.tsdb.retention.time=30d or more", StringComparison.Ordinal));
    }

    [Fact]
    public void Three_failures_wake_nobody()
    {
        Write("99.9%");

        Test(
            $$"""
                  - series: '{{Counts}}{db_operation_name="get"}'
                    values: '0+1x60'
                  - series: '{{Counts}}{db_operation_name="get",error_type="timeout"}'
                    values: '0x50 1 2 3 3 3 3 3 3 3 3'
            """,
            ("54m", "sum(slo:sli_error:ratio_rate1h) > bool 0.0144", 1), ("54m", "count(ALERTS{alertname='ErrorBudgetBurn'}) or vector(0)", 0));
    }

    /// <summary>One of 11 operations fails for 15 minutes: either these slices are bad, or that share of each one is.</summary>
    [Theory, Slow]
    [InlineData(0.95, 0.25)]
    [InlineData(null, 0.0224)]
    public void Slices_of_time_are_counted_as_the_file_says(double? sliceTarget, double share)
    {
        var slices = new TimeSlices(TimeSpan.FromMinutes(1), (decimal?)sliceTarget);
        var objective = Objective.Parse("99%") with { Slices = slices };
        File.WriteAllText(Path.Combine(_folder, "rules.yaml"), PrometheusRules.Write([objective]));
        Assert.Contains("SUCCESS: 16 rules found", Promtool("check", "rules", "rules.yaml"), StringComparison.Ordinal);

        Test(
            $$"""
                  - series: '{{Counts}}{db_operation_name="get"}'
                    values: '0+600x180'
                  - series: '{{Counts}}{db_operation_name="get",error_type="timeout"}'
                    values: '0x60 60+60x14 900x105'
            """,
            ("76m", $"abs(sum(slo:sli_error:ratio_rate1h) / {share.ToString(CultureInfo.InvariantCulture)} - 1) < bool 0.05", 1),
            ("65m", Alerts("1h"), 0), ("75m", Alerts("1h"), sliceTarget is null ? 0 : 1), ("90m", Alerts("1h"), 0));
    }

    [Theory]
    [InlineData("p99<60ms", "does not count at 60ms: use a limit of 1ms, 2ms, 5ms, 10ms, 20ms, 50ms")]
    [InlineData("p99 age<3s", "faultline_client_data_age_seconds does not count at 3s: use a limit of 1ms")]
    public void What_no_metric_tells_is_refused(string objective, string complaint) => Assert.Contains(
        complaint, Assert.Throws<BadInputException>(() => PrometheusRules.Write(ObjectiveChoice.Read([objective]).Objectives)).Message,
        StringComparison.Ordinal);

    private static string Alerts(string window) => $"count(ALERTS{{alertname='ErrorBudgetBurn',window='{window}'}}) or vector(0)";

    private void Write(params string[] objectives) =>
        File.WriteAllText(Path.Combine(_folder, "rules.yaml"), PrometheusRules.Write(ObjectiveChoice.Read(objectives).Objectives));

    private void Test(string series, params (string At, string Query, double Value)[] expected)
    {
        var tests = string.Concat(expected.Select(static one => $$"""
                  - expr: "{{one.Query}}"
                    eval_time: {{one.At}}
                    exp_samples: [{labels: "{}", value: {{one.Value}}}]

            """));
        File.WriteAllText(Path.Combine(_folder, "test.yaml"), $"""
            rule_files: [rules.yaml]
            evaluation_interval: 1m
            tests:
              - interval: 1m
                input_series:
            {series}
                promql_expr_test:
            {tests}
            """);
        Assert.Contains("SUCCESS", Promtool("test", "rules", "test.yaml"), StringComparison.Ordinal);
    }

    private string Promtool(params string[] arguments)
    {
        Assert.SkipUnless(File.Exists("/usr/bin/promtool"), "promtool is missing: install the package prometheus");
        var start = new ProcessStartInfo("/usr/bin/promtool", arguments)
        {
            WorkingDirectory = _folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        using var process = Process.Start(start)!;
        var errors = process.StandardError.ReadToEndAsync(TestContext.Current.CancellationToken);
        var output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return output + errors.Result;
    }
}
