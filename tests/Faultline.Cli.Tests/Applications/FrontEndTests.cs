using Faultline.Cli.Tests.Compose;
using Faultline.Cli.Tests.Experiments;
using Faultline.Programs;

namespace Faultline.Cli.Tests.Applications;

/// <summary>With nothing written, a test finds a lost vote behind three real front ends.</summary>
[Slow]
public sealed class FrontEndTests : IDisposable
{
    private const string NodeModules = "/opt/faultline-fronts/node_modules", Next = "node_modules/next/dist/bin/next";

    private readonly ComposeProject _project = new();

    public FrontEndTests()
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
        Assert.SkipUnless(Directory.Exists(NodeModules), "React, Vue and Next.js are not installed");
        _project.Copy(Path.Combine(Checkout.Root, "tests/Faultline.Cli.Tests/Applications/fronts"));
        Directory.CreateSymbolicLink(_project.Faultline.PathOf("node_modules"), NodeModules);
    }

    [Theory]
    [InlineData("react", "react.jsx", "idea.vote")]
    [InlineData("vue", "vue.mjs", "#vote")]
    public void A_race_is_found_behind_a_client_of_tRPC_or_GraphQL(string front, string source, string operation)
    {
        Build("node_modules/.bin/esbuild", source, "--bundle", "--minify", $"--outfile=built/{front}.js");

        OnlyTheFaultyTwinLosesAVote($"server.mjs {front}", operation);
    }

    [Fact]
    public void A_race_is_found_behind_a_server_action()
    {
        Build("NEXT_TELEMETRY_DISABLED=1", "node", Next, "build");

        OnlyTheFaultyTwinLosesAVote($"{Next} start", "#action-");
    }

    public void Dispose() => _project.Dispose();

    private void Build(params string[] command)
    {
        var outcome = _project.Faultline.RunTool("env", command);
        Assert.True(outcome.ExitCode == 0, outcome.Output + outcome.Errors);
    }

    private void OnlyTheFaultyTwinLosesAVote(string start, string operation)
    {
        var faulty = Test(start, "faulty", exitCode: 1);
        var correct = Test(start, "fixed", exitCode: 0);

        var sentence = $"{Assert.Single(faulty.Findings)["sentence"]}";
        Assert.Contains(operation, sentence);
        Assert.Contains("at once", sentence);
        Assert.Equal($"{faulty.Json["reach"]}", $"{correct.Json["reach"]}");
    }

    private TestOutcome Test(string start, string twin, int exitCode) => new(
        _project.Faultline.RunBehind(
            ["env", "-u", "FAULTLINE_BROWSER"], "test", "faultline.yaml", "--set", $"start={start}",
            "--set", $"twin={twin}", "--only", "data.*.race.*", "--json", "--out", "out"),
        exitCode);
}
