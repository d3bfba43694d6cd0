using System.Text.Json;
using Command = Faultline.Cli.Tests.Faultline;

namespace Faultline.Sweeps;

public sealed class SameHashTests : IDisposable
{
    private readonly Command _faultline = new();

    public void Dispose() => _faultline.Dispose();

    /// <summary>Hash codes of strings and addresses of objects differ between processes: nothing may depend on them.</summary>
    [Theory]
    [InlineData("kv-paxos", "all", "10s")]
    [InlineData("kv-pbft", "all,byzantine", "10s")]
    [InlineData("bitcoin", "all", "30m")]
    public void A_seed_has_one_hash_in_every_process(string system, string faults, string time)
    {
        var (one, two) = (Hash("1"), Hash("1"));

        Assert.Equal(one, two);
        Assert.NotEqual(one, Hash("2"));

        string Hash(string seed) => JsonDocument.Parse(_faultline.RunAlone(
            "run", system, "--seed", seed, "--faults", faults, "--for", time, "--json", "--out", "out").Output)
            .RootElement.GetProperty("traceHash").GetString()!;
    }
}
