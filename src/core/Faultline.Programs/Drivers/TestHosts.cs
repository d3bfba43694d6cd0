using System.Text;
using Faultline.Programs.Machines;
using Faultline.Programs.Supervision;

namespace Faultline.Programs.Drivers;

/// <summary>Runs the commands of a test in the containers of a simulation, and marks them in their logs.</summary>
internal sealed class TestHosts : ITestHosts
{
    /// <summary>The number of last bytes of a command's output that are kept, at least.</summary>
    private const int Kept = 32 << 10;

    private readonly ProgramHosts _hosts;

    /// <summary>Announces the commands, so that a campaign names those that never start, or never complete.</summary>
    public TestHosts(ProgramHosts hosts, IEnumerable<TestCommand> commands)
    {
        _hosts = hosts;
        foreach (var command in commands)
            hosts.Machine.Assertions.Declare(Property(command), AssertionKind.Sometimes);
    }

    public TimeSpan Now => TimeSpan.FromTicks(_hosts.Machine.Now / Machine.Tick);

    public void At(TimeSpan time, Action action) => _hosts.Machine.At(time.Ticks * Machine.Tick, action);

    public Action? Start(TestCommand command, Action<int?, string> ended)
    {
        if (_hosts.Programs[command.Host] is not { IsUp: true, IsToEnd: false } host) return null;
        var assertions = _hosts.Machine.Assertions;
        assertions.Say(command.Host, $"{command.Name} starts");
        assertions.Evaluate(Property(command), AssertionKind.Sometimes, condition: false, command.Host);
        var output = new List<byte>();
        return host.Watch(host.Commands.Start(command.Program, Keep), exitCode =>
        {
            if (exitCode is null or 0)
                assertions.Say(command.Host, $"{command.Name} {(exitCode is null ? "was killed" : "has completed")}");
            assertions.Evaluate(Property(command), AssertionKind.Sometimes, exitCode is not null, command.Host);
            ended(exitCode, exitCode is null or 0 ? "" : Encoding.UTF8.GetString([.. output]));
        });

        void Keep(ReadOnlyMemory<byte> content, bool isError)
        {
            output.AddRange(content.Span);
            if (output.Count > 2 * Kept) output.RemoveRange(0, output.Count - Kept);
        }
    }

    public void StopFaults() => _hosts.Machine.World.StopFaults(TimeSpan.MaxValue);

    private static string Property(TestCommand command) => $"{command.Name} runs to its end";
}
