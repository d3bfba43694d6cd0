using System.IO.Compression;
using System.Text;

namespace Faultline.Cli.Tests;

/// <summary>Input past a limit gets one sentence, also with a heap of only 512 MB.</summary>
public sealed class LimitTests : IDisposable
{
    private const string Scenario = "system: kv-async\nfor: 1s\n";
    private const string Partition = Scenario + "faults:\n  - kind: partition\n    start: 0s\n    end: 1s\n    side:\n";
    private const string Json = """{"process":0,"type":"invoke","f":"put","key":"a","time":0,"value":""";
    private const string Own = """{"index":0,"time":0,"process":0,"type":"invoke","op":{"f":"put","key":"a","value":""";
    private const string Edn = "{:process 0 :type :invoke :f :write :time 0 :value ";

    private static readonly string Deep = new string('[', 100_000) + new string(']', 100_000);

    private readonly Faultline _faultline = new();

    public static TheoryData<string> YamlReaders { get; } =
    [
        "run x.yaml", "run kv-paxos --faults x.yaml", "run kv-paxos --slo x.yaml",
        "grade x.yaml --bin /bin/sh --real-time",
        "node --config x.yaml",
    ];

    public void Dispose() => _faultline.Dispose();

    [Theory, MemberData(nameof(YamlReaders))]
    public void Every_reader_of_yaml_has_the_limits(string command)
    {
        _faultline.Write("x.yaml", Partition + Aliases(12, "n1"));
        _faultline.Run(command.Split(' ')).IsBadInput(
            "x.yaml, line 13, column 38: aliases expand the file past the limit of 500,000");

        _faultline.Write("x.yaml", "faults: " + Deep);
        _faultline.Run(command.Split(' ')).IsBadInput(
            "x.yaml, line 1, column 72: values are nested more than 64 levels deep");

        Enlarge("x.yaml", 8_000_001);
        _faultline.Run(command.Split(' ')).IsBadInput("x.yaml cannot be read: it is larger than the limit of 8 MB");
    }

    [Theory, Slow]
    [InlineData("aliases", "line 13, column 38: aliases expand the file past the limit of 500,000 values")]
    [InlineData("aliases of a long text", "aliases expand the file past the limit of 8 MB")]
    [InlineData("aliases that nest", "values are nested more than 64 levels deep")]
    [InlineData("an alias of itself", "line 8, column 13: *a needs a value &a that ends before it")]
    [InlineData("nesting", "line 8, column 68: values are nested more than 64 levels deep")]
    [InlineData("many values", "the file goes past the limit of 500,000 values")]
    [InlineData("many values under a long name", "this is not a valid fault")]
    public void Small_yaml_does_not_fill_the_memory(string kind, string sentence)
    {
        _faultline.Write("x.yaml", Partition + kind switch
        {
            "aliases" => Aliases(12, "n1"),
            "aliases of a long text" => Aliases(4, new string('x', 10_000)),
            "aliases that nest" =>
                "      - &a0 []\n"
                + string.Concat(Enumerable.Range(0, 99).Select(static i => $"      - &a{i + 1} [*a{i}]\n")),
            "an alias of itself" => "      - &a [*a]",
            "nesting" => "      " + Deep,
            "many values" => $"      [{Repeat("n1,", 600_000)}]",
            _ => $"      ? {new string('x', 1_000_000)}\n      : [{Repeat("n1,", 400_000)}]",
        });

        RunSmall("run x.yaml").IsBadInput(sentence);
    }

    [Fact]
    public void Aliases_within_the_limits_stand_for_their_values()
    {
        _faultline.Write("x.yaml",
            Partition + "      &one [n1]\n    other: [n2]\n  - {kind: crash, start: 0s, end: 1s, nodes: *one}");

        Assert.Matches("\"kind\": ?\"crash\"", _faultline.Run("run", "x.yaml", "--json").Output);
    }

    [Theory]
    [InlineData("faults:\n\t- kind: crash\n    start: 0s", "line 4, column 1: this is a tab")]
    [InlineData("faults:\n  - kind: crash\n  \tstart: 0s", "line 5, column 3: this is a tab")]
    [InlineData("faults:\n  - kind: crash\n   start: 0s", "line 5, ")]
    [InlineData("nodes: 3\nfaults: [crash\nseed: 1", "line 4, ")]
    [InlineData("nodes: 3\nsummary: \"open\nseed: 1", "line 4, ")]
    [InlineData("nodes: 3\nsummary: a: b\nseed: 1", "line 4, ")]
    [InlineData("nodes: 3\nsummary: @home\nseed: 1", "line 4, ")]
    [InlineData("nodes: 3\nseed 1\nrate: 1", "line 4, ")]
    [InlineData("faults:\n  - {kind: crash, start: 0s, end: 1s, nodes: [n1,\n      x]}", "line 5, column 7")]
    public void A_mistake_in_yaml_is_named_with_its_line(string text, string sentence) =>
        _faultline.Run("run", _faultline.Write("x.yaml", Scenario + text)).IsBadInput(sentence);

