using Faultline.Testing.Launching;
using Faultline.Testing.Searches;

namespace Faultline.Testing.Tests.Launching;

public sealed class LaunchSettingsTests
{
    [Fact]
    public void Without_variables_it_is_what_the_test_says()
    {
        var settings = Read();

        Assert.Equal((5UL, 14UL, true), (settings.First, settings.Last, settings.Twice));
        Assert.False(settings.Inline || settings.Trace || settings.Wait);
        Assert.Null(settings.Plan);
    }

    [Theory]
    [InlineData("FAULTLINE_SEED", "17", 17, 17)]
    [InlineData("FAULTLINE_SEED", " 18446744073709551615 ", ulong.MaxValue, ulong.MaxValue)]
    [InlineData("FAULTLINE_SEED", "", 5, 14)]
    [InlineData("FAULTLINE_SEEDS", "1000", 5, 1004)]
    [InlineData("FAULTLINE_SEEDS", "1..1000", 1, 1000)]
    [InlineData("FAULTLINE_SEEDS", "7..7", 7, 7)]
    public void Seeds_are_taken_from_the_environment(string name, string value, ulong first, ulong last)
    {
        var settings = Read((name, value));

        Assert.Equal((first, last), (settings.First, settings.Last));
    }

    [Theory]
    [InlineData("FAULTLINE_SEED", "abc", "FAULTLINE_SEED is \"abc\", which is not a valid seed: write a number such as 17")]
    [InlineData("FAULTLINE_SEED", "-1", "FAULTLINE_SEED is \"-1\", which is not a valid seed: write a number such as 17")]
    [InlineData("FAULTLINE_SEEDS", "0", "FAULTLINE_SEEDS is \"0\": write a number such as 1000, or a range such as 1..1000, up to a billion")]
    [InlineData("FAULTLINE_SEEDS", "0..1000000000", "FAULTLINE_SEEDS is \"0..1000000000\": write a number such as 1000, or a range such as 1..1000, up to a billion")]
    [InlineData("FAULTLINE_SEEDS", "9..1", "FAULTLINE_SEEDS is \"9..1\": write a number such as 1000, or a range such as 1..1000, up to a billion")]
    [InlineData("FAULTLINE_SEEDS", "1..x", "FAULTLINE_SEEDS is \"1..x\": write a number such as 1000, or a range such as 1..1000, up to a billion")]
    [InlineData("FAULTLINE_TWICE", "yes", "FAULTLINE_TWICE is \"yes\": set it to 1, or leave it out")]
    [InlineData("FAULTLINE_PROCESSES", "0", "FAULTLINE_PROCESSES is \"0\": write a number such as 1")]
    [InlineData("FAULTLINE_SHRINK", "long", "FAULTLINE_SHRINK is \"long\": write a time limit such as 30s, or 0 to turn it off")]
    [InlineData("FAULTLINE_SEARCH", "long", "FAULTLINE_SEARCH is \"long\": write a time limit such as 10m")]
    [InlineData("FAULTLINE_SEARCH", "0", "FAULTLINE_SEARCH is \"0\": write a time limit such as 10m")]
    [InlineData("FAULTLINE_INLINE", "1", "FAULTLINE_INLINE runs a single seed: set FAULTLINE_SEED, such as FAULTLINE_SEED=17")]
    public void What_cannot_be_used_is_named_with_what_to_write(string name, string value, string sentence) =>
        Assert.Equal(sentence, Assert.Throws<ArgumentException>(() => Read((name, value))).Message);

    [Fact]
    public void One_seed_and_many_do_not_go_together() => Assert.Equal(
        "FAULTLINE_SEED and FAULTLINE_SEEDS are both set: leave one of them out",
        Assert.Throws<ArgumentException>(static () => Read(("FAULTLINE_SEED", "1"), ("FAULTLINE_SEEDS", "2"))).Message);

