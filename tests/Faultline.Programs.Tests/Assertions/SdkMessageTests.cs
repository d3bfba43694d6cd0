using System.Text;
using CsCheck;
using Faultline.Programs.Assertions;

namespace Faultline.Programs.Tests.Assertions;

/// <summary>The messages of SDKs, and the lines that carry them.</summary>
public sealed class SdkMessageTests
{
    private const string False =
        """{"antithesis_assert":{"id":"m","message":"m","assert_type":"always","display_type":"x","must_hit":true,"""
        + """ "hit":true,"condition":false,"details":{"k":"é"},"location":{"file":"a.go","begin_line":12}}}""";

    private static readonly SdkMessage Failure =
        new SdkMessage.Evaluation("m", AssertionKind.Always, "a.go:12", Condition: false, """{"k":"é"}""");

    [Theory]
    [InlineData("always", "true", AssertionKind.Always)]
    [InlineData("always", "false", AssertionKind.AlwaysOrUnreachable)]
    [InlineData("sometimes", "true", AssertionKind.Sometimes)]
    [InlineData("reachability", "null", AssertionKind.Reachable)]
    [InlineData("reachability", "false", AssertionKind.Unreachable)]
    public void The_kind_follows_from_two_fields(string type, string mustHit, AssertionKind kind) => Assert.Equal(
        [new SdkMessage.Declaration("m", kind, "")],
        Printed($$$"""
            {"antithesis_assert":{"id":"m","assert_type":"{{{type}}}","must_hit":{{{mustHit}}},"hit":false}}
            """));

    [Theory]
    [InlineData("""{"assert_type":"always","condition":true}}""", "has no message")]
    [InlineData("""{"message":"m","assert_type":"never","condition":true}}""", "needs the assert_type")]
    [InlineData("""{"message":"m","assert_type":"always","condition":"false"}}""", "needs the condition")]
    [InlineData("""{"message":"m","assert_type":"reachability","must_hit":0}}""", "needs true or false")]
    [InlineData("""{"message":"\ud800","assert_type":"reachability"}}""", "is no JSON")]
    [InlineData("""{"message":m}}""", "is no JSON")]
    [InlineData("7}", "has no message")]
    public void An_assertion_that_cannot_be_read_is_not_dropped(string rest, string reason) => Assert.StartsWith(
        reason, Assert.IsType<SdkMessage.Bad>(Assert.Single(Printed($"{{\"antithesis_assert\":{rest}\n"))).Reason,
        StringComparison.Ordinal);

    [Theory]
    [InlineData("numeric", """{"left":3,"right":10.5}""", -7.5)]
    [InlineData("boolean", """{"a":true,"b":false,"c":true}""", 2)]
    public void Guidance_is_one_number(string type, string data, double value) => Assert.Equal(
        [new SdkMessage.Guidance("m", value)],
        Printed($$$"""{"antithesis_guidance":{"id":"m","guidance_type":"{{{type}}}","guidance_data":{{{data}}}}}"""));

    [Fact]
    public void Other_lines_are_events_only_in_the_file()
    {
        const string text = "{\"leader\": 3}\n{\n\nno JSON\n";

        Assert.Empty(Printed(text + $"+ echo {False}\n"));
        Assert.Equal(
            [new SdkMessage.Event("leader 3"), new SdkMessage.Event("{"), new SdkMessage.Event("no JSON")],
            new MessageLines(hasOtherLines: false).Add(Encoding.UTF8.GetBytes(text)));
    }

    [Fact]
    public void An_empty_object_does_not_hide_the_rest_of_its_line() => Assert.IsType<SdkMessage.Bad>(
        Assert.Single(new MessageLines(hasOtherLines: false).Add(Encoding.UTF8.GetBytes($"{{}}{False[2..]}\n"))));

    [Fact]
    public void A_message_needs_no_line_of_its_own_if_it_has_a_write() =>
        Assert.Equal([Failure, Failure], Printed("waiting ... ", False, False, "\n", "\n"));

    [Fact]
    public void Neither_a_byte_order_mark_nor_a_missing_line_end_loses_a_message() =>
        Assert.Equal([Failure, Failure, Failure], Printed($"\ufeff{False}{False}\r{False} and more\n"));

    [Fact]
    public void Details_may_have_the_numbers_of_Python() => Assert.Equal(
        [new SdkMessage.Evaluation("NaN", AssertionKind.Sometimes, "", Condition: true, """[null,null,"\"NaN"]""")],
        Printed(
            """{"antithesis_assert":{"id":"NaN","assert_type":"sometimes","condition":true,""",
            """ "details":[NaN,-Infinity,"\"NaN"]}}"""));

    [Fact]
    public void Writes_can_end_anywhere()
    {
        var text = Encoding.UTF8.GetBytes($"{{\"type\":\"ok\"}}\n  {False}\r\nlog\n{False}\n");
        for (var cut = 0; cut <= text.Length; cut++)
        {
            var lines = new MessageLines(hasOtherLines: true);

            Assert.Equal([Failure, Failure], [.. lines.Add(text.AsSpan(0, cut)), .. lines.Add(text.AsSpan(cut))]);
        }
    }

    [Fact]
    public void No_damage_makes_it_throw() =>
        Gen.Select(Gen.Int[0, False.Length - 1], Gen.Byte).Array[1, 6].Seeded().Sample(static changes =>
        {
            var text = Encoding.UTF8.GetBytes(False + '\n');
            foreach (var (place, value) in changes) text[place] = value;
            _ = new MessageLines(hasOtherLines: true).Add(text);
            Assert.NotEmpty(new MessageLines(hasOtherLines: false).Add(text));
        }, iter: 2_000);

    private static SdkMessage[] Printed(params string[] writes)
    {
        var lines = new MessageLines(hasOtherLines: true);
        return [.. writes.SelectMany(text => lines.Add(Encoding.UTF8.GetBytes(text)))];
    }
}
