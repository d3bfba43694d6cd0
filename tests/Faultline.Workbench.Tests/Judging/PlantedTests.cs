using System.Diagnostics;
using Faultline.Cli.Tests.Images;
using Faultline.Workbench.Files;
using Faultline.Workbench.Images;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Tests.Programs;

namespace Faultline.Workbench.Tests.Judging;

/// <summary>
/// Two servers with planted failures and with awkward but correct habits. Their cases were written from the manual,
/// without knowledge of the code that judges them.
/// </summary>
[Slow]
public sealed class PlantedTests(PlantedTests.Servers servers) : IClassFixture<PlantedTests.Servers>
{
    private static readonly string Sources =
        Path.Combine(Checkout.Root, "tests/Faultline.Workbench.Tests/Judging/Planted");

    public static TheoryData<string, string, string, string, string> Cases =>
    [
        .. from server in (string[])["store", "queue"]
           from line in File.ReadLines($"{Sources}/{server}/cases.tsv")
           let fields = line.Split('\t')
           from file in (string[])["cluster.yaml", "compose.yaml"]
           select (server, file, fields[0], fields[2], fields[1]),
    ];

    [Theory, MemberData(nameof(Cases))]
    public void No_verdict_is_wrong(string server, string file, string flaw, string plan, string verdict)
    {
        var (folder, path) = (servers.FolderOf(server), $"{servers.FolderOf(server)}/{file}");
        File.WriteAllText($"{folder}/.env", $"FLAW={flaw}\n");
        var text = File.ReadAllText(path).Replace("localhost:1/box", "./box.tar", StringComparison.Ordinal);
        var scenario = Scenario.Parse(text, path, new ImageStore { Cache = $"{folder}/.cache" });
        var settings = file == "cluster.yaml" ? scenario.Settings.WithOption("flaw", flaw) : scenario.Settings;
        var faults = plan == "-" ? scenario.Plan : FaultChoice.Parse($"{folder}/{plan}", settings).Plan;

        var report = ClusterFile.Run(RunSetup.Create(settings, faults)).Report;

        TestContext.Current.TestOutputHelper?.WriteLine(Twins.WordsOf(report));
        Assert.Equal(verdict, RunSummary.NameOf(report.Verdict));
    }

    /// <summary>Compiles each server once, into a copy of its directory.</summary>
    public sealed class Servers : IDisposable
    {
        private readonly string _root = Directory.CreateTempSubdirectory("faultline-planted-").FullName;

        public string FolderOf(string server)
        {
            var folder = $"{_root}/{server}";
            if (File.Exists($"{folder}/{server}")) return folder;
            ProgramStore.SkipWhereImpossible();
            string[] command = server == "store"
                ? ["/usr/bin/gcc", "-static", "-O1", "-o", server, "store.c"]
                : ["/usr/bin/go", "build", "-o", server, "queue.go"];
            Assert.SkipUnless(File.Exists(command[0]), $"{command[0]} is not installed");
            Directory.CreateDirectory($"{folder}/plans");
            foreach (var file in Directory.GetFiles($"{Sources}/{server}", "*", SearchOption.AllDirectories))
                File.Copy(file, folder + file[$"{Sources}/{server}".Length..], overwrite: true);
            TestImage.With().Save($"{folder}/box.tar");
            using var compiler = Process.Start(new ProcessStartInfo(command[0], command[1..])
            {
                WorkingDirectory = folder,
                Environment = { ["CGO_ENABLED"] = "0" },
                RedirectStandardError = true,
            })!;
            var errors = compiler.StandardError.ReadToEnd();
            compiler.WaitForExit();
            Assert.True(compiler.ExitCode == 0, errors);
            return folder;
        }

        public void Dispose() => Directory.Delete(_root, recursive: true);
    }
}
