using System.Diagnostics;
using Faultline.Programs;
using Faultline.Testing.Hosts;
using OnNet8;

namespace Faultline.Testing.Databases.Tests.Docs;

/// <summary>The two ways that the documentation names for a service whose project targets .NET 8 or 9.</summary>
public sealed class OlderServiceTests
{
    [Fact]
    public Task A_test_refers_to_its_project_and_runs_it_on_the_runtime_of_the_test() => Simulation.CheckAsync(
        static async simulation =>
        {
            await VisitAsync(simulation, simulation.AddWebHost<Guests>("old"), runtime: "10");

            Assert.Equal(
                [
                    "old: it is built for .NET 8, and runs on .NET 10 and ASP.NET Core 10",
                    "old: the test's project overrides its runtime settings System.Net.DisableIPv6",
                ],
                simulation.Notes);
        },
        seeds: 2);

    /// <summary>It downloads the runtime.</summary>
    [Theory(Explicit = true)]
    [InlineData("8")]
    [InlineData("9")]
    public async Task It_runs_on_its_own_runtime_as_a_program(string runtime)
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
        var folder = Path.Combine(AppContext.BaseDirectory, "published", runtime);
        string[] words =
        [
            "publish", Path.Combine(Checkout.Root, "tests", "Programs", "OnNet8"), "--self-contained", "-o", folder,
            $"-p:ArtifactsPath={folder}/build", $"-p:NuGetLockFilePath={folder}/build/packages.lock.json",
            "-p:RestoreLockedMode=false", $"-p:MajorRuntime={runtime}",
        ];
        using var publish = Process.Start("dotnet", words);
        await publish.WaitForExitAsync();
        Assert.Equal(0, publish.ExitCode);

        var command = CommandWords.Join(
            [$"{folder}/OnNet8", "--urls", "http://*:80", "--hostBuilder:reloadConfigOnChange=false"]);
        await Simulation.CheckAsync(
            simulation => VisitAsync(simulation, simulation.AddProgram("old", command), runtime), seeds: 1);
    }

    private static async Task VisitAsync(Simulation simulation, SimulatedHost server, string runtime)
    {
        var client = simulation.AddClient();
        await Task.Delay(TimeSpan.FromSeconds(10));
        Assert.Equal(runtime, await client.CreateHttpClient().GetStringAsync("http://old/runtime"));
        await client.CreateHttpClient().PostAsync("http://old/guests/ann", null);

        simulation.LosePower(server);
        simulation.Restart(server);
        await Task.Delay(TimeSpan.FromSeconds(10));
        var answer = await client.CreateHttpClient().PostAsync("http://old/guests/bob", null);

        Assert.Equal("2", await answer.Content.ReadAsStringAsync());
    }
}
