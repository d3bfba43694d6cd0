using Faultline.Model.Systems;
using Faultline.Programs;
using Faultline.Workbench.Programs;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;

namespace Faultline.Workbench.Tests.Programs;

/// <summary>Systems that users have installed, and the options of any file with programs.</summary>
public sealed class InstalledSystemTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("faultline-installed-").FullName;

    [Fact]
    public void Each_installed_system_says_what_it_is_and_how_to_install_it()
    {
        Assert.Contains("etcd", SystemRegistry.Names);
        Assert.All(SystemRegistry.Installed, static installed =>
        {
            Assert.StartsWith("apt-get install ", installed.Install, StringComparison.Ordinal);
            Assert.Contains(installed.System.Options, static option => option.Name == "program");
            Assert.True(RunSetup.DefaultsOf(installed.System.Name).HasPrograms);
        });
    }

    [Fact]
    public void Lists_show_of_installed_systems_what_their_files_say() => Assert.Equal(
        SystemRegistry.Installed.Select(static one => new InstalledSummary(one.System.Name, one.System.Summary, one.Install)),
        SystemRegistry.InstalledSummaries);

    [Fact]
    public void A_missing_program_is_one_sentence_with_the_remedy()
    {
        SkipWhereImpossible();
        var path = Write("install: apt-get install store\n");

        var missing = Assert.Throws<BadInputException>(() => RunSetup.Create(Scenario.Read(path).Settings));
        var wrong = Assert.Throws<BadInputException>(() => RunSetup.Create(RunSetup.DefaultsOf("etcd") with
        {
            Options = new Dictionary<string, string> { ["program"] = "/no/etcd" },
        }));

        Assert.EndsWith(
            "store.yaml is not installed: run `apt-get install store`, or give the path of your own build with --program",
            missing.Message, StringComparison.Ordinal);
        Assert.Equal("--program: there is no file /no/etcd", wrong.Message);
    }

    [Fact]
    public void A_program_that_a_script_starts_is_missed_too()
    {
        SkipWhereImpossible();
        var path = Write("install: apt-get install store\n", "sh start.sh {program}");

        Assert.Contains("is not installed", Assert.Throws<BadInputException>(() => RunSetup.Create(Scenario.Read(path).Settings)).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Options_are_put_into_commands_and_guarantees()
    {
        var system = ProgramSystem.Read(Write("check: \"{check}\"\n"));

        var changed = system.With(new SystemOptions(
            system.Options, new Dictionary<string, string> { ["check"] = "causal", ["program"] = "./own" }));

        Assert.Equal(("no-such-store", "n2"), (system.Nodes[1].Name, system.Nodes[1].Arguments[0]));
        Assert.Equal("./own", changed.Nodes[1].Name);
        Assert.Empty(system.Guarantees);
        Assert.Equal(["causal"], changed.Guarantees);
    }

    [Theory]
    [InlineData("name: { default: a, summary: b }", "name must be a name such as fast-reads")]
    [InlineData("fast: yes", "fast must be a name such as fast-reads, with `default`, `summary` and perhaps `values`")]
    [InlineData("fast: { default: a }", "the entry summary is missing")]
    public void A_wrong_option_is_refused(string option, string reason)
    {
        var path = Path.Combine(_folder, "wrong.yaml");
        File.WriteAllText(path, $"options:\n  {option}\nnodes:\n  command: a\nclients:\n  command: b\n");

        Assert.Contains(reason, Assert.Throws<BadInputException>(() => Scenario.Read(path)).Message, StringComparison.Ordinal);
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private static void SkipWhereImpossible() => Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");

    private string Write(string more, string command = "{program} {name}")
    {
        var path = Path.Combine(_folder, "store.yaml");
        File.WriteAllText(path, more + $$"""
            options:
              program: { default: no-such-store, summary: The program }
              check: { default: none, values: [none, causal], summary: What is checked }
            nodes:
              count: 2
              command: "{{command}}"
            clients:
              command: "true"
            """);
        return path;
    }
}
