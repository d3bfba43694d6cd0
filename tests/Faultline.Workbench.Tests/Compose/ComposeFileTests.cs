using System.Text.Json.Nodes;
using Faultline.Model.Randomness;
using Faultline.Model.Systems;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Moments;
using Faultline.Simulation.Searches;
using Faultline.Workbench.Compose;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Readers;
using Faultline.Workbench.Scenarios;

namespace Faultline.Workbench.Tests.Compose;

public sealed class ComposeFileTests
{
    [Theory]
    [InlineData("a: {image: x, depends_on: [b]}, b: {image: x, depends_on: [a]}", "a cycle, a -> b -> a")]
    [InlineData("a: {image: x, depends_on: [c]}", "a depends on c, which is no service")]
    [InlineData("a: {image: x, depends_on: [b]}, b: {image: x, profiles: [p]}", "whose profile is not chosen")]
    [InlineData("a: {command: x}", "a has no image")]
    [InlineData("a: {image: '${TAG:?say which}'}", "line 1, column 23: the variable TAG needs a value (say which)")]
    [InlineData("a: {image: '${TAG'}", "has no closing brace")]
    [InlineData("a: {image: x, volumes: ['data:/data']}", "there is no volume data")]
    [InlineData("a: {image: x, extends: b}", "has no service b for a to extend")]
    [InlineData("a: {extends: b}, b: {extends: c}, c: {extends: b}", "column 42: extends has a cycle, b -> c -> b")]
    [InlineData("a: {image: x, volumes_from: [b]}", "a depends on b, which is no service")]
    [InlineData("a: {image: x, ports: ['80-82:80-81']}", "write a port as")]
    [InlineData("a: {image: x, scale: 2, container_name: a}", "cannot have one name")]
    [InlineData("a: {image: x, scale: 60}, b: {image: x, scale: 60}", "120 containers are too many")]
    [InlineData("a: {image: x, secrets: [s]}", "s has no content")]
    [InlineData("a: {image: x, env_file: none.env}", "there is no file")]
    [InlineData("a: {image: x, restart: often}", "restart cannot be \"often\"")]
    [InlineData("a: {image: x, networks: {n: {ipv4_address: 127.0.0.2}}}", "ipv4_address cannot be")]
    [InlineData("", "no service would run")]
    public void A_mistake_is_named_with_its_place(string services, string expected) =>
        AssertRefused($"services: {{{services}}}", expected);

    [Theory]
    [InlineData("a: {image: x, volumes: [{type: npipe, source: a, target: /s}]}", "{without: [a]}")]
    [InlineData("a: {image: x, network_mode: host}", "`network_mode: host` is not supported")]
    [InlineData("a: {provider: {type: model}}", "its provider is a program outside")]
    [InlineData("a: {image: x, volumes: [{type: image, source: y, target: /y}]}", "no volumes of the type image")]
    [InlineData("a: {image: x, volumes_from: ['container:b']}", "the volumes of container:b")]
    [InlineData("a: {image: x, volumes_from: [b]}, b: {image: x, scale: 2}", "b, which is not one container")]
    [InlineData("a: {image: x, ports: ['80:80']}, b: {image: x, ports: ['1.1.1.1:79-80:1-2']}", "a publishes port 80")]
    [InlineData("a: {image: x, secrets: [s]}", "s needs the environment variable TOKEN")]
    [InlineData("a: {image: x, profiles: [p]}", "no service would run")]
    public void What_Compose_only_cannot_start_is_read_and_then_refused(string services, string expected)
    {
        var text = $"services: {{{services}}}\nsecrets: {{s: {{environment: TOKEN}}}}";

        Assert.Null(Record.Exception(() => Read(text)));
        AssertRefused(text, expected);
    }

    [Fact]
    public void Only_a_key_that_programs_could_notice_is_held_against_the_verdict() => Assert.Equal(
        ["ipc", "shm_size"],
        ComposeHosts.Read(Read("""
            services:
              a: { image: x, shm_size: 1g, logging: { driver: none }, deploy: { mode: x } }
              b: { image: x, ipc: "service:a" }
            """)).IgnoredKeys);

    [Fact]
    public void What_has_no_effect_is_named() => Assert.Equal(
        [
            "these keys of compose.yaml have no effect: deploy.mode, networks.internal, privileged",
            "these variables of compose.yaml are not set, and count as empty: TAG",
            "the published ports of b lead only to b-1; Compose would refuse them",
        ],
        Read("""
            services:
              a: { image: "x${TAG}", privileged: true, deploy: { replicas: 2, mode: x }, x-mine: 1, depends_on: [c] }
              b: { image: x, networks: [back], scale: 2, ports: ["80:80"] }
              c: { image: x, network_mode: host }
            networks: { back: { internal: true } }
            x-faultline: { without: [c] }
            """).Notes);

    [Fact]
    public void Addresses_come_from_the_subnet_and_avoid_the_fixed_ones()
    {
        var file = Read("""
            services:
              a: { image: x }
              b: { image: x, networks: [back] }
              c: { image: x, networks: { back: { ipv4_address: 30.0.0.2 } } }
              d: { image: x, networks: { default: { ipv4_address: 10.0.0.1 } } }
            networks: { back: { ipam: { config: [{ subnet: 30.0.0.0/24 }] } } }
            """);

        Assert.Equal(
            "10.0.0.2 30.0.0.3 30.0.0.2 10.0.0.1", string.Join<object>(' ', ComposeAddresses.Of(file, file.Services)));
    }

