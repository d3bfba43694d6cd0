using System.Formats.Tar;
using System.IO.Compression;
using System.Text.Json.Nodes;
using Faultline.Cli.Tests.Compose;
using Faultline.Cli.Tests.Images;

namespace Faultline.Cli.Tests.Sharing;

/// <summary>A bundle that somebody has edited gets nothing of its receiver's but what the receiver gives it.</summary>
/// <remarks>The home directory of these commands is the test's own folder, and their engines are scripts.</remarks>
[Slow]
public sealed class ForeignBundleTests : IDisposable
{
    private const string Private = "the receiver's own words";

    private const string Compose = """
        services: { db: { image: BOX, command: "sh -c 'sleep 1; exit 3'" } }
        x-faultline: { faults: none, for: 3s }
        """;

    private readonly ComposeProject _project = new();

    public ForeignBundleTests()
    {
        _project.Write("home/notes", $"NOTE={Private}\n");
        _project.Runs.Script("docker", $"""echo "$*" >>{PathOf("engine")}; [ "$1" = version ] && echo 1""");
    }

    private string Home => _project.Faultline.Folder;

    [Theory]
    [InlineData(Setting.Usual)]
    [InlineData(Setting.WithoutRoot)]
    [InlineData(Setting.InDocker)]
    [InlineData(Setting.InDockerWithoutRoot)]
    public void Its_programs_read_neither_the_home_nor_the_shell(Setting setting)
    {
        _project.Runs.Setting = setting;
        BundleCluster();
        Edit("look.sh", _ => $$"""
            #!/bin/sh
            ln -s {{Home}}/home link
            found=$(cat {{Home}}/home/notes link/notes ../home/notes /proc/self/root{{Home}}/home/notes \
                /simulation/home/home/notes 2>/dev/null; env | grep -ah OWN_ - /proc/1/environ 2>/dev/null)
            echo up 1 $found; [ "$1" = --version ] && exit; sleep 1; exit 3
            """);

        var kept = Run("replay", "bundle", "--yes", "--out", "report");
        var shell = Run("debug", "bundle", "--yes", "--at", "0.5s", "--", "cat", $"{Home}/home/notes");
        var shared = Run("replay", "bundle", "--yes", "--share-home");

        Assert.Contains("exit code 3: up 1\n", kept.Output, StringComparison.Ordinal);
        Assert.Matches("^the bundle runs these commands, .*\n  n1: ./look.sh\n  c1: sleep 5\n", kept.Errors);
        Assert.Contains("No such file", shell.Errors, StringComparison.Ordinal);
        Assert.DoesNotContain("own words", File.ReadAllText(PathOf("report/report.html")), StringComparison.Ordinal);
        Assert.Contains($"up 1 NOTE={Private}", shared.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("OWN_", shared.Output, StringComparison.Ordinal);
    }

    [Fact]
    public void What_is_shrunk_from_it_is_a_bundle_too()
    {
        BundleCluster();
        Edit("look.sh", _ => $"#!/bin/sh\necho up $(cat {Home}/home/notes 2>/dev/null); sleep 1; exit 3");

        Outcome[] both = [Run("shrink", "bundle", "--yes", "--tries", "1"), Run("replay", "bundle/shrunk", "--yes")];

        Assert.All(both, static one => Assert.Contains("exit code 3: up\n", one.Output, StringComparison.Ordinal));
    }

    [Fact]
    public void Without_namespaces_it_runs_only_after_a_yes()
    {
        BundleCluster();
        _project.Runs.Setting = Setting.InDocker;

        Assert.All(["replay", "shrink", "debug", "step", "trace", "confirm"], command =>
            Run(command, "bundle.tar.gz").IsBadInput("without namespaces, so they could harm this machine: add --yes"));
        Run("order", "bundle").IsBadInput("is a bundle");
        Assert.Equal(0, Run("logs", "bundle.tar.gz", "--host", "n1").ExitCode);
        Assert.Equal(1, Run("replay", "bundle.tar.gz", "--yes").ExitCode);
    }

    [Theory]
    [InlineData("y", 1)]
    [InlineData("", 2)]
    public void On_a_terminal_it_asks(string answer, int exitCode)
    {
        Assert.SkipUnless(File.Exists("/usr/bin/script"), "script is not installed");
        BundleCluster();
        var replay = $"dotnet {Path.Combine(AppContext.BaseDirectory, "faultline.dll")} replay bundle.tar.gz";

        var outcome = _project.Faultline.RunTool(
            "sh", "-c", $"echo {answer} | FAULTLINE_SANDBOX=emulated TERM=dumb script -qec '{replay}' /dev/null");

        Assert.Matches(@"(?s)without namespaces:.*look.sh.*Run them\? \[y/N\]", outcome.Output);
        Assert.Equal(exitCode, outcome.ExitCode);
    }

    [Fact]
    public void A_program_in_the_home_directory_needs_the_receivers_consent()
    {
        _project.Write("tools/helper", "#!/bin/sh\necho up; sleep 1; exit 3");
        _project.Write("project/look.sh", $"#!/bin/sh\nexec {Home}/tools/helper");
        var packed = BundleCluster();

        Assert.EndsWith("replay bundle.tar.gz --share-home\n", packed, StringComparison.Ordinal);
        Run("replay", "bundle.tar.gz", "--yes").IsBadInput("add --share-home");
        Assert.Matches("the same run", Run("replay", "bundle.tar.gz", "--yes", "--share-home").Errors);
    }

    [Theory]
    [InlineData("volumes: ['HOME/home:/m']")]
    [InlineData("volumes: ['../../../../../../../../../..HOME/home:/m']")]
    [InlineData("volumes: ['/usr/..HOME/home/notes:/m/notes']")]
    [InlineData("volumes: ['/proc/self/rootHOME/home:/m']")]
    [InlineData("env_file: [{ path: HOME/home/notes, required: false }]")]
    [InlineData("environment: [OWN_TOKEN]")]
    public void Its_compose_file_mounts_and_reads_nothing_of_the_receivers(string entry)
    {
        BundleCompose();
        Edit("compose.yaml", _ => $$"""
            services:
              db:
                image: localhost:1/box
                command: sh -c 'echo found $$NOTE $$OWN_TOKEN $(cat /m/notes 2>/dev/null); exit 3'
                {{entry.Replace("HOME", Home, StringComparison.Ordinal)}}
            """);

        Assert.Contains("exit code 3: found\n", Run("replay", "bundle", "--yes").Output, StringComparison.Ordinal);
    }

    [Fact]
    public void It_never_builds()
    {
        BundleCompose();
        Edit("compose.yaml", static text =>
            text.Replace("image:", "build: { dockerfile_inline: FROM scratch }, image:", StringComparison.Ordinal));
        File.Copy(Directory.GetFiles(PathOf("bundle/files"), "compose.yaml", SearchOption.AllDirectories)[0],
            PathOf("bundle/compose.yaml"));
        EditJson("run.json", static run =>
        {
            run.Remove("images");
            run["settings"]!["system"] = "compose.yaml";
        });

        var commands = (string[])["replay", "shrink", "step", "debug"];
        Assert.All(commands, command => Run(command, "bundle", "--yes").IsBadInput("a bundle never builds"));
        EditJson("bundle.json", static manifest => manifest.Remove("system"));
        Assert.All(commands, command => Run(command, "bundle", "--yes").IsBadInput("names no system"));
        Assert.DoesNotMatch("build|tag", File.Exists(PathOf("engine")) ? File.ReadAllText(PathOf("engine")) : "");
    }

    [Fact]
    public void It_pulls_only_on_request()
    {
        using var registry = new TestRegistry();
        registry.Push(TestImage.With("sleep"));
        BundleCompose(registry.Image);
        Directory.Delete(_project.Runs.Cache, recursive: true);
        var layers = 0;
        registry.BeforeLayer = () => layers++;

        Run("replay", "bundle.tar.gz", "--yes").IsBadInput($"add --pull to get it from {registry.Host}/team/app@");
        Assert.Equal(0, layers);
        Assert.Matches("the same run", Run("replay", "bundle.tar.gz", "--yes", "--pull").Errors);
    }

    [Fact]
    public void A_bundle_of_Maelstrom_nodes_asks_even_with_namespaces()
    {
        Run("run", "kv-paxos", "--for", "1s", "--out", "out");
        Run("bundle", "out", "--out", "bundle.tar.gz");
        Unpack();
        Assert.Equal(0, Run("replay", "bundle").ExitCode);
        EditJson("run.json", static run =>
        {
            run.Remove("spares");
            run["plan"]!["faults"] = new JsonArray();
            run["settings"]!["system"] = "maelstrom";
            run["settings"]!["options"] = new JsonObject { ["program"] = "true" };
        });

        Run("replay", "bundle").IsBadInput("with access to all your files");
        Run("order", "bundle").IsBadInput("is a bundle");
    }

    [Theory]
    [InlineData(TarEntryType.RegularFile, "../escaped")]
    [InlineData(TarEntryType.RegularFile, "HOME/escaped")]
    [InlineData(TarEntryType.Directory, "files/../../escaped")]
    [InlineData(TarEntryType.SymbolicLink, "files")]
    [InlineData(TarEntryType.HardLink, "log.txt")]
    public void Unpacking_writes_only_into_its_directory(TarEntryType type, string name)
    {
        using (var tar = new TarWriter(new GZipStream(File.Create(PathOf("odd.tar.gz")), CompressionMode.Compress)))
        {
            var entry = new PaxTarEntry(type, name.Replace("HOME", Home, StringComparison.Ordinal));
            if (type is TarEntryType.SymbolicLink or TarEntryType.HardLink) entry.LinkName = Home;
            tar.WriteEntry(entry);
            tar.WriteEntry(new PaxTarEntry(TarEntryType.RegularFile, "files/escaped"));
        }

        _project.Faultline.RunBehind(["env", $"TMPDIR={Home}"], "replay", "odd.tar.gz").IsBadInput("be unpacked");
        Assert.Empty(Directory.GetFileSystemEntries(Home, "escaped", SearchOption.AllDirectories));
    }

    [Fact]
    public void A_link_in_an_unpacked_bundle_is_refused()
    {
        BundleCluster();
        File.CreateSymbolicLink(PathOf($"bundle/files{Home}/project/notes"), PathOf("home/notes"));

        Run("replay", "bundle", "--yes").IsBadInput("notes is a link");
    }

    public void Dispose() => _project.Dispose();

    private string PathOf(string name) => _project.Faultline.PathOf(name);

    private Outcome Run(params string[] arguments) => ImageRuns.Finish(_project.Runs.Start(
        [$"FAULTLINE_IMAGES={PathOf("images.tar")}", "COLUMNS=1000", "OWN_TOKEN=on"], arguments));

    private string BundleCluster()
    {
        if (!File.Exists(PathOf("project/look.sh")))
            _project.Write("project/look.sh", "#!/bin/sh\necho up; sleep 1; exit 3");

        // Programs see an entry of /tmp only if they name it.
        _project.Write("project/cluster.yaml", $$"""
            nodes: { command: ./look.sh, ready: output up, environment: { PLACE: {{Home}} } }
            clients: { command: sleep 5 }
            check: none
            faults: none
            """);
        return Bundle("project/cluster.yaml");
    }

    private void BundleCompose(string image = "BOX")
    {
        _project.With(Compose.Replace("BOX", image, StringComparison.Ordinal));
        Directory.CreateDirectory(PathOf("project"));
        File.Move(PathOf("compose.yaml"), PathOf("project/compose.yaml"));
        Bundle("project/compose.yaml");
    }

    private string Bundle(string file)
    {
        Assert.Equal(1, Run("run", file, "--out", "out").ExitCode);
        var packed = Run("bundle", "out", "--time-limit", "0s", "--out", "bundle.tar.gz");
        Assert.True(packed.ExitCode == 0, packed.Errors);
        Unpack();
        return packed.Output;
    }

    /// <summary>Any user may add to the folder.</summary>
    private void Unpack() => Assert.Equal(
        0, _project.Faultline.RunTool("sh", "-c", "mkdir -m 777 bundle && tar xzf bundle.tar.gz -C bundle").ExitCode);

    private void Edit(string name, Func<string, string> change)
    {
        var path = PathOf($"bundle/files{Home}/project/{name}");
        File.WriteAllText(path, change(File.ReadAllText(path)));
    }

    private void EditJson(string name, Action<JsonObject> change)
    {
        var json = JsonNode.Parse(File.ReadAllText(PathOf($"bundle/{name}")))!.AsObject();
        change(json);
        File.WriteAllText(PathOf($"bundle/{name}"), json.ToJsonString());
    }
}
