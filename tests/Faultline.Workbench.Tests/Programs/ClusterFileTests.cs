using System.Text.Json.Nodes;
using Faultline.Checking.Verdicts;
using Faultline.Workbench.Files;
using Faultline.Workbench.Readers;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Specs;
using static Faultline.Workbench.Tests.Programs.ClusterFile;

namespace Faultline.Workbench.Tests.Programs;

/// <summary>What a file can say about the programs of its hosts.</summary>
public sealed class ClusterFileTests : IDisposable
{
    private const string Waits = "clients: { command: sleep 20 }\ncheck: none\n";

    private readonly ClusterFile _file = new();

    [Theory]
    [InlineData("echo a && echo b", "a|b")]
    [InlineData("echo $HOME ~ *.yaml >out; cat out", "/tmp /tmp cluster.yaml")]
    [InlineData("A=b printenv A", "b")]
    [InlineData("cd /", null)]
    [InlineData("echo $((8000 + (2 * (1 + 1)) + {number})) {number}>&1", "8005 1")]
    [InlineData("[echo, {name}, {address}, '$HOME']", "c1 10.1.0.1 $HOME")]
    [InlineData("echo http://{node}/?a&b", "http://n1/?a&b")]
    [InlineData("echo http://{node}/?a&b 2>&1 | cat", "http://n1/?a&b")]
    [InlineData("sh -c \"for x in 1; do echo $x; done\"", "1")]
    [InlineData("echo {odd} \"{odd}\" '{odd}' | cat", "$a' \"; $a' \"; $a' \";")]
    [InlineData("echo a | awk '{brace}print}'", "a")]
    [InlineData("echo {Message} {{.Name}}", "{Message} {{.Name}}")]
    [InlineData("|\n    echo a\n      b\n    --c", "a b --c")]
    [InlineData("|\n    echo a\n    echo b", "a|b")]
    public void A_command_is_a_line_for_the_shell_or_a_list(string command, string? lines)
    {
        var run = _file.Run($$"""
            options: { odd: { default: "$a' \";", summary: Odd } }
            nodes: { {{Idle}} }
            clients:
              command: {{command}}
            check: none
            faults: none
            """);

        Assert.Equal(Verdict.Held, run.Report.Verdict);
        Assert.Equal(lines, run.Logs.ContainsKey("c1") ? string.Join('|', Lines(run, "c1")) : null);
    }

    [Theory]
    [InlineData("nodes:\n  command: a {Name}", "there is no {Name}")]
    [InlineData("nodes:\n  command: a {node1}", "there is no {node1}")]
    [InlineData("nodes:\n  command: a {node_name}", "there is no {node_name}")]
    [InlineData("nodes:\n  command: {program} x", "line 2, column 12: this text begins with a brace")]
    [InlineData("nodes:\n  command: [a, [b]]", "a command is a line or a list of words")]
    [InlineData("nodes: { command: a, restart: often }", "write no, always, unless-stopped, on-failure")]
    [InlineData("nodes: { name: a, command: a, after: a }", "name nodes that stand above")]
    [InlineData("nodes: { command: a, programs: [{ command: b }] }", "move `command` into one of them")]
    [InlineData("nodes: { programs: [{ command: a, ready: started }, { command: b }] }", "a node with one program")]
    [InlineData("nodes: { command: a, exclude: disks }", "exclude cannot have \"disks\": there are network")]
    [InlineData("nodes: { command: a, upgrade: { image: b } }", "this node has no image to replace")]
    [InlineData("nodes: { command: a }\noptions: { w: 1 }", "an option is declared here")]
    [InlineData("nodes: { command: a }\nallow: all", "allow cannot have \"all\"")]
    [InlineData("nodes: { command: 'a {until}' }\nsetup: b", "{until} is not known before the set-up")]
    [InlineData("nodes: { name: db, command: a }\nfaults: [{ kind: crash, start: 1s, end: 2s, nodes: [bd] }]", "no host \"bd\": write db, ")]
    [InlineData("nodes: { count: 2, command: a }\nfaults: [{ kind: partition, start: 1s, end: 2s, side: [leader], other: [n2] }]", "write `others`")]
    public void A_wrong_entry_is_refused_with_its_remedy(string text, string reason) => Assert.Contains(
        reason, Assert.Throws<BadInputException>(() => Scenario.Parse($"{text}\n{Waits}", "x.yaml")).Message, StringComparison.Ordinal);

