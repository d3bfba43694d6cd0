using Faultline.Simulation.Faults;
using Faultline.Testing.Tests.Driving;
using Faultline.Testing.Tests.Launching;

namespace Faultline.Testing.Tests.Hosts;

/// <summary>The end, the variables and the working folder of a process are its host's alone.</summary>
[Slow]
public sealed class OwnProcessTests
{
    [Fact]
    public async Task Exit_ends_the_process_of_one_host_and_the_result_says_so() => Assert.Contains(
        "worker: it has ended with Environment.Exit(3)",
        await Passing.WordsAsync(
            static async simulation =>
            {
                var wentOn = false;
                var other = simulation.AddHost("other", static _ => Task.Delay(-1));
                var worker = simulation.AddHost("worker", async host =>
                {
                    try
                    {
                        await Task.Delay(1000);
                        if (host.Starts == 1) Environment.Exit(3);
                    }
                    finally
                    {
                        wentOn = true;
                    }
                });
                await Task.Delay(3000);
                Assert.Equal((false, false, true), (worker.IsUp, wentOn, other.IsUp));
                Assert.Contains(nameof(OwnProcessTests), simulation.Log.Errors.Single(), StringComparison.Ordinal);

                simulation.Restart(worker);
                await Task.Delay(3000);
                Assert.Equal((true, true), (worker.IsUp, wentOn));
            },
            seeds: 3),
        StringComparison.Ordinal);

    [Fact]
    public async Task FailFast_fails_the_run_with_the_host_and_the_line() => Assert.Matches(
        @"the code of worker called Environment.FailFast: no way out\n(.*\n)?.*OwnProcessTests.cs:line",
        await OneRun.FailsAsync(static async simulation =>
        {
            simulation.AddHost("worker", static async _ =>
            {
                await Task.Delay(1000);
                Environment.FailFast("no way out");
            });
            await Task.Delay(3000);
        }));

    [Fact]
    public Task A_process_begins_with_the_variables_of_the_test_and_keeps_its_changes() => Simulation.CheckAsync(
        static async simulation =>
        {
            const string Name = "COLOUR";
            var seen = new List<string>();
            Environment.SetEnvironmentVariable(Name, "white");
            var red = simulation.AddHost("red", Paint);
            simulation.AddHost("blue", Paint);
            await Task.Delay(2000);
            simulation.Crash(red);
            simulation.Restart(red);
            await Task.Delay(2000);

            Assert.Equal(["blue: white, blue", "red: white, red", "red: white, red"], seen.Order());
            Assert.Equal("white", Environment.GetEnvironmentVariable(Name));

            async Task Paint(Testing.Hosts.SimulatedHost host)
            {
                var first = Environment.GetEnvironmentVariable(Name);
                Environment.SetEnvironmentVariable(Name, host.Name);
                await Task.Delay(1000);
                seen.Add($"{host.Name}: {first}, {Environment.GetEnvironmentVariables()[Name]}");
            }
        },
        seeds: 3);

    [Fact]
    public Task A_process_has_a_working_folder_of_its_own() => OneRun.HoldsAsync(static async simulation =>
    {
        var start = Environment.CurrentDirectory;

        // Longer than the framework's first buffer.
        var folder = Path.Combine(new string('a', 200), new string('b', 200));
        var seen = new List<string>();
        var archive = simulation.AddHost("archive", async host =>
        {
            seen.Add(Environment.CurrentDirectory);
            if (host.Starts > 1)
            {
                seen.Add(await File.ReadAllTextAsync(Path.Combine(folder, "note")));
                return;
            }

            Assert.Throws<DirectoryNotFoundException>(() => Directory.SetCurrentDirectory(folder));
            Directory.CreateDirectory(folder);
            Directory.SetCurrentDirectory(folder);
            await File.WriteAllTextAsync("note", "kept");
            Assert.Equal([Path.Combine(start, folder, "note")], Directory.GetFiles(".").Select(Path.GetFullPath));
            Assert.Throws<DirectoryNotFoundException>(static () => Directory.SetCurrentDirectory("note"));
            Directory.SetCurrentDirectory("..");
            Assert.Equal(Path.Combine(start, new string('a', 200)), Environment.CurrentDirectory);
        });
        simulation.AddHost("other", async _ =>
        {
            await Task.Delay(500);
            seen.Add(Environment.CurrentDirectory);
        });
        await Task.Delay(1000);
        seen.Add(Environment.CurrentDirectory);
        simulation.Crash(archive);
        simulation.Restart(archive);
        await Task.Delay(1000);

        Assert.Equal([start, start, start, start, "kept"], seen);
    });

    [Fact]
    public Task DriveInfo_describes_the_disk_of_the_host() => OneRun.HoldsAsync(static async simulation =>
    {
        var free = new List<long>();
        var host = simulation.AddHost("archive", async _ =>
        {
            var drive = new DriveInfo(Directory.CreateDirectory("archive-data").FullName);
            Assert.NotEmpty(drive.DriveFormat);
            Assert.Throws<DriveNotFoundException>(static () => new DriveInfo("/no/such/folder").TotalSize);
            await File.WriteAllBytesAsync("archive-data/one", new byte[1000]);
            free.AddRange(drive.TotalSize, drive.AvailableFreeSpace);
            await Task.Delay(1500);
            free.Add(new DriveInfo("/").AvailableFreeSpace);
        });
        var full = new DiskFullFault { Start = new(0, 0, 1), End = new(0, 0, 2), Nodes = [host.Id], Free = 77 };
        simulation.Options = simulation.Options with { Plan = new FaultPlan([full]) };
        await Task.Delay(3000);

        Assert.Equal([4L << 30, (4L << 30) - 1000, 77], free);
    });
}
