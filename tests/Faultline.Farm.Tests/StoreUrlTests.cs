using Faultline.Farm.Coordinating;
using Npgsql;

namespace Faultline.Farm.Tests;

/// <summary>Each part of the value of <c>--store</c> has its effect, or is refused.</summary>
public sealed class StoreUrlTests
{
    [Theory]
    [InlineData("", SslMode.Prefer)]
    [InlineData("?sslmode=disable", SslMode.Disable)]
    [InlineData("?sslmode=require", SslMode.Require)]
    [InlineData("?sslmode=verify-full", SslMode.VerifyFull)]
    public void PostgreSQL_gets_its_mode_of_TLS(string query, SslMode mode)
    {
        var settings = StoreUrl.ReadPostgres(new Uri($"postgres://farm:a%23b@127.0.0.1:5433/runs{query}"));

        Assert.Equal((mode, "a#b", 5433, "runs"),
            (settings.SslMode, settings.Password, settings.Port, settings.Database));
    }

    [Theory]
    [InlineData("postgres://a@127.0.0.1/b?sslmode=yes", "sslmode in --store cannot be \"yes\": write one of disable, ")]
    [InlineData("postgres://a@127.0.0.1/b?options=secret", "the parameter \"options\"")]
    [InlineData("postgres://a@127.0.0.1/b?sslrootcert=ca.crt", "needs sslmode=verify-full")]
    [InlineData("postgres://a@127.0.0.1/b?sslmode=verify-ca&sslrootcert=none.crt", "there is no file none.crt")]
    [InlineData("postgres://a@127.0.0.1/b/c", "a path with several parts")]
    [InlineData("postgres://a:12#secret@127.0.0.1/b", "in a password")]
    [InlineData("redis://a:12?secret@127.0.0.1", "in a password")]
    [InlineData("redis://127.0.0.1/three", "must be a number")]
    [InlineData("redis://127.0.0.1?db=3", "the parameter \"db\"")]
    public void A_part_without_an_effect_is_refused(string text, string sentence)
    {
        var url = new Uri(text);

        var error = Assert.Throws<FarmException>(
            () => url.Scheme == "redis" ? StoreUrl.ReadRedis(url) : StoreUrl.ReadPostgres(url));

        Assert.Contains(sentence, error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("secret", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_coordinator_keeps_to_its_database_of_Redis()
    {
        using var lab = new Lab();
        var server = lab.Redis();

        lab.Run("coordinator", "--listen", lab.Host, "--store", $"{server}/99").IsRefused("password and database");
        lab.Coordinator("--store", $"{server}/3");

        var databases = lab.Start(Lab.Need("redis-cli"), "-u", server, "info", "keyspace").Succeeds();
        Assert.Contains("db3:", databases, StringComparison.Ordinal);
        Assert.DoesNotContain("db0:", databases, StringComparison.Ordinal);
    }
}
