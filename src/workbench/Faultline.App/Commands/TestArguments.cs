using System.CommandLine;
using System.Globalization;
using Faultline.Workbench;
using Faultline.Workbench.Experiments;
using Faultline.Workbench.Experiments.Caching;

namespace Faultline.App.Commands;

/// <summary>The options of <c>faultline test</c> that choose its requests and its experiments.</summary>
internal sealed class TestArguments
{
    private readonly Option<string[]> _requests = CommandOption.Create<string[]>(
        "--requests", "FILE", "An .http, HAR, OpenAPI or GraphQL file, or a URL of an API or page; may be repeated");

    private readonly Option<string[]> _headers = CommandOption.Create<string[]>(
        "--header", "LINE", "Header for all requests, such as 'Authorization: Bearer TOKEN'; may be repeated");

    private readonly Option<string?> _checks = CommandOption.Create<string?>(
        "--checks", "GROUPS", "Groups to run, joined by commas: recovery, data, deployments (default: all)");

    private readonly Option<string[]> _upgrades = CommandOption.Create<string[]>(
        "--upgrade-from", "SERVICE=IMAGE", "Test the upgrade of a service from an old image; may be repeated");

    private readonly Option<string[]> _only = CommandOption.Create<string[]>(
        "--only", "NAME", "Experiment to run, such as crash.db.3s or '*.db*'; may be repeated (default: all)");

    private readonly Option<bool> _exhaustive = new("--exhaustive")
    {
        Description = "Run every experiment in full, also those that others cover",
    };

    private readonly Option<string?> _shard =
        CommandOption.Create<string?>("--shard", "K/N", "Run only part K of N, such as 2/4, for parallel CI jobs");

    private readonly Option<string?> _timeLimit =
        CommandOption.Create<string?>("--time-limit", "TIME", "Time after which the test stops (default: none)");

    private readonly Option<int?> _threads =
        CommandOption.Create<int?>("--threads", "N", "Number of experiments at once (default: one per core)");

    public IEnumerable<Option> Options =>
        [_requests, _headers, _checks, _upgrades, _only, _exhaustive, _shard, _timeLimit, _threads];

    /// <exception cref="BadInputException">A value is invalid.</exception>
    public TestOptions Read(ParseResult parsed) => new()
    {
        MoreRequests = parsed.GetValue(_requests) ?? [],
        Headers = parsed.GetValue(_headers) ?? [],
        Checks = (parsed.GetValue(_checks) ?? "all").Split(',').Select(GroupOf)
            .Aggregate(static (all, one) => all | one),
        NamesData = (parsed.GetValue(_checks) ?? "all").Split(',').Any(static name => GroupOf(name) == TestChecks.Data),
        UpgradeFrom = ImagesOf(parsed.GetValue(_upgrades) ?? []),
        Only = parsed.GetValue(_only) ?? [],
        IsExhaustive = parsed.GetValue(_exhaustive),
        Shard = ShardOf(parsed.GetValue(_shard) ?? "1/1"),
        TimeLimit = OptionValues.TimeLimit(parsed, _timeLimit),
        Cache = WorkloadCache.OfUser,
        Threads = OptionValues.Positive(parsed, _threads) ?? Environment.ProcessorCount,
    };

    private static TestChecks GroupOf(string name) => name.Trim() switch
    {
        "recovery" => TestChecks.Recovery,
        "data" => TestChecks.Data,
        "deployments" => TestChecks.Deployments,
        "all" => TestChecks.All,
        _ => throw new BadInputException($"--checks cannot be \"{name}\": use recovery, data or deployments"),
    };

    private static SortedDictionary<string, string> ImagesOf(string[] pairs)
    {
        var images = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var pair in pairs)
        {
            if (pair.Split('=', 2) is not [[_, ..] service, [_, ..] image] || !images.TryAdd(service, image))
                throw new BadInputException(
                    $"--upgrade-from cannot be \"{pair}\": name each service once, as in api=shop:1.4");
        }

        return images;
    }

    private static (int, int) ShardOf(string text) => text.Split('/') is [var first, var second]
        && int.TryParse(first, CultureInfo.InvariantCulture, out var number)
        && int.TryParse(second, CultureInfo.InvariantCulture, out var count) && number >= 1 && number <= count
            ? (number, count)
            : throw new BadInputException(
                $"--shard cannot be \"{text}\": write a part and the number of parts, such as 2/4");
}
