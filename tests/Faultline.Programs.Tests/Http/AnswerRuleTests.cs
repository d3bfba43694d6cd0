using Faultline.Model.Randomness;
using Faultline.Programs.BuiltIn;

namespace Faultline.Programs.Tests.Http;

/// <summary>The built-in client finds the numbers in an answer, and takes nothing else for a value.</summary>
public sealed class AnswerRuleTests
{
    [Theory]
    [InlineData("", null, "")]
    [InlineData("(nil)", null, "")]
    [InlineData("(empty array)", null, "")]
    [InlineData("[\"1\", 007, -3]\n99999999999999999999", null, "1 7 -3 99999999999999999999")]
    [InlineData("""{"rows": [{"id": 1}, {"id": "2"}, null]}""", "json rows.*.id", "1 2")]
    [InlineData("""{"a": {"x": [4, 5], "y": [6]}}""", "json a.*.1", "5")]
    [InlineData("""{"a": null}""", "json a.b", "")]
    [InlineData("", "json a", "")]
    [InlineData("id=4 n=9 id=5", @"match id=(\d+)", "4 5")]
    [InlineData("id=4 n=9", @"match id=(?P<id>\d+) n=(\d+)", "4")]
    [InlineData("a 4 b 5", @"match \d+", "4 5")]
    [InlineData("1.5", null, "say with `answer` where the value is")]
    [InlineData("timeout after 5", null, "say with `answer` where the value is")]
    [InlineData("""{"error": 5}""", "json rows", "it has no rows")]
    [InlineData("<html>", "json rows", "it is no JSON")]
    public void Numbers_are_where_the_rule_says(string answer, string? rule, string expected) =>
        Assert.Equal(expected, Read(answer, rule?.Split(' ', 2) switch
        {
            null => null,
            ["json", var path] => new AnswerRule(IsJson: true, path),
            var words => AnswerRule.Matching(words[1]),
        }));

    [Fact]
    public void A_register_has_one_number() =>
        Assert.Throws<FormatException>(static () => AnswerRule.NumbersIn("1 2", null, mayBeMany: false));

    [Theory]
    [InlineData("(error) ERR wrong", true)]
    [InlineData("ok\nMOVED 1 n2:6379", true)]
    [InlineData("false", true)]
    [InlineData("errands", false)]
    public void An_answer_can_begin_like_an_error(string answer, bool isError) =>
        Assert.Equal(isError, AnswerRule.IsError(answer));

    [Fact]
    public void Any_answer_has_numbers_or_a_reason()
    {
        string[] parts = ["{", "}", "[", "]", "\"a\"", ":", ",", "1", "-", "null", "\"\\ud800\"", "\ud800", "1e9", " "];
        var (random, rule) = (new Prng(1), new AnswerRule(IsJson: true, "*.a"));
        for (var round = 0; round < 5_000; round++)
        {
            var answer = string.Concat(Enumerable.Range(0, random.Below(9)).Select(_ => random.Pick(parts)));
            Assert.Matches("^([-0-9 ]*|it .*|say .*)$", Read(answer, rule));
        }
    }

    private static string Read(string answer, AnswerRule? rule)
    {
        try
        {
            return string.Join(' ', AnswerRule.NumbersIn(answer, rule, mayBeMany: true));
        }
        catch (FormatException error)
        {
            return error.Message;
        }
    }
}
