using System.Text.Json.Nodes;
using Faultline.Programs;

namespace Faultline.Cli.Tests;

/// <summary>The files in <c>examples</c>. Each is skipped unless <c>.ci/install --all</c> has its programs.</summary>
public sealed class ExampleTests : IDisposable
{
    private const string Installed = "/opt/faultline-examples";

    private static readonly string Folder = Path.Combine(Checkout.Root, "examples");

    private readonly Faultline _faultline = new();

    public static TheoryData<string> Examples => NamesIn(Folder);

    public static TheoryData<string> Clusters => NamesIn(Path.Combine(Folder, "clusters"));

    public static TheoryData<string> Scenarios => NamesIn(Path.Combine(Folder, "scenarios"));

    [Theory, MemberData(nameof(Examples))]
    public void An_example_is_short_cites_a_guarantee_and_is_listed(string name)
    {
        var lines = File.ReadAllLines(Path.Combine(Folder, $"{name}.yaml"));

        Assert.InRange(lines.Length, 1, 25);
        Assert.StartsWith("# ", lines[0], StringComparison.Ordinal);
        Assert.Contains($" {name})", File.ReadAllText(Path.Combine(Folder, "install")), StringComparison.Ordinal);
        Assert.Contains(
            $"({name}.yaml)", File.ReadAllText(Path.Combine(Folder, "README.md")), StringComparison.Ordinal);
    }

    [Theory, Slow, MemberData(nameof(Examples))]
    public void Without_faults_an_example_holds_and_repeats_its_run(string name) => HoldsTwice(name, $"{name}.yaml");

    [Theory, Slow, MemberData(nameof(Clusters))]
    public void Without_faults_a_cluster_holds_and_repeats_its_run(string name) =>
        HoldsTwice(name, $"clusters/{name}.yaml");

    [Theory, Slow, MemberData(nameof(Scenarios))]
    public void A_scenario_shows_its_bug(string name)
    {
        var path = Path.Combine(Folder, "scenarios", $"{name}.yaml");
        var system = File.ReadLines(path).First(static line => line.StartsWith("system: ", StringComparison.Ordinal));

        var result = Run(Path.GetFileNameWithoutExtension(system), path);

        var failures = result["promises"]!.AsArray().Where(static promise => $"{promise!["verdict"]}" == "broken")
            .Select(static promise => $"{promise!["name"]}: {promise["detail"]}");
        Assert.Equal("broken", $"{result["verdict"]}");
        Assert.Contains(failures, ScenarioSymptom.Of(path).IsMatch);
    }

    public void Dispose() => _faultline.Dispose();

    private static TheoryData<string> NamesIn(string folder) =>
        [.. Directory.GetFiles(folder, "*.yaml").Select(static path => Path.GetFileNameWithoutExtension(path)).Order()];

    private void HoldsTwice(string name, string file)
    {
        string[] arguments = [Path.Combine(Folder, file), "--faults", "none", "--for", "8s"];

        var (first, second) = (Run(name, arguments), Run(name, arguments));

        Assert.Equal(("held", $"{first["traceHash"]}"), ($"{first["verdict"]}", $"{second["traceHash"]}"));
    }

    private JsonNode Run(string example, params string[] arguments)
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
        Assert.SkipUnless(File.Exists($"{Installed}/{example}/installed"), $"{example} is not installed");
        var start = _faultline.StartBehind(
            ["env", "-i", $"PATH={Installed}/bin:{Environment.GetEnvironmentVariable("PATH")}", "HOME=/tmp"],
            ["run", .. arguments, "--json"]);

        var outcome = _faultline.RunTool(start.FileName, [.. start.ArgumentList]);

        Assert.True(outcome.ExitCode != 2, outcome.Errors);
        return JsonNode.Parse(outcome.Output)!;
    }
}
