using Faultline.Checking.Verdicts;
using Faultline.Workbench.Files;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;

namespace Faultline.Web.Runs;

/// <summary>A run as the source of a test.</summary>
internal static class TestSource
{
    /// <summary>The default summary in a saved file.</summary>
    public const string Summary = "Made by hand in the workbench";

    /// <summary>Writes the test. A scenario cannot list operations, so a run that does is written as a run file.</summary>
    public static string Of(CompletedRun run)
    {
        var isListed = run.Setup.Script is not null;
        var text = isListed ? RunFile.From(run).ToJson() : ScenarioWriter.Write(run.Setup, Verdict.Held, Summary);
        var setup = isListed
            ? "RunFile.Parse(Run, \"FoundByHand\").Setup()"
            : "RunSetup.Create(scenario.Settings, scenario.Plan)";
        var scenario = isListed ? "" : "var scenario = Scenario.Parse(Run, \"FoundByHand\");\n\n        ";
        return $$""""
            using Faultline.Checking.Verdicts;
            using Faultline.Workbench.{{(isListed ? "Files" : "Runs")}};
            using Faultline.Workbench.{{(isListed ? "Runs" : "Scenarios")}};
            using Xunit;

            /// <summary>Needs the package Faultline.Workbench.</summary>
            public class FoundByHand
            {
                private const string Run = """
                    {{text.TrimEnd().Replace("\n", "\n        ", StringComparison.Ordinal)}}
                    """;

                [Fact]
                public void Its_guarantees_hold()
                {
                    {{scenario}}var run = Runner.Run({{setup}}, new RunOptions());

                    var details = run.Report.Promises.Select(guarantee => guarantee.Result.Detail);
                    Assert.True(run.Report.Verdict == Verdict.Held, string.Join("\n", details));
                }
            }

            """";
    }
}
