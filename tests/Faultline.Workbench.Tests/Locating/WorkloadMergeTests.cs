using Faultline.Workbench.Experiments.Baselines;
using Faultline.Workbench.Workloads;

namespace Faultline.Workbench.Tests.Locating;

/// <summary>The workload of a baseline is reused, and extended by that of today.</summary>
public sealed class WorkloadMergeTests
{
    /// <summary>A step has a name, a path and a body. <c>^a</c> refers to a step, and ! marks the user's.</summary>
    [Theory]
    [InlineData("a /shops old", "a /shops new", "", "a /shops old")]
    [InlineData("a /shops old", "a /shops new", "POST /shops", "a /shops new")]
    [InlineData("a /shops old", "a /shops new!", "", "a /shops new!")]
    [InlineData("a /shops old", "b /shops new, c /items ^b", "", "b /shops old, c /items ^b")]
    [InlineData("a /shops 1, b /items ^a", "b /shops 2", "", "b /shops 1, b_baseline /items ^b")]
    [InlineData("a /shops 1, b /items 1", "x /tags 2, b /items 2", "", "a /shops 1, x /tags 2, b /items 1")]
    [InlineData("a /shops 1, b /shops 2", "a /shops 3, c /tags 4", "", "a /shops 1, b /shops 2, c /tags 4")]
    [InlineData("a /shops 1, b /items ^a", "b /items 2, a /shops 2", "", "b /items 2, a /shops 1")]
    public void Old_requests_stay_and_new_ones_join(string earlier, string today, string changed, string expected)
    {
        var merged = WorkloadMerge.Of(Parse(earlier), Parse(today), key => key == changed);

        Assert.Equal(HttpText(Parse(expected)), HttpText(merged));
    }

    private static IEnumerable<string> HttpText(RequestList requests) =>
        requests.Steps.Select(static step => $"{step.Name} {step.Url} {step.Body}");

    private static RequestList Parse(string text) => new([.. text.Split(", ").Select(static step => StepOf(step))]);

    private static Step StepOf(string text)
    {
        var words = text.Split(' ');
        return new Step(words[0], "POST", $"http://app{words[1]}")
        {
            Body = words[2] is ['^', .. var source] ? Expressions.OfBody(source, "$.id") : words[2],
            IsGenerated = !text.EndsWith('!'),
        };
    }
}