    [Fact]
    public void Faults_wait_for_a_long_set_up_and_the_recorded_run_is_the_same()
    {
        var run = _file.Run($$"""
            nodes: { {{Idle}} }
            setup: sleep 40; echo set up
            clients: { command: echo begun; sleep 1000 }
            finally: echo last
            check: none
            faults: [crash, power-loss]
            """);

        Assert.Equal(Verdict.Held, run.Report.Verdict);
        Assert.Equal(["set up", "begun", "last"], Lines(run, "c1"));
        Assert.InRange(run.Report.Faults.Min(static fault => fault.Start).TotalSeconds, 40, 99);
        Assert.StartsWith("99.", run.Logs["c1"].Split('\n')[2], StringComparison.Ordinal);
        Assert.DoesNotContain("--for", run.Report.Command, StringComparison.Ordinal);
        Assert.Equal(run.Report.TraceHash, Replayed(run));
    }

    [Fact]
    public void Drawn_faults_wait_for_slow_nodes_and_the_recorded_run_is_the_same()
    {
        var run = _file.Run("nodes: { command: sleep 40; echo up; sleep 1000, ready: output up }\nfaults: crash\n"
            + "clients: { command: sleep 55 }\ncheck: none");

        Assert.InRange(run.Report.Faults.Min(static fault => fault.Start).TotalSeconds, 40, 99);
        Assert.Equal(run.Report.TraceHash, Replayed(run));
    }

    [Fact]
    public void A_last_command_that_fails_is_a_finding() => Assert.Matches(
        "`finally` ended .* exit code 1: the sum is wrong",
        Invariants(_file.Run($"nodes: {{ {Idle} }}\nfinally: echo the sum is wrong; false\nfaults: none\n{Waits}")).Detail);

    [Fact]
    public void Programs_start_in_their_order_and_again_by_their_rule()
    {
        var run = _file.Run("""
            nodes:
              - name: db
                programs:
                  - { command: sleep 1; touch first; sleep 100, ready: command test -f first }
                  - { command: ls first; sleep 100, ready: output first }
              - { command: date +%S; echo up; sleep 100, ready: output up, after: db }
              - { command: echo first; exit 1, later: echo up; sleep 100, ready: output up, restart: on-failure }
            faults: none

            """ + Waits);

        Assert.Equal(Verdict.Held, run.Report.Verdict);
        Assert.Equal(["first"], Lines(run, "n1"));
        Assert.Equal(["01", "up"], Lines(run, "n2"));
        Assert.Equal(["first", "faultline: sh ended with exit code 1, and starts again in 1 s", "up"], Lines(run, "n3"));
    }

    [Theory]
    [InlineData("leader: output leads", "nodes: [leader]")]
    [InlineData("leader: 'command test {name} = db2'", "nodes: [leader]")]
    [InlineData("restart: never", "nodes: [printer], when: { prints: leads }, lasts: 1s")]
    [InlineData("restart: never", "nodes: [db2]")]
    public void Faults_strike_hosts_by_their_names_and_roles(string entry, string aim)
    {
        var run = _file.Run($$"""
            nodes:
              name: db
              count: 3
              command: echo up; while sleep 2; do test {name} != db2 || echo leads; done
              ready: output up
              {{entry}}
            faults: [{ kind: crash, start: 3s, end: 9s, {{aim}} }]
            {{Waits}}
            """);

        Assert.StartsWith("db2", run.Report.Faults[0].Where, StringComparison.Ordinal);
        Assert.Equal([1, 2, 1], run.Logs.Keys.Select(host => Lines(run, host).Count(static line => line == "up")));
    }

