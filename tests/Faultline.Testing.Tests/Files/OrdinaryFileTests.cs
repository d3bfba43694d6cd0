using System.IO.MemoryMappedFiles;
using System.Text;

namespace Faultline.Testing.Tests.Files;

/// <summary>Files that code uses as anywhere, without the simulator's own interface.</summary>
[Slow]
public sealed class OrdinaryFileTests
{
    /// <summary>The variable that tells the simulations the path of a real file.</summary>
    private const string Real = "FAULTLINE_TEST_FILE";

    [Fact]
    public Task Each_host_and_each_seed_begins_without_files() => Simulation.CheckAsync(
        static async simulation =>
        {
            var seen = new List<string>();
            foreach (var name in (string[])["one", "two"])
            {
                simulation.AddHost(name, async host =>
                {
                    await Task.Delay(name == "one" ? 1 : 500);
                    seen.Add(File.Exists("id.txt") ? await File.ReadAllTextAsync("id.txt") : $"{name} has none");
                    await File.WriteAllTextAsync("id.txt", name);
                    Assert.Equal(name, await File.ReadAllTextAsync("id.txt"));
                });
            }

            await Task.Delay(2000);
            Assert.Equal(["one has none", "two has none"], seen);
        },
        seeds: 2);

    [Fact]
    public async Task They_behave_as_those_of_the_machine()
    {
        var folder = Directory.CreateTempSubdirectory("faultline-tests-");
        var real = Visit(folder.FullName);
        folder.Delete(recursive: true);
        Environment.SetEnvironmentVariable(Real, string.Join('\n', real));

        await Simulation.CheckAsync(
            static async simulation =>
            {
                simulation.AddHost("host", static _ =>
                {
                    var folder = Directory.CreateTempSubdirectory("faultline-tests-").FullName;
                    Assert.Equal(Environment.GetEnvironmentVariable(Real)!.Split('\n'), Visit(folder));
                    return Task.CompletedTask;
                });
                await Task.Delay(10_000);
            },
            seeds: 1);
    }

    [Fact]
    public async Task A_host_reads_a_file_of_the_machine_and_changes_only_its_own()
    {
        var file = Path.GetTempFileName();
        await File.WriteAllTextAsync(file, "real", TestContext.Current.CancellationToken);
        Environment.SetEnvironmentVariable(Real, file);

        await Simulation.CheckAsync(
            static async simulation =>
            {
                simulation.AddHost("host", static async _ =>
                {
                    var file = Environment.GetEnvironmentVariable(Real)!;
                    Assert.Equal("real", await File.ReadAllTextAsync(file));
                    await File.AppendAllTextAsync(file, " and simulated");
                    Assert.Equal("real and simulated", await File.ReadAllTextAsync(file));
                    File.Delete(file);
                    Assert.False(File.Exists(file));
                    Assert.DoesNotContain(file, Directory.GetFiles(Path.GetDirectoryName(file)!));
                });
                await Task.Delay(1000);
            },
            seeds: 2);

        Assert.Equal("real", await File.ReadAllTextAsync(file, TestContext.Current.CancellationToken));
        File.Delete(file);
    }

    [Fact]
    public async Task A_counter_in_a_text_file_is_lost_in_a_power_loss() => Assert.Contains(
        "the counter is lost",
        (await Assert.ThrowsAsync<SimulationFailedException>(static () => CountAsync(isSafe: false))).Message,
        StringComparison.Ordinal);

    [Fact]
    public Task A_counter_that_is_synced_and_renamed_survives_each_power_loss() => CountAsync(isSafe: true);

    [Fact]
    public Task A_watcher_sees_changes_in_virtual_time() => Simulation.CheckAsync(
        static async simulation =>
        {
            var seen = new List<string>();
            simulation.AddHost("host", async _ =>
            {
                Directory.CreateDirectory("settings");
                using var watcher = new FileSystemWatcher("settings") { EnableRaisingEvents = true };
                watcher.Created += (_, change) => seen.Add($"created {change.Name}");
                watcher.Renamed += (_, change) => seen.Add($"renamed {change.OldName} to {change.Name}");
                watcher.Deleted += (_, change) => seen.Add($"deleted {change.Name}");
                await File.WriteAllTextAsync("settings/a.json", "{}");
                await Task.Delay(1000);
                File.Move("settings/a.json", "settings/b.json");
                await Task.Delay(1000);
                File.Delete("settings/b.json");
                await Task.Delay(1000);
            });
            await Task.Delay(10_000);
            Assert.Equal(["created a.json", "renamed a.json to b.json", "deleted b.json"], seen);
        },
        seeds: 2);

