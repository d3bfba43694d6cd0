using Faultline.Programs;

namespace Faultline.Cli.Tests;

public sealed class InitCommandTests : IDisposable
{
    private readonly Faultline _faultline = new();

    [Fact, Slow]
    public void What_it_writes_runs_without_a_checkout()
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
        Assert.SkipUnless(File.Exists("/usr/bin/python3"), "python3 is not installed");

        Assert.Contains("run first/store.yaml --seeds 1..20", _faultline.Succeeds("init", "first"), StringComparison.Ordinal);

        var output = _faultline.Succeeds("run", "first/store.yaml", "--faults", "none", "--set", "script=1s c1 write, 2s c1 read", "--for", "5s");
        Assert.Contains("2 ok", output, StringComparison.Ordinal);
    }

    [Fact]
    public void It_writes_nothing_where_one_of_its_files_exists()
    {
        _faultline.Write("client.py", "precious");

        _faultline.Run("init").IsBadInput("client.py exists already: name another folder");
        _faultline.Run("init", "client.py").IsBadInput("client.py cannot be written");

        Assert.Equal("precious", File.ReadAllText(_faultline.PathOf("client.py")));
        Assert.False(File.Exists(_faultline.PathOf("store.yaml")));
    }

    public void Dispose() => _faultline.Dispose();
}
