using Faultline.Cli.Tests.Experiments;
using Faultline.Cli.Tests.Images;
using Faultline.Workbench.Confirming;

namespace Faultline.Cli.Tests.Compose;

/// <summary>A service doubles its queue while the one that it needs is away. Its twin bounds the queue.</summary>
[Slow]
public sealed class MemoryLimitTests : IDisposable
{
    private const string Killed = "sh on relay was killed for exceeding the memory limit of 16 MiB";
    private const string Outage =
        "x-faultline: { for: 60s, faults: [{ kind: crash, start: 5s, end: 50s, nodes: [web] }] }";

    private readonly ComposeProject _project = new();

    [Fact]
    public void An_experiment_names_the_kill_although_the_service_restarts()
    {
        string[] command = ["test", "--json", "--out", "out", "--only", "stop.web.100s"];
        Describe(maxQueue: 1_000);
        Assert.Empty(new TestOutcome(_project.Command(command), 0).Harms);

        Describe(maxQueue: 30_000_000);
        var result = new TestOutcome(_project.Command(command), 1);

        Assert.Equal(["relay outOfMemory stop.web.100s"], result.Harms);
        Assert.Contains("memory limit of 16 MiB", $"{result.Findings[0]["victim"]}", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Setting.Usual, Setting.WithoutRoot)]
    [InlineData(Setting.InDocker, Setting.InDockerWithoutRoot)]
    public void Another_user_replays_the_kill(Setting recorder, Setting reader)
    {
        Describe(maxQueue: 30_000_000, Outage);
        _project.Runs.Setting = recorder;
        Assert.Contains(Killed, _project.Run(1), StringComparison.Ordinal);

        (_project.Runs.Setting, _project.Runs.Cache) = (reader, _project.Faultline.PathOf("other-cache"));
        var replay = _project.Command("replay", "out/run.json");

        Assert.Contains("the same run", replay.Output + replay.Errors, StringComparison.Ordinal);
    }

    [Fact]
    public void Confirm_says_that_it_applies_no_limit()
    {
        Assert.SkipWhen(Confirmer.Obstacle(withPowerLoss: false) is not null, "no namespaces");
        Describe(maxQueue: 30_000_000, Outage);
        _project.Run(1);

        _project.Command("confirm", "out/run.json").IsBadInput("`confirm` does not apply");
    }

    public void Dispose() => _project.Dispose();

    private void Describe(int maxQueue, string settings = "")
    {
        _project.Write("relay.sh", $$"""
            queue=x
            while sleep 1; do
              if busybox nc web 80 </dev/null; then queue=x
              elif [ ${#queue} -lt {{maxQueue}} ]; then queue=$queue$queue$queue$queue; fi
            done
            """);
        _project.Write("compose.yaml", $$"""
            services:
              web: { image: localhost:1/box, command: busybox httpd -f, expose: [80], x-faultline: { probe: false } }
              relay:
                image: localhost:1/box
                command: sh /relay.sh
                volumes: [./relay.sh:/relay.sh]
                depends_on: [web]
                restart: always
                deploy: { resources: { limits: { memory: 16M } } }
            {{settings}}
            """);
        new TestImage("localhost:1/box").WithShell("sleep", "busybox").Save(_project.Faultline.PathOf("images.tar"));
    }
}