    [Fact]
    public void Several_programs_are_a_rolling_upgrade_and_downgrade()
    {
        string Version(string name) =>
            _file.Write(name, $"#!/bin/sh\ntrap 'echo ends; exit' TERM; echo {name} up; while sleep 0.2; do :; done");
        var (old, next) = (Version("old"), Version("new"));

        var run = _file.Run(
            "options: { program: { default: none, summary: The program } }\n"
            + "nodes: { count: 2, command: {program}, ready: output up }\nfaults: none\nfor: 18s\n" + Waits,
            settings => settings.WithOption("program", $"{old},{next},{old}"));

        Assert.Equal(Verdict.Held, run.Report.Verdict);
        Assert.All(run.Logs.Keys, host => Assert.Equal(
            ["old up", "ends", "new up", "ends", "old up"], Lines(run, host).Where(static line => !line.StartsWith('f'))));
        Assert.Equal(run.Report.TraceHash, Replayed(run));
    }

    [Theory]
    [InlineData("crash", "lists no `deploy`")]
    [InlineData("deploy", "lists 1 `deploy` for 2 upgrades")]
    public void A_list_of_faults_needs_a_deploy_for_each_upgrade(string kind, string words) => Assert.Contains(
        words,
        _file.Refusal("options: { program: { default: 'cat,tee,cat', summary: The program } }\n"
            + $"nodes: {{ command: {{program}} }}\nfaults: [{{ kind: {kind}, start: 1s, end: 2s, nodes: [n1] }}]\n{Waits}"),
        StringComparison.Ordinal);

    [Fact]
    public void An_upgrade_that_cannot_start_is_a_finding() => Assert.Contains(
        "cannot read the old data",
        Invariants(_file.Run($"nodes: {{ {Idle}, upgrade: echo cannot read the old data; false }}\nfaults: none\nfor: 9s\n{Waits}")).Detail,
        StringComparison.Ordinal);

    [Fact]
    public void Members_leave_and_join()
    {
        var run = _file.Run($$"""
            nodes: { count: 2, {{Idle}}, later: echo joined; sleep 100, join: echo joins, leave: echo leaves }
            faults:
              - { kind: absent, start: 0s, end: 3s, nodes: [n1] }
              - { kind: absent, start: 5s, end: 9s, nodes: [n2] }
            {{Waits}}
            """);

        Assert.Equal(Verdict.Held, run.Report.Verdict);
        Assert.Equal(["joins", "joined"], Lines(run, "n1"));
        Assert.Equal(["up", "leaves", "joins", "joined"], Lines(run, "n2"));
    }

    [Fact]
    public void A_file_is_read_once_for_all_that_a_command_does()
    {
        ProgramStore.SkipWhereImpossible();
        var path = _file.Write("once.yaml", $"nodes: {{ {Idle} }}\nfaults: none\n{Waits}");
        var settings = Scenario.Read(path).Settings;
        File.WriteAllText(path, "no: [longer valid");

        var run = Run(RunSetup.Create(RunSetup.WithFixedMembers(settings with { Seed = 2 })));

        Assert.Equal(Verdict.Held, run.Report.Verdict);
        Assert.Same(SystemRegistry.Of(settings), run.Setup.System);
        Assert.Throws<BadInputException>(() => SystemRegistry.Find(path));
    }

    [Theory]
    [InlineData("nodes: { image: missing.tar, volumes: [./missing:/data] }\nclients: { command: a }")]
    [InlineData("services: { a: { build: ./missing }, b: { image: missing.tar } }")]
    public void Reading_needs_no_image(string text) => Assert.NotEmpty(
        ClusterReader.Read([YamlMap.Parse("x.yaml", text, "a mapping")], new Dictionary<string, string>()).Spec.Nodes);