    [Theory, Slow]
    [InlineData("check", Json + "\"", "x", "it is longer than the limit of 32 MB")]
    [InlineData("check", Json + "[", "1,", "this operation has more than the limit of 3,000,000 values")]
    [InlineData("check", Edn, "x", "it is longer than the limit of 32 MB")]
    [InlineData("check", Edn + "[", "[]", "this operation has more than the limit of 3,000,000 values")]
    [InlineData("check", Own + "\"", "x", "it is longer than the limit of 32 MB")]
    [InlineData("check", "INFO  jepsen.util - 0 :invoke :write ", "1", "it is longer than the limit of 32 MB")]
    [InlineData("check", "r(1,", "1", "it is longer than the limit of 32 MB")]
    [InlineData("check", "[x:=", "1", "it is longer than the limit of 32 MB")]
    [InlineData("check", """{"data":[[{"events":[[""", "1,",
        "this operation has more than the limit of 3,000,000 values")]
    [InlineData("slo check --slo 99.9%", Own + "\"", "x", "it is longer than the limit of 32 MB")]
    public void A_line_of_200_MB_in_a_history_is_refused(string command, string start, string filling, string sentence)
    {
        Compress("\n" + start, filling, 200);

        RunSmall(command + " x.gz").IsBadInput("line 2: " + sentence);
    }

    [Fact, Slow]
    public void A_history_that_does_not_fit_into_the_memory_is_named()
    {
        Compress("""{"data":[[""", $$"""{"events":[],"note":"{{new string('x', 100_000)}}"},""", 300);

        RunSmall("check x.gz").IsBadInput("x.gz needs more than the 536.9 MB of memory that are available");
    }

    [Theory]
    [InlineData("check x", Json, "nested more than 200 levels")]
    [InlineData("check x", Edn, "nested more than 200 levels")]
    [InlineData("check x", Own, "line 1: ")]
    [InlineData("replay x", """{"plan":{"faults":[{"side":""", "x is not a run file at line 1")]
    [InlineData("check history --model x.js", "initial = {a:",
        "x.js is not a valid model: its expressions are nested too deeply")]
    [InlineData("verify x", """{"note":""", "x, line 1 is not valid evidence")]
    public void Deep_json_is_refused(string command, string start, string sentence)
    {
        _faultline.Write(command.Split(' ')[^1], start + Deep + "}");

        _faultline.Run(command.Split(' ')).IsBadInput(sentence);
    }

    [Theory, Slow]
    [InlineData("initial = deep()", "x.js is not a valid model: ")]
    [InlineData("operations = { take: deep }", "x.js failed at `take`")]
    [InlineData("operations = { take: () => `${deep()}` }", "x.js failed at `take`")]
    [InlineData("operations = { take: () => deep().flat(Infinity) }", "x.js failed at `take`")]
    [InlineData("operations = { take: () => eval('1' + '+1'.repeat(1e5)) }", "x.js failed at `take`")]
    [InlineData("operations = { take: () => 'x'.repeat(4e8).length }", "x.js failed at `take`")]
    public void What_a_script_builds_does_not_end_the_process(string script, string sentence)
    {
        _faultline.Write("x.js", "function deep() { let a = []; for (let i = 0; i < 1e5; i++) a = [a]; return a }\n"
            + script);
        _faultline.Write("x", """
            {"process":0,"type":"invoke","f":"take"}
            {"process":0,"type":"ok","f":"take","value":1}
            """);

        RunSmall("check x --model x.js").IsBadInput(sentence);
    }

    [Theory]
    [InlineData("check")]
    [InlineData("slo check --slo 99.9%")]
    public void Damaged_gzip_is_named(string command)
    {
        File.WriteAllBytes(_faultline.PathOf("x.gz"), [0x1F, 0x8B, .. new byte[100]]);

        _faultline.Run([.. command.Split(' '), "x.gz"]).IsBadInput("x.gz cannot be read: its gzip data is damaged");
    }

