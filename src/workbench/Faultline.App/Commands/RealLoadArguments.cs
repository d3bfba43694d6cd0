using System.CommandLine;
using System.Globalization;
using System.Net;
using Faultline.Systems.KeyValue;
using Faultline.Workbench;
using Faultline.Workbench.Objectives;
using Faultline.Workbench.RealLoads;

namespace Faultline.App.Commands;

/// <summary>The command-line options for the load on a real cluster.</summary>
internal sealed class RealLoadArguments
{
    private const int MaxRate = 1_000_000;
    private const int MaxValueBytes = 1_000_000;
    private const string MixForm = "shares of get, put, cas and delete, such as get=50,put=50";

    private readonly Option<string> _data = ClusterCommand.DataOption();

    private readonly Option<string?> _rate = CommandOption.Create<string?>(
        "--rate", "N",
        "Operations/s of all clients together (default: each client sends its next request after each response)");

    private readonly Option<int?> _clients = CommandOption.Create<int?>("--clients", "N", "Number of clients (default: 64)");

    private readonly Option<string?> _for = CommandOption.Create<string?>("--for", "TIME", "Duration, such as 30s (default: 10s)");

    private readonly Option<string?> _mix = CommandOption.Create<string?>(
        "--mix", "SHARES", "Mix of operations: " + MixForm + " (default)");

    private readonly Option<int?> _keys = CommandOption.Create<int?>("--keys", "N", "Number of keys (default: 10000)");

    private readonly Option<int?> _value = CommandOption.Create<int?>("--value", "BYTES", "Size of values in bytes (default: 256)");

    private readonly Option<bool> _keep = CommandOption.Switch(
        "--keep-keys", "Keep the keys that the load has written (default: delete them at the end)");

    private readonly Option<ulong?> _seed = CommandOption.Create<ulong?>(
        "--seed", "N", "Random seed of the clients' requests (default: 1)");

    private readonly Option<string?> _out = CommandOption.Create<string?>(
        "--out", "DIR", "Directory for history.jsonl (default: faultline-out/load)");

    private readonly Option<string[]> _slo = ObjectiveOptions.Slo();

    private readonly Option<bool> _requireSlo = ObjectiveOptions.RequireSlo();

    private readonly Option<string?> _metrics = CommandOption.Create<string?>(
        "--metrics", "ADDRESS", "Address at which Prometheus finds what the clients get, such as 127.0.0.1:9464 (default: none)");

    private readonly Option<bool> _json = JsonOutput.Option();

    /// <summary>All options, in the order in which the help lists them.</summary>
    public IReadOnlyList<Option> All =>
        [_rate, _clients, _for, _mix, _keys, _value, _keep, _seed, _data, _out, _slo, _requireSlo, _metrics, _json];

    public RealLoadSettings Read(ParseResult parsed)
    {
        var time = parsed.GetValue(_for) ?? "10s";
        if (!Duration.TryParse(time, out var duration) || duration < TimeSpan.FromSeconds(1) || duration > TimeSpan.FromHours(24))
            throw new BadInputException($"--for cannot be \"{time}\": write {Duration.Form}, from 1s to 24h");
        return new RealLoadSettings(
            parsed.GetValue(_data)!,
            Rate(parsed.GetValue(_rate)),
            OptionValues.InRange(parsed.GetValue(_clients) ?? 64, 1, RealLoadRequest.MaxClients, "--clients"),
            duration,
            Mix(parsed.GetValue(_mix)),
            OptionValues.InRange(parsed.GetValue(_keys) ?? 10_000, 1, 10_000_000, "--keys"),
            OptionValues.InRange(parsed.GetValue(_value) ?? 256, 1, MaxValueBytes, "--value"),
            parsed.GetValue(_seed) ?? 1,
            parsed.GetValue(_keep),
            parsed.GetValue(_out),
            parsed.GetValue(_json),
            OfKeys(parsed))
        {
            Objectives = ObjectiveOptions.Read(parsed, _slo),
            RequiresSlo = parsed.GetValue(_requireSlo),
            Metrics = parsed.GetValue(_metrics) is not { } address ? null
                : IPEndPoint.TryParse(address, out var point) && point.Port > 0 ? point
                : throw new BadInputException($"--metrics cannot be \"{address}\": write an address and a port, such as 127.0.0.1:9464"),
        };
    }

    /// <summary>An option that was given and only has a meaning for systems that serve keys and values; null if there is none.</summary>
    private string? OfKeys(ParseResult parsed) =>
        ((Option[])[_mix, _keys, _value, _keep]).FirstOrDefault(option => parsed.GetResult(option) is { Implicit: false })?.Name;

    private static decimal? Rate(string? text)
    {
        if (text is null) return null;
        return decimal.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var rate)
            && rate is > 0 and <= MaxRate
            ? rate
            : throw new BadInputException($"--rate cannot be \"{text}\": write a number above 0, up to {MaxRate}");
    }

    private static KvShares Mix(string? text)
    {
        if (text is null) return new KvShares(50, 50, 0, 0);
        var shares = new SortedDictionary<string, int>(StringComparer.Ordinal) { ["get"] = 0, ["put"] = 0, ["cas"] = 0, ["delete"] = 0 };
        foreach (var part in text.Split(','))
        {
            var words = part.Split('=');
            if (words.Length != 2 || !shares.ContainsKey(words[0])
                || !int.TryParse(words[1], NumberStyles.None, CultureInfo.InvariantCulture, out var share) || share > 1_000_000)
                throw new BadInputException($"--mix cannot be \"{text}\": write {MixForm}");
            shares[words[0]] = share;
        }

        var mix = new KvShares(shares["get"], shares["put"], shares["cas"], shares["delete"]);
        return mix.Sum > 0 ? mix : throw new BadInputException($"--mix cannot be \"{text}\": one share must be above 0");
    }
}

/// <summary>A load of a real cluster as the user asked for it.</summary>
internal sealed record RealLoadSettings(
    string Data, decimal? Rate, int Clients, TimeSpan Duration, KvShares Mix, int Keys, int ValueBytes, ulong Seed, bool KeepsKeys,
    string? Out, bool Json, string? OfKeys)
{
    /// <summary>The objectives that are measured.</summary>
    public ObjectiveChoice Objectives { get; init; } = ObjectiveChoice.None;

    /// <summary>Whether the exit code says that an objective was missed.</summary>
    public bool RequiresSlo { get; init; }

    /// <summary>The address at which Prometheus can read client metrics; null for none.</summary>
    public IPEndPoint? Metrics { get; init; }
}
