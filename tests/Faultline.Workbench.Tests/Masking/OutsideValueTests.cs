using Faultline.Workbench.Masking;

namespace Faultline.Workbench.Tests.Masking;

/// <summary>Values from <c>.env</c> or the shell whose names do not call them secrets.</summary>
public sealed class OutsideValueTests
{
    [Theory]
    [InlineData("hunter2")]
    [InlineData("84736251")]
    [InlineData("4111-1111-1111-1111")]
    [InlineData("correcthorsebattery")]
    [InlineData("two words")]
    [InlineData("/hooks/a81f0c77")]
    [InlineData("https://tenant.example")]
    public void A_distinctive_value_is_withheld_and_masked(string value)
    {
        var values = With("VALUE", value);

        Assert.True(values.Withholds("VALUE", value));
        Assert.Equal("a <VALUE> b", Show(values, $"a {value} b"));
    }

    [Theory]
    [InlineData("debug")]
    [InlineData("Production")]
    [InlineData("1024mb")]
    [InlineData("10000000")]
    [InlineData("127.0.0.1:8080")]
    [InlineData("./data/uploads")]
    [InlineData("order-store")]
    [InlineData("redis://order-store:6379/0")]
    public void An_ordinary_value_is_neither(string value)
    {
        var values = With("VALUE", value);

        Assert.False(values.Withholds("VALUE", value));
        Assert.Equal(value, Show(values, value));
    }

    [Theory]
    [InlineData("DSN", "app:swordfish@tcp(db:3306)/shop", "swordfish")]
    [InlineData("ARGS", "--requirepass swordfish --port 1", "swordfish")]
    [InlineData("ARGS", "-uroot -pa81f0c77b2", "a81f0c77b2")]
    [InlineData("NEO4J_AUTH", "neo4j/swordfish", "swordfish")]
    [InlineData("MAIL", "a81f0c77-us6", "a81f0c77")]
    [InlineData("STORE", "Name=shop;Proof=xKfpQzLmw=;Port=1", "xKfpQzLmw")]
    public void A_part_is_masked_when_it_is_printed_alone(string name, string value, string part) =>
        Assert.Matches($"^a <{name}_[A-Z_0-9]+> b$", Show(With(name, value), $"a {part} b"));

    [Fact]
    public void The_words_and_keys_in_a_value_stay_readable()
    {
        const string text = "https order-store notifications order-items connectTimeout 30000ms";
        var values = With("URL", "https://order-store/notifications/order-items?connectTimeout=30000ms");

        Assert.Equal(text, Show(values, text));
    }

    [Fact]
    public void A_long_piece_does_not_hide_the_part_that_a_bundle_must_replace()
    {
        var values = With("HOOK", "https://hooks.example/services/team/channel/a81f0c77");

        var whole = values.Finder.Find("path: /services/team/channel/a81f0c77", static found => found.IsWhole);

        Assert.Equal("a81f0c77", Assert.Single(whole).Of.Value);
    }

    private static KnownValues With(string name, string value)
    {
        var values = new KnownValues();
        values.AddSetting(name, value);
        values.AddPublic(["order-store"]);
        return values;
    }

    private static string Show(KnownValues values, string text) =>
        Mask.Replace(text, values.Finder.Find(text), static found => $"<{found.Of.Name}>");
}