    private static Task CountAsync(bool isSafe) => Simulation.CheckAsync(
        async simulation =>
        {
            simulation.UseFaults("power-loss");
            simulation.AddHost("service", async host =>
            {
                // What it has told others must be there after a restart.
                var told = simulation.Log.Lines.Count(static line => line.Contains("counted", StringComparison.Ordinal));
                var count = File.Exists("counter.txt") && int.TryParse(await File.ReadAllTextAsync("counter.txt"), out var last) ? last : 0;
                if (count < told) simulation.Fail(new InvalidDataException("the counter is lost"));
                while (true)
                {
                    await Task.Delay(1000);
                    if (isSafe) Replace("counter.txt", $"{++count}");
                    else await File.WriteAllTextAsync("counter.txt", $"{++count}");
                    simulation.Log.Add(host.Name, "counted");
                }
            });
            await Task.Delay(70_000);
        },
        seeds: 10);

    private static void Replace(string path, string text)
    {
        using (var file = new FileStream(path + ".new", FileMode.Create))
        {
            file.Write(Encoding.UTF8.GetBytes(text));
            file.Flush(flushToDisk: true);
        }

        File.Move(path + ".new", path, overwrite: true);

        // The new name is durable when something is synced after it.
        using var again = new FileStream(path, FileMode.Open);
        again.Flush(flushToDisk: true);
    }

    /// <summary>Does most of what code does with files, and tells what it finds.</summary>
    private static List<string> Visit(string folder)
    {
        var found = new List<string>();
        void Tell(object? what) => found.Add($"{what}".Replace(folder, "~", StringComparison.Ordinal).Split('\n')[0]);
        void Try(Action action)
        {
            try
            {
                action();
                Tell("no error");
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                Tell($"{error.GetType().Name}: {error.Message}");
            }
        }

        var a = Path.Combine(folder, "a.txt");
        var b = Path.Combine(folder, "deep/er/b.txt");
        Try(() => File.WriteAllText(b, "b"));
        Directory.CreateDirectory(Path.GetDirectoryName(b)!);
        File.WriteAllText(a, "first\nsecond");
        File.AppendAllText(a, "\nthird");
        Tell(string.Join('|', File.ReadLines(a)));
        Tell(new FileInfo(a).Length);
        File.Copy(a, b);
        Try(() => File.Copy(a, b));
        Try(() => File.Move(a, b));
        Try(() => File.ReadAllText(Path.Combine(folder, "none")));
        Try(() => File.ReadAllText(folder));
        Try(() => Directory.Delete(Path.GetDirectoryName(b)!));
        Try(() => Directory.Delete(Path.Combine(folder, "none")));
        Try(() => new FileStream(a, FileMode.CreateNew).Dispose());
        using (var stream = new FileStream(a, FileMode.Open, FileAccess.ReadWrite, FileShare.None))
        {
            Try(() => File.ReadAllText(a));
            stream.Seek(-5, SeekOrigin.End);
            stream.Write("THIRD"u8);
            stream.SetLength(stream.Length + 2);
            stream.Position = 0;
            using var reader = new StreamReader(stream, leaveOpen: true);
            Tell(reader.ReadToEnd().Replace('\n', '|').Replace('\0', '0'));
        }

        using (var map = MemoryMappedFile.CreateFromFile(a, FileMode.Open))
        {
            using var view = map.CreateViewAccessor(0, 5);
            view.Write(0, (byte)'F');
            view.Flush();
        }

        Tell(File.ReadAllLines(a)[0]);
        File.SetLastWriteTimeUtc(a, new DateTime(2001, 2, 3, 4, 5, 6, DateTimeKind.Utc));
        Tell(File.GetLastWriteTimeUtc(a).Ticks);
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(a, UnixFileMode.UserRead);
            Tell(File.GetUnixFileMode(a));
        }

        Directory.Move(Path.Combine(folder, "deep"), Path.Combine(folder, "moved"));
        File.Replace(a, Path.Combine(folder, "moved/er/b.txt"), Path.Combine(folder, "backup"));
        foreach (var one in Directory.GetFileSystemEntries(folder, "*", SearchOption.AllDirectories).Order(StringComparer.Ordinal)) Tell(one);
        Tell(Directory.Exists(Path.Combine(folder, "deep")));
        var temporary = Path.GetTempFileName();
        Tell(File.Exists(temporary));
        File.Delete(temporary);
        Directory.Delete(Path.Combine(folder, "moved"), recursive: true);
        Tell(Directory.GetFileSystemEntries(folder).Length);
        return found;
    }
}
