using Faultline.Measurement;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Chats;
using Faultline.Workbench.Comparisons;

namespace Faultline.Workbench.Files;

/// <summary>The JSON output of <c>chat-compare --json</c>.</summary>
/// <param name="Users">The number of users.</param>
/// <param name="Rate">The rate of all users together, in operations per second.</param>
/// <param name="Seconds">The duration in seconds.</param>
/// <param name="Seed">The seed of the workload.</param>
/// <param name="IsReal">Whether real processes were used instead of the simulator.</param>
/// <param name="Architectures">The results by architecture.</param>
/// <param name="Advice">Recommendations, derived from rules.</param>
public sealed record ChatComparisonSummary(
    int Users, decimal Rate, double Seconds, ulong Seed, bool IsReal, IReadOnlyList<ChatArchitectureSummary> Architectures,
    IReadOnlyList<Advice> Advice)
{
    /// <summary>Creates the summary of a report.</summary>
    /// <param name="report">The report.</param>
    /// <returns>The summary.</returns>
    public static ChatComparisonSummary From(ChatComparisonReport report)
    {
        ArgumentNullException.ThrowIfNull(report);
        return new ChatComparisonSummary(
            report.Users, report.Rate, report.Duration.TotalSeconds, report.Seed, report.IsReal,
            [.. report.Architectures.Select(ChatArchitectureSummary.From)], report.Advice);
    }
}

/// <summary>The results of one architecture.</summary>
/// <param name="Name"><c>hosted</c> or <c>replicated</c>.</param>
/// <param name="Servers">The number of servers.</param>
/// <param name="Sent">The number of posted messages.</param>
/// <param name="Acknowledged">The number of acknowledged messages.</param>
/// <param name="Refused">The number of refused messages.</param>
/// <param name="Unknown">The number of messages without a response.</param>
/// <param name="Lost">The number of acknowledged messages that were not found later.</param>
/// <param name="Doubled">The number of messages that appeared under more than one number.</param>
/// <param name="OutOfOrder">The number of messages out of order.</param>
/// <param name="Promises">The verdict on each guarantee.</param>
/// <param name="LongestPauseMs">The longest period without an acknowledged message, in milliseconds.</param>
/// <param name="UnavailableMs">The total length of such periods, in milliseconds.</param>
/// <param name="LatencyMs">The latency from the intended time of a post to its acknowledgement, in milliseconds.</param>
/// <param name="Lines">The lines of code.</param>
/// <param name="Faults">The injected faults.</param>
/// <param name="History">The file with the history.</param>
public sealed record ChatArchitectureSummary(
    string Name, int Servers, int Sent, int Acknowledged, int Refused, int Unknown, int Lost, int Doubled, int OutOfOrder,
    IReadOnlyList<ChatPromiseSummary> Promises, double LongestPauseMs, double UnavailableMs, AnsweredLatency LatencyMs, CodeLines Lines,
    IReadOnlyList<FaultReport> Faults, string History)
{
    internal static ChatArchitectureSummary From(ChatArchitectureReport report)
    {
        var figures = report.Figures;
        return new ChatArchitectureSummary(
            report.Name, report.Servers, figures.Sent, figures.Acknowledged, figures.Refused, figures.Unknown, figures.Lost,
            figures.Doubled, figures.OutOfOrder,
            [
                .. figures.Checks.Select(static check => new ChatPromiseSummary(
                    check.Promise, RunSummary.NameOf(check.Result.Verdict), check.Result.Detail)),
            ],
            Math.Round(figures.LongestPause.TotalMilliseconds, 3), Math.Round(figures.Unavailable.TotalMilliseconds, 3), figures.Latency,
            report.Lines, report.Faults, report.History);
    }
}

/// <summary>The result of a guarantee.</summary>
/// <param name="Promise">The name of the guarantee.</param>
/// <param name="Verdict"><c>held</c>, <c>broken</c> or <c>undecided</c>.</param>
/// <param name="Detail">The explanation.</param>
public sealed record ChatPromiseSummary(string Promise, string Verdict, string Detail);