    [Theory, Slow]
    [InlineData("replay x", "x", 500_000_001, "x cannot be read: it is larger than the limit of 500 MB")]
    [InlineData("replay x", "x", 400_000_000, "x needs more than the 536.9 MB of memory")]
    [InlineData("verify x", "x", 500_000_001, "x cannot be read: it is larger than the limit of 500 MB")]
    [InlineData("search kv-async --corpus .", "kv-async.json", 500_000_001, "it is larger than the limit of 500 MB")]
    [InlineData("check history --model x.js", "x.js", 8_000_001, "it is larger than the limit of 8 MB")]
    [InlineData("serve dns x --port 0", "x", 70_000_001, "it is larger than the limit of 70 MB")]
    public void A_large_file_is_refused(string command, string name, long bytes, string sentence)
    {
        _faultline.Write(name, "{ ");
        Enlarge(name, bytes);

        RunSmall(command).IsBadInput(sentence);
    }

    [Theory, Slow]
    [InlineData(2_000_000_002, "trace.bin cannot be read: it is larger than the limit of 2 GB")]
    [InlineData(1_000_000_000, "trace.bin needs more than the 536.9 MB of memory")]
    public void Large_fingerprints_are_refused(long bytes, string sentence)
    {
        _faultline.Run("run", "paxos", "--for", "1s", "--out", ".");
        Enlarge("trace.bin", bytes);

        RunSmall("replay run.json").IsBadInput(sentence);
    }

    [Fact, Slow]
    public void A_zone_that_does_not_fit_into_the_memory_is_named()
    {
        _faultline.Write("x", "$ORIGIN example.org.\n$TTL 60\n@ IN SOA ns a 1 1 1 1 1\n@ IN NS ns\n"
            + string.Concat(Enumerable.Range(0, 2_700_000).Select(static host => $"h{host} IN A 10.0.0.1\n")));

        RunSmall("serve dns x --port 0").IsBadInput("x needs more than the 536.9 MB of memory");
    }

    [Fact, Slow]
    public void A_pipe_is_read_only_up_to_the_limit() => _faultline.RunBehind(
        ["sh", "-c", "ln -s /dev/stdin x.yaml; yes 2>/dev/null | \"$@\"", "sh"], "run", "paxos", "--faults", "x.yaml")
        .IsBadInput("it is larger than the limit of 8 MB");

    [Fact, Slow]
    public void A_backup_does_not_expand_past_its_limits()
    {
        using (var archive = ZipFile.Open(_faultline.PathOf("x.zip"), ZipArchiveMode.Create))
        using (var entry = archive.CreateEntry("backup.json", CompressionLevel.Fastest).Open())
            Fill(entry, "{\"format\":\"", "x", 200);

        RunSmall("cluster restore x.zip").IsBadInput("its manifest is larger than the limit of 8 MB");
    }

    [Fact, Slow]
    public void A_profile_does_not_expand_to_faults_without_end()
    {
        _faultline.Write("x.yaml", """
            system: kv-async
            for: 300d
            rate: 0.001
            faults:
              kinds:
                crash: {pause: 1ms, shortest: 1ms, longest: 1ms}
            """);

        RunSmall("run x.yaml").IsBadInput("would come more than 5,000,000 times");
    }

    private static string Repeat(string text, int count) => new StringBuilder().Insert(0, text, count).ToString();

    /// <summary>Lists of which each has nine times the one before it.</summary>
    private static string Aliases(int levels, string first) => string.Concat(Enumerable.Range(0, levels).Select(level =>
        $"      - &a{level} [{string.Join(',', Enumerable.Repeat(level == 0 ? first : $"*a{level - 1}", 9))}]\n"));

    private static void Fill(Stream output, string start, string filling, int megabytes)
    {
        output.Write(Encoding.UTF8.GetBytes(start));
        var block = Encoding.UTF8.GetBytes(Repeat(filling, 1_000_000 / filling.Length));
        for (var i = 0; i < megabytes; i++) output.Write(block);
    }

    private void Compress(string start, string filling, int megabytes)
    {
        using var output = new GZipStream(File.Create(_faultline.PathOf("x.gz")), CompressionLevel.Fastest);
        Fill(output, start, filling, megabytes);
    }

    /// <summary>Adds zeros, which take no room on the disk.</summary>
    private void Enlarge(string name, long bytes)
    {
        using var file = File.OpenWrite(_faultline.PathOf(name));
        file.SetLength(bytes);
    }

    /// <summary>Runs a command with a heap of 512 MiB.</summary>
    private Outcome RunSmall(string command) =>
        _faultline.RunBehind(["env", "DOTNET_GCHeapHardLimit=0x20000000"], command.Split(' '));
}
