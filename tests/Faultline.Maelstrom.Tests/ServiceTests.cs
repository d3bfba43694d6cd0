using System.Text.Json.Nodes;
using Faultline.Maelstrom.Services;
using Faultline.Model.Randomness;

namespace Faultline.Maelstrom.Tests;

/// <summary>The stores and the clock that programs can ask.</summary>
public sealed class ServiceTests
{
    private readonly Prng _random = new(1);

    [Fact]
    public void A_store_reads_what_was_written_and_sets_only_what_it_expects()
    {
        var store = new LinearizableStore();

        Assert.Equal("""{"type":"error","code":20,"text":"there is no key 1"}""", Ask(store, """{"type":"read","key":1}"""));
        Assert.Equal("""{"type":"write_ok"}""", Ask(store, """{"type":"write","key":1,"value":{"a":1,"b":[2]}}"""));
        Assert.Equal("""{"type":"cas_ok"}""", Ask(store, """{"type":"cas","key":1,"from":{"b":[2],"a":1},"to":3}"""));
        Assert.Equal("""{"type":"error","code":22,"text":"expected 2, but had 3"}""", Ask(store, """{"type":"cas","key":1,"from":2,"to":4}"""));
        Assert.Equal("""{"type":"read_ok","value":3}""", Ask(store, """{"type":"read","key":1}"""));

        // Keys are JSON: a number is not the same as its text.
        Assert.Contains("20", Ask(store, """{"type":"read","key":"1"}"""), StringComparison.Ordinal);
    }

    [Fact]
    public void A_store_creates_a_missing_key_only_if_it_is_asked_to()
    {
        var store = new LinearizableStore();

        Assert.Contains("20", Ask(store, """{"type":"cas","key":"x","from":0,"to":1}"""), StringComparison.Ordinal);
        Assert.Equal("""{"type":"cas_ok"}""", Ask(store, """{"type":"cas","key":"x","from":0,"to":1,"create_if_not_exists":true}"""));
        Assert.Equal("""{"type":"read_ok","value":1}""", Ask(store, """{"type":"read","key":"x"}"""));

        // Who creates a key has no old value to name.
        Assert.Equal("""{"type":"cas_ok"}""", Ask(store, """{"type":"cas","key":"y","to":[],"create_if_not_exists":true}"""));
    }

    [Fact]
    public void A_sequential_store_shows_old_values_but_nobody_goes_back()
    {
        var store = new SequentialStore();
        for (var value = 0; value < 10; value++) Ask(store, $$"""{"type":"write","key":"x","value":{{value}}}""", "n1");

        var read = Enumerable.Range(0, 50).Select(_ => Ask(store, """{"type":"read","key":"x"}""", "n2")).ToList();

        var values = read.Select(static answer => Json.Number(JsonNode.Parse(answer)!["value"]) ?? -1).ToList();
        Assert.Equal(values.Order(), values);
        Assert.Equal(9, values[^1]);
        Assert.Contains(
            Enumerable.Range(3, 20), reader => !Ask(store, """{"type":"read","key":"x"}""", $"n{reader}").Contains("9}", StringComparison.Ordinal));
        Assert.Equal("""{"type":"read_ok","value":9}""", Ask(store, """{"type":"read","key":"x"}""", "n1"));
    }

    [Fact]
    public void A_store_whose_last_write_wins_can_lose_one()
    {
        var losses = 0;
        for (var run = 0; run < 100; run++)
        {
            var store = new LastWriteStore();
            Ask(store, """{"type":"write","key":"x","value":1}""");
            Ask(store, """{"type":"write","key":"x","value":2}""");
            for (var i = 0; i < 20; i++) Ask(store, """{"type":"read","key":"y"}""");
            if (Ask(store, """{"type":"read","key":"x"}""") == """{"type":"read_ok","value":1}""") losses++;
        }

        Assert.InRange(losses, 1, 60);
    }

    [Fact]
    public void A_store_whose_last_write_wins_creates_no_key_with_a_cas() => Assert.Contains(
        "\"code\":20",
        Ask(new LastWriteStore(), """{"type":"cas","key":"x","from":0,"to":1,"create_if_not_exists":true}"""),
        StringComparison.Ordinal);

    [Fact]
    public void Each_timestamp_is_given_out_once()
    {
        var clock = new TimestampService();

        Assert.Equal("""{"type":"ts_ok","ts":0}""", Ask(clock, """{"type":"ts"}"""));
        Assert.Equal("""{"type":"ts_ok","ts":1}""", Ask(clock, """{"type":"ts"}"""));
        Assert.Null(clock.Answer("n1", new JsonObject { ["type"] = "read" }, _random));
    }

    private string Ask(Service service, string request, string from = "n1") =>
        service.Answer(from, (JsonObject)JsonNode.Parse(request)!, _random)!.ToJsonString(Json.Options);
}
