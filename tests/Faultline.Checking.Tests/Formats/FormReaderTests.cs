using Faultline.Checking.Formats;
using Faultline.Model.Histories;

namespace Faultline.Checking.Tests.Formats;

public sealed class FormReaderTests
{
    [Theory]
    [InlineData("""{:a 1, "b" [nil true false] }""", "{:a 1 b [nil true false]}")]
    [InlineData("#{1 2} (3 4)", "#{1 2}", "[3 4]")]
    [InlineData("""{:s "a\"\\\n\u0041"}""", "{:s \"a\\\"\\\\\nA\"}")]
    [InlineData("{:a #_ {:left out} 1} ; the rest is a comment\n{:b 2}", "{:a 1}", "{:b 2}")]
    [InlineData("[1 #_2] ", "1")]
    [InlineData("#_ 1 {:a 2} #_3", "{:a 2}")]
    [InlineData("{:t #inst \"2020\", :op #jepsen.history.Op{:x 1}}", "{:op #jepsen.history.Op {:x 1} :t #inst 2020-01-01T00:00:00Z}")]
    [InlineData("{:n [12N -3 1.5M 1e9 +7 1/2 99999999999999999999]}", "{:n [12 -3 1.5 1000000000 7 1/2 99999999999999999999]}")]
    [InlineData("{:c [\\a \\newline \\space] :d ##NaN}", "{:c [a \"\n\" \" \"] :d ##NaN}")]
    public void Edn_is_read_form_by_form(string text, params string[] forms) =>
        Assert.Equal(forms, Read(text, isJson: false).Select(static form => form.ToString()));

    [Theory]
    [InlineData("""{"a": 1, "b": [null, true, "x\u0041"]} {"c":-2}""", "{a 1 b [nil true xA]}", "{c -2}")]
    [InlineData("""[{"a":1}, {"b":2}]""", "{a 1}", "{b 2}")]
    public void Json_is_read_form_by_form(string text, params string[] forms) =>
        Assert.Equal(forms, Read(text, isJson: true).Select(static form => form.ToString()));

    [Theory]
    [InlineData("{:a 1}\n{:a 1\n{:a 1}\n{:a 1}", false, 2, 1, "a } is missing")]
    [InlineData("{:a 1\n :b}", false, 2, 5, "a map has a key without a value")]
    [InlineData("[1\n2)", false, 2, 2, "expected `]`, but found `)`")]
    [InlineData("\"abc\n\n", false, 1, 1, "a quotation mark is missing")]
    [InlineData("{:a \"\\q\"}", false, 1, 8, "`q` is not a valid escape character")]
    [InlineData("[1] 2", false, 1, 5, "unexpected text after the end")]
    [InlineData("{:a : }", false, 1, 6, "a keyword has no name")]
    [InlineData("""{"a" 1}""", true, 1, 6, "expected `:`, but found")]
    [InlineData("""{"a":1 "b":2}""", true, 1, 8, "expected `,`, but found")]
    [InlineData("{\"a\":1\n\n{\"a\":2}", true, 1, 6, "expected `,` after this, but found `{` in line 3")]
    [InlineData("{\"a\":\"x}\n{\"a\":2}", true, 1, 6, "expected `,` after this, but found `a` in line 2")]
    [InlineData("[{:a 1\n{:a 2} {:a 3}\n]", false, 3, 1, "the bracket in line 1 is still open")]
    [InlineData("""{"a":yes}""", true, 1, 6, "`yes` is not a valid value")]
    [InlineData("""{"a":12kg}""", true, 1, 6, "`12kg` is not a valid number")]
    public void What_cannot_be_read_is_named_with_its_place(string text, bool isJson, int line, int column, string message)
    {
        var error = Assert.Throws<HistoryFormatException>(() => Read(text, isJson));

        Assert.Equal((line, column), (error.Line, error.Column));
        Assert.Contains(message, error.Message, StringComparison.Ordinal);
    }

