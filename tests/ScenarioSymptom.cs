using System.Text.RegularExpressions;

namespace Faultline.Tests;

/// <summary>The comment <c># shows: PATTERN</c> of a scenario, which tells its bug from other failures.</summary>
internal static class ScenarioSymptom
{
    private const string Comment = "# shows: ";

    /// <summary>Reads the pattern. It describes <c>GUARANTEE: DETAIL</c>, or a log of an undecided run.</summary>
    public static Regex Of(string scenario)
    {
        var line = File.ReadLines(scenario)
            .FirstOrDefault(static line => line.StartsWith(Comment, StringComparison.Ordinal));
        Assert.True(line is not null, $"{scenario} expects a failure, so it needs a line \"{Comment}PATTERN\"");
        return new Regex(line[Comment.Length..]);
    }
}