    [Theory]
    [InlineData("crash", "n2 n3")]
    [InlineData("power-loss", "n2 n3")]
    [InlineData("pause", "n1 n3")]
    [InlineData("partition", "n1 n3")]
    [InlineData("loss", "n1 n3")]
    [InlineData("io-error", "n1 n2 n3")]
    public void Seeds_and_searches_spare_the_services_that_ask_for_it(string kind, string struck)
    {
        var cluster = Cluster.Create(4, 0, new SystemOptions([]));
        var nodes = ComposeHosts.Read(Read("""
            services:
              a: { image: x, x-faultline: { exclude: kill } }
              b: { image: x, labels: ["com.antithesis.exclude_from_faults=network,pause"] }
              c: { image: x }
              d: { image: x, x-faultline: { exclude: all } }
            """)).Nodes;
        var spared = new SparedHosts(
            cluster.Nodes.Zip(nodes).SelectMany(static one => one.Second.Exclude.Select(group => (one.First, group)))
                .ToHashSet());
        FaultKind[] kinds = [spared.Apply(FaultKinds.All.Single(one => one.Name == kind))];
        var (search, minute) = (new FaultVariation(kinds, new Prng(1)), TimeSpan.FromMinutes(1));
        var frame = new FaultFrame(cluster, default, minute)
        {
            Programs = new ProgramLimits(minute, MayLose: 1) { Narrow = fault => spared.Narrow(fault, cluster) },
        };
        search.Learn([(new Moment { Event = Moment.Write, Type = "log" }, 3)]);
        FaultPlan Searched(int seed)
        {
            var faults = search.Draw((ulong)seed, frame).Faults.ToList();
            for (var i = 0; i < 8; i++) search.Change(faults, [], frame);
            return FaultVariation.Possible(faults, frame);
        }

        Fault[][] drawn =
        [
            [.. FaultPlan.Draw(kinds, 1, cluster, default, TimeSpan.FromHours(1)).Faults],
            [.. Enumerable.Range(1, 60).SelectMany(seed => Searched(seed).Faults)],
        ];

        Assert.All(drawn, faults =>
        {
            Assert.DoesNotContain(faults, static fault => fault is LinkFault { Node: null });
            Assert.Equal(struck, string.Join(' ', cluster.Nodes.Where(node =>
                faults.Any(fault => fault.Where.Contains($"{node}", StringComparison.Ordinal)))));
        });
    }

    [Fact]
    public void The_schema_has_the_entries_that_the_reader_knows()
    {
        var path = Path.Combine(Checkout.Root, "samples/ComposeShop/x-faultline.schema.json");
        var kinds = JsonNode.Parse(File.ReadAllText(path))!["definitions"]!;
        void AssertHas(IEnumerable<string> entries, string kind) => Assert.Equal(
            entries.Order(StringComparer.Ordinal),
            kinds[kind]!["properties"]!.AsObject().Select(static one => one.Key).Order(StringComparer.Ordinal));

        AssertHas(ComposeFile.Entries, "file");
        AssertHas(NodeReader.Keys, "service");
        AssertHas(ComposeHosts.OfClient, "serviceAsClient");
    }

    [Fact]
    public void Damaged_files_are_read_or_refused()
    {
        const string signs = "${}:-?+'\"\\\n []#&*<=,0a/~";
        var folder = Path.Combine(Checkout.Root, "tests", "Faultline.Workbench.Tests", "Compose", "Forms");
        var (compose, variables) = (File.ReadAllText(Path.Combine(folder, "compose.yaml")),
            File.ReadAllText(Path.Combine(folder, "service.env")));
        var random = new Prng(1);
        string Damaged(string text) => Enumerable.Range(0, 1 + random.Below(3)).Aggregate(text, (changed, _) =>
            random.Below(changed.Length - 4) is var place
                ? changed[..place] + signs[random.Below(signs.Length)] + changed[(place + random.Below(4))..] : "");

        var accepted = Enumerable.Range(0, 300).Count(_ => Record.Exception(() =>
        {
            EnvFile.Read("env", Damaged(variables), new Dictionary<string, string>(), new Dictionary<string, string>());
        }) is null or BadInputException && Record.Exception(() =>
        {
            var path = Path.Combine(folder, "compose.yaml");
            ClusterReader.Read([YamlMap.Parse(path, Damaged(compose), "a mapping")], new Dictionary<string, string>());
        }) is null or BadInputException);

        Assert.Equal(300, accepted);
    }

    private static void AssertRefused(string text, string expected) => Assert.Contains(
        expected, Assert.Throws<BadInputException>(() => ComposeHosts.Read(Read(text))).Message,
        StringComparison.Ordinal);

    private static ComposeFile Read(string text, string path = "compose.yaml") =>
        new([YamlMap.Parse(path, text, "a mapping")], new Dictionary<string, string>());
}
