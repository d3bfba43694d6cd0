using Faultline.Programs;
using Faultline.Workbench.Scenarios;

namespace Faultline.Workbench.Readers;

/// <summary>Reads the limits of a host, which both formats write as Compose does.</summary>
internal static class LimitReader
{
    /// <summary>The key that Compose does not have.</summary>
    public const string Disk = "disk_limit";

    /// <summary>The keys that it has.</summary>
    public static readonly string[] OfCompose = ["mem_limit", "memswap_limit", "pids_limit", "deploy"];

    private static readonly string[] OfDeploy = ["memory", "pids"];

    /// <summary>Reads the limits of a host of a cluster file, where each key must have an effect.</summary>
    public static HostLimits Read(YamlMap host)
    {
        host.Part("deploy").AllowOnly("resources");
        host.Part("deploy").Part("resources").AllowOnly("limits");
        LimitsIn(host).AllowOnly(OfDeploy);
        return Read(host, host);
    }

    /// <summary>Reads limits. As for Compose, 0 and -1 state none, and <c>deploy</c> comes first.</summary>
    /// <param name="host">The mapping with the keys <see cref="OfCompose"/>.</param>
    /// <param name="own">The mapping with the key <see cref="Disk"/>.</param>
    public static HostLimits Read(YamlMap host, YamlMap own)
    {
        var memory = Size(LimitsIn(host), "memory") ?? Size(host, "mem_limit");
        var withSwap = Size(host, "memswap_limit");
        return new HostLimits
        {
            Memory = memory,
            Swap = host.Word("memswap_limit") == "-1" ? null : Math.Max(0, withSwap - memory ?? 0),
            Processes = Count(LimitsIn(host), "pids") ?? Count(host, "pids_limit"),
            Disk = own.Value(Disk, HostLimits.DefaultDisk, TryParseSize, HostLimits.SizeForm),
        };
    }

    /// <summary>Gets the limits of a service that have no effect, and that are part of a key that has one.</summary>
    public static IEnumerable<string> Ignored(YamlMap host) =>
        host.Part("deploy").Part("resources").OtherKeys("deploy.resources.", "limits")
            .Concat(LimitsIn(host).OtherKeys("deploy.resources.limits.", OfDeploy))
            .Concat(host.Items("tmpfs").SelectMany(item => host.TextOf(item).Split(':', ','))
                .Where(static option => option.StartsWith("size=", StringComparison.Ordinal))
                .Select(static _ => "tmpfs.size"));

    private static YamlMap LimitsIn(YamlMap host) => host.Part("deploy").Part("resources").Part("limits");

    private static bool TryParseSize(string text, out long bytes) =>
        HostLimits.TryParseSize(text, out bytes) && bytes > 0;

    private static long? Size(YamlMap map, string key) => map.Word(key) is null or "-1" ? null
        : map.Needed<long>(key, HostLimits.TryParseSize, HostLimits.SizeForm) is > 0 and var bytes ? bytes
        : null;

    private static int? Count(YamlMap map, string key) =>
        map.Word(key) is null or "-1" or "0" ? null : map.Needed(key, Parsers.Whole(1), "a number such as 100");
}