    [Fact]
    public void A_plan_is_read_from_its_file()
    {
        var path = Path.GetTempFileName();
        File.WriteAllText(path, """{ "faults": [{ "kind": "crash", "start": "1s", "end": "2s", "nodes": ["n1"] }] }""");

        Assert.Equal("crash", Assert.Single(Read(("FAULTLINE_PLAN", path)).Plan!.Faults).Kind);

        File.WriteAllText(path, """{ "faults": [{ "kind": "crush" }] }""");
        var error = Assert.Throws<ArgumentException>(() => Read(("FAULTLINE_PLAN", path)));
        Assert.StartsWith($"FAULTLINE_PLAN names {path}, which is not a valid fault plan: ", error.Message);
        Assert.EndsWith("use the plan.json of a failed test", error.Message);

        File.WriteAllText(path, """{ "faults": [{ "kind": "crash", "note": """ + new string('[', 100_000));
        error = Assert.Throws<ArgumentException>(() => Read(("FAULTLINE_PLAN", path)));
        Assert.Contains("depth of 64", error.Message);

        File.WriteAllText(path, """{ "faults": [] }""".PadRight(8_000_001));
        error = Assert.Throws<ArgumentException>(() => Read(("FAULTLINE_PLAN", path)));
        Assert.Contains("it is larger than the limit of 8 MB", error.Message);

        File.Delete(path);
        error = Assert.Throws<ArgumentException>(() => Read(("FAULTLINE_PLAN", path)));
        Assert.StartsWith($"FAULTLINE_PLAN names {path}, which cannot be read: ", error.Message);
    }

    [Fact]
    public void Shrinking_is_bounded_or_left_out()
    {
        Assert.Equal(TimeSpan.FromSeconds(30), Read().Shrinking);
        Assert.Equal(TimeSpan.FromMinutes(2), Read(("FAULTLINE_SHRINK", "2m")).Shrinking);
        Assert.Equal(TimeSpan.Zero, Read(("FAULTLINE_SHRINK", "0")).Shrinking);
    }

    [Fact]
    public void A_search_has_a_time_limit_and_ends_where_seeds_are_named()
    {
        Assert.Null(Read().Search);
        Assert.Equal(TimeSpan.FromMinutes(10), Read(("FAULTLINE_SEARCH", "10m")).Search!.Time);

        var asked = new SearchBounds(TimeSpan.FromMinutes(1));
        LaunchSettings ReadWith(string? seed) => LaunchSettings.Read(
            name => name == "FAULTLINE_SEED" ? seed : null, seeds: 1, first: 1, twice: false, debugged: false, asked);
        Assert.Equal(asked, ReadWith(null).Search);
        Assert.Null(ReadWith("17").Search);
        Assert.Equal(
            "FAULTLINE_SEARCH and FAULTLINE_SEED are both set: leave one of them out",
            Assert.Throws<ArgumentException>(static () => Read(("FAULTLINE_SEED", "1"), ("FAULTLINE_SEARCH", "1m"))).Message);
    }

    [Fact]
    public void With_a_debugger_attached_the_first_seed_runs_where_breakpoints_hit()
    {
        var settings = Read(debugged: true);

        Assert.True(settings is { Inline: true, IsDebugged: true, First: 5, Last: 5 });
        Assert.Equal(17UL, Read(debugged: true, ("FAULTLINE_SEED", "17")).First);
        Assert.True(Read(debugged: true, ("FAULTLINE_INLINE", "0")) is { Inline: false, IsDebugged: false, Last: 14 });
        Assert.True(Read(debugged: true, ("FAULTLINE_WAIT", "1")) is { Inline: false, Wait: true, Last: 14 });
    }

    private static LaunchSettings Read(params (string Name, string Value)[] variables) => Read(debugged: false, variables);

    private static LaunchSettings Read(bool debugged, params (string Name, string Value)[] variables) => LaunchSettings.Read(
        name => variables.Where(variable => variable.Name == name).Select(static variable => variable.Value).FirstOrDefault(), 10, 5, true, debugged);
}
