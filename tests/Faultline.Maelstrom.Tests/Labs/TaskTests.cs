using System.Text.Json;
using Faultline.Maelstrom.Labs;
using Faultline.Model.Systems;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Labs;

namespace Faultline.Maelstrom.Tests.Labs;

/// <summary>The grader does what the tasks say, with any seed.</summary>
public sealed class TaskTests
{
    public static TheoryData<string> LabNames { get; } = [.. Lab.Names];

    [Theory, MemberData(nameof(LabNames))]
    public void A_task_lists_every_stage_and_every_rule(string name)
    {
        var lab = Lab.Find(name)!;
        var stages = lab.Stages.Select(stage => $"| {lab.NumberOf(stage)}. {stage.Name} |");
        var rules = lab.Workloads.SelectMany(static one => one.Rules).Select(static rule => $"- `{rule.Name}`:");

        Assert.All(stages.Concat(rules), words => Assert.Contains(words, TaskOf(lab), StringComparison.Ordinal));
    }

    [Fact]
    public void The_block_in_the_task_is_valid()
    {
        var example = TaskOf(ChainLab.Lab).Split("```")[1]["json".Length..];

        Assert.Null(JsonSerializer.Deserialize<Block>(example, JsonSerializerOptions.Web)!.Flaw());
    }

    [Theory, Slow, MemberData(nameof(LabNames))]
    public void Every_seed_gives_faults_that_can_happen(string name)
    {
        var cases =
            from stage in Lab.Find(name)!.Scripts
            from run in Enumerable.Range(0, stage.Nodes.Count)
            from seed in Enumerable.Range(0, 10)
            select LabCase.Draw(stage, run, Seeds.First + (ulong)seed);

        Assert.Null(cases
            .Select(static one => new FaultPlan(one.Faults).Validate(Cluster.Create(one.Nodes, 1, new([]))))
            .FirstOrDefault(static objection => objection is not null));
    }

    private static string TaskOf(Lab lab) =>
        LabStarter.Files(lab, LabStarter.Languages[0]).Single(static file => file.Name == LabStarter.TaskFile).Text;
}
