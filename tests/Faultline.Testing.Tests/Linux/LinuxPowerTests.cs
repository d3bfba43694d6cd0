using System.Text;
using Faultline.Programs;
using Faultline.Simulation.Faults;
using Faultline.Testing.Tests.Driving;
using Faultline.Testing.Tests.Launching;

namespace Faultline.Testing.Tests.Linux;

/// <summary>Linux programs whose hosts lose power.</summary>
[Slow]
public sealed class LinuxPowerTests
{
    /// <summary>Listens at the address of its name, and tells it.</summary>
    private const string Teller = """
        import socket
        listener = socket.create_server((socket.gethostname(), 80))
        while True:
            connection, _ = listener.accept()
            with connection: connection.sendall(connection.getsockname()[0].encode())
        """;

    public LinuxPowerTests() =>
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");

    [Fact]
    public async Task Names_that_a_power_loss_takes_back_are_not_blamed_on_the_test() => Assert.Empty(
        await Passing.WordsAsync(
            static async simulation =>
            {
                const string Script = "if [ -e old ]; then echo back; else echo >old; sync; mv old new; fi; sleep 100";
                var host = simulation.AddProgram("mover", $"sh -c 'cd /tmp; {Script}'");
                await Task.Delay(1000);
                for (var i = 0; i < 6; i++)
                {
                    simulation.LosePower(host);
                    simulation.Restart(host);
                    await Task.Delay(1000);
                }

                Assert.Contains(simulation.Log.Lines, static line => line.EndsWith("back", StringComparison.Ordinal));
            }));

    [Fact]
    public Task A_program_has_the_new_address_of_its_host() => OneRun.HoldsAsync(static async simulation =>
    {
        var server = simulation.AddProgram("teller", CommandWords.Join(["python3", "-c", Teller]));
        var client = simulation.AddClient();
        var move = new PowerLossFault { Start = new(0, 0, 2), End = new(0, 0, 3), Nodes = [server.Id] };
        simulation.Options = simulation.Options with { Plan = new FaultPlan([move with { NewAddress = true }]) };
        await Task.Delay(10_000);

        using var reader = new StreamReader(await client.ConnectAsync("teller", 80), Encoding.ASCII);

        Assert.Equal("10.2.0.1", await reader.ReadToEndAsync());
    });
}
