using Faultline.Programs;
using Faultline.Workbench.Readers;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Tests.Compose;

/// <summary>A service, a node and a client state their limits with the same keys.</summary>
public sealed class LimitKeyTests
{
    private const long Mebibyte = 1 << 20;

    [Theory]
    [InlineData("mem_limit: 64m", 64 * Mebibyte, 0L, null)]
    [InlineData("mem_limit: 1.5GB, pids_limit: 50", 1536 * Mebibyte, 0L, 50)]
    [InlineData("mem_limit: 67108864, memswap_limit: 100MiB", 64 * Mebibyte, 36 * Mebibyte, null)]
    [InlineData("mem_limit: 64m, memswap_limit: -1", 64 * Mebibyte, null, null)]
    [InlineData("deploy: { resources: { limits: { memory: 50M, pids: 7 } } }", 50 * Mebibyte, 0L, 7)]
    [InlineData("mem_limit: 0, pids_limit: -1", null, 0L, null)]
    [InlineData("mem_limit: null, pids_limit: ''", null, 0L, null)]
    public void Both_formats_read_them_as_Compose_does(string keys, long? memory, long? swap, int? processes) =>
        Assert.All(Files(keys), file => Assert.All(
            Read(file).Nodes.Concat(Read(file).Clients),
            host => Assert.Equal(new HostLimits { Memory = memory, Swap = swap, Processes = processes }, host.Limits)));

    [Theory]
    [InlineData("mem_limit: lots", "mem_limit cannot be \"lots\": write a size such as 512m or 2g")]
    [InlineData("mem_limit: -5m", "mem_limit cannot be \"-5m\"")]
    [InlineData("memswap_limit: 99999999999t", "memswap_limit cannot be")]
    [InlineData("pids_limit: 1.5", "pids_limit cannot be \"1.5\": write a number such as 100")]
    [InlineData("deploy: { resources: { limits: { memory: [1g] } } }", "memory must be a single value")]
    public void Both_refuse_a_bad_value(string keys, string words) => Assert.All(Files(keys), file =>
        Assert.Contains(words, Assert.Throws<BadInputException>(() => Read(file)).Message, StringComparison.Ordinal));

    [Fact]
    public void The_limit_of_a_disk_is_a_key_of_Faultline() => Assert.Equal(
        9L << 30, Read("services: { a: { image: x, x-faultline: { disk_limit: 9g } } }").Nodes[0].Limits.Disk);

    [Fact]
    public void Limits_without_effect_are_named() => Assert.Equal(
        ["deploy.resources.limits.cpus", "deploy.resources.reservations", "oom_kill_disable", "tmpfs.size"],
        Read("""
            services:
              a:
                image: x
                oom_kill_disable: true
                tmpfs: ["/run:mode=755,size=1m"]
                deploy: { resources: { limits: { cpus: 1, memory: 1g }, reservations: { memory: 1g } } }
            """).IgnoredKeys);

    private static string[] Files(string keys) =>
    [
        $"nodes: {{ command: a, {keys} }}\nclients: {{ command: b, {keys} }}",
        $"services: {{ a: {{ image: x, {keys} }}, b: {{ image: x, {keys} }} }}\n"
            + "x-faultline: { clients: { service: b } }",
    ];

    private static ClusterSpec Read(string text) =>
        ClusterReader.Read(ClusterReader.Parse("a.yaml", text, "a mapping"), new Dictionary<string, string>()).Spec;
}