    [Theory]
    [InlineData("ready: started", "sleep 3", Verdict.Broken)]
    [InlineData("ready: started", "sleep 99", Verdict.Held)]
    [InlineData("healthcheck: { test: 'true', interval: 1s }", "sleep 3", Verdict.Broken)]
    [InlineData("healthcheck: { test: 'true', interval: 1s }", "sleep 99", Verdict.Held)]
    public void A_server_must_not_exit_however_it_gets_ready(string ready, string command, Verdict expected) =>
        Assert.Equal(
            expected, _file.Run($"nodes: {{ command: {command}, {ready} }}\nfaults: none\n{Waits}").Report.Verdict);

    [Theory]
    [InlineData("n1>n2", "n1>n2")]
    [InlineData("db2|c1", "n2|c1")]
    public void A_cut_names_two_hosts(string cut, string expected) => Assert.Equal(expected, string.Concat(
        Assert.IsType<Simulation.Faults.PartialPartitionFault>(Assert.Single(Scenario.Parse(
            $"nodes: {{ name: db, count: 2, command: a }}\n{Waits}"
            + $"faults: [{{ kind: partial-partition, start: 1s, end: 2s, cuts: ['{cut}'] }}]", "x.yaml").Plan!.Faults))
        .Cuts));

    [Fact]
    public void Listed_faults_and_the_end_wait_until_a_slow_node_is_healthy()
    {
        var run = _file.Run("""
            nodes:
              command: test -f up || sleep 45; touch up; sleep 999
              healthcheck: { test: test -f up, start_period: 2m }
            clients: { command: sleep 10 }
            check: none
            for: 20s
            faults: [{ kind: crash, start: 8s, end: 9s, nodes: [n1] }]
            """);

        Assert.Equal(Verdict.Held, run.Report.Verdict);
        Assert.InRange(run.Report.Faults[0].Start.TotalSeconds, 45, 55);
    }

    [Fact]
    public void A_node_without_an_image_is_awaited_until_it_is_healthy()
    {
        var run = _file.Run("""
            nodes:
              - name: db
                command: sleep 3; touch db; sleep 100
                healthcheck: { test: 'test -f {name}', interval: 2s }
              - { command: date +%S; sleep 100, ready: started, after: db }
            faults: none

            """ + Waits);

        Assert.Equal(Verdict.Held, run.Report.Verdict);
        Assert.Equal(["04"], Lines(run, "n2"));
    }

    [Fact]
    public void The_schema_has_the_entries_that_the_reader_knows()
    {
        var schema = JsonNode.Parse(File.ReadAllText(Path.Combine(Checkout.Root, "samples/AnyProgram/faultline.schema.json")))!;
        var kinds = schema["definitions"]!;
        static void AssertHas(IEnumerable<string> entries, JsonNode? kind) => Assert.Equal(
            entries.Order(StringComparer.Ordinal), kind!["properties"]!.AsObject().Select(static one => one.Key).Order(StringComparer.Ordinal));

        AssertHas(ClusterReader.Keys, schema);
        AssertHas(HostReader.OfNode, kinds["node"]);
        AssertHas(HostReader.OfClient, kinds["client"]);
        AssertHas(NodeReader.OfProgram, kinds["program"]);
        AssertHas(ClientReader.OfRequest, kinds["request"]!["anyOf"]![1]);
        Assert.Equal(Allowances.All, schema["properties"]!["allow"]!["anyOf"]![1]!["items"]!["enum"]!.AsArray().GetValues<string>());
    }

    public void Dispose() => _file.Dispose();

    private static string Replayed(CompletedRun run) =>
        Run(RunFile.Parse(RunFile.From(run).ToJson(), "run.json").Setup()).Report.TraceHash;
}