    /// <summary>As edn-format/edn defines equality, and RFC 8259 for objects and numbers.</summary>
    [Theory]
    [InlineData("[1 2]", "(1 2)")]
    [InlineData("[1 [2 {:a (3)}]]", "(1 (2 {:a [3]}))")]
    [InlineData("{:a 1, :b 2}", "{:b 2 :a 1}")]
    [InlineData("#{1 2 #{3 4}}", "#{#{4 3} 2 1}")]
    [InlineData("""#inst "2026-03-01T08:00:00.000-00:00" """, """#inst "2026-03-01T09:30:00+01:30" """)]
    [InlineData("""#inst "2026-03" """, """#inst "2026-03-01T00:00Z" """)]
    [InlineData("""#inst "2026-03-01T08:00:00.123456789Z" """, """#inst "2026-03-01T08:00:00.1234567890Z" """)]
    [InlineData("""#uuid "F81D4FAE-7DEC-11D0-A765-00A0C91E6BF6" """, """#uuid "f81d4fae-7dec-11d0-a765-00a0c91e6bf6" """)]
    [InlineData("\\u0041", "\\A")]
    [InlineData("\\u000a", "\\newline")]
    [InlineData("""["\u00e9\101\t"]""", "[\"éA\t\"]")]
    [InlineData("1.0", "1.00", "1", "1N", "1.0M", "1e0", "10E-1", "+1")]
    [InlineData("-0.050", "-5e-2", "-0.05M")]
    [InlineData("0", "-0", "0.0", "-0.0", "0e9")]
    [InlineData("123456789012345678901234567890", "1.2345678901234567890123456789e29", "123456789012345678901234567890N")]
    [InlineData("1e400", "10e399")]
    public void Equal_edn_values_have_equal_texts(params string[] values) =>
        Assert.Single(values.Select(static value => Assert.Single(Read($"#_0 {value}", isJson: false)).ToString()).Distinct());

    [Theory]
    [InlineData("""{"a":1,"b":{"c":[1],"d":null}}""", """{"b":{"d":null,"c":[1.0]},"a":1}""")]
    [InlineData("""["\u0041\/"]""", """["A/"]""")]
    [InlineData("[1.50, 1E3]", "[15e-1, 1000]")]
    public void Equal_json_values_have_equal_texts(string one, string other)
    {
        var (first, second) = (ReadJson(one), ReadJson(other));

        Assert.Equal(first.ToString(), second.ToString());
        Assert.Equal(first.ToJson(), second.ToJson());

        static Form ReadJson(string value) => Assert.Single(Read($$"""{"value":{{value}}}""", isJson: true));
    }

    [Theory]
    [InlineData("[1 2]", "[2 1]")]
    [InlineData("[1 2]", "#{1 2}")]
    [InlineData("""["a b"]""", """["a" "b"]""")]
    [InlineData("""["a\" \"b"]""", """["a" "b"]""")]
    [InlineData("""["a] [b"]""", """["a"] ["b"]""")]
    [InlineData("[nil]", """["nil"]""")]
    [InlineData("""[""]""", "[]")]
    [InlineData("{:a 1}", "{:a 2}")]
    [InlineData("1.5", "1.05")]
    [InlineData("1e21", "1e22")]
    [InlineData("9007199254740993", "9007199254740992.0")]
    [InlineData("""#inst "2026-03-01T08:00:00Z" """, """#inst "2026-03-01T08:00:00+01:00" """)]
    public void Different_values_have_different_texts(string one, string other) => Assert.NotEqual(
        string.Join(' ', Read($"#_0 {one}", isJson: false)), string.Join(' ', Read($"#_0 {other}", isJson: false)));

    [Fact]
    public void Nesting_without_end_is_an_error_and_no_crash()
    {
        var error = Assert.Throws<HistoryFormatException>(() => Read("{:a " + new string('[', 100_000), isJson: false));

        Assert.Contains("nested", error.Message, StringComparison.Ordinal);
    }

    private static List<Form> Read(string text, bool isJson) =>
        [.. new FormReader(new TextScanner(new StringReader(text)), isJson).ReadAll()];
}
