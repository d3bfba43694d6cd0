using System.Diagnostics;
using System.Formats.Tar;
using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Faultline.Checking.Verdicts;
using Faultline.Cli.Tests;
using Faultline.Programs;
using Faultline.Workbench.Files;
using Faultline.Workbench.Runs;
using Command = Faultline.Cli.Tests.Faultline;

namespace Faultline.Sweeps.Released;

/// <summary>The runs, bundles and corpora that the releases have stored.</summary>
public sealed class ReleasedRunTests : IDisposable
{
    private readonly Command _faultline = new();

    public static TheoryData<string> RunsOfNodes => [.. Runs.Where(static path => !HasPrograms(path))];

    public static TheoryData<string> RunsOfPrograms => [.. Runs.Where(HasPrograms), .. Releases.Find("bundles/*")];

    public static TheoryData<string> Corpora => [.. Releases.Find("runs/*/corpus/*.json")];

    private static IEnumerable<string> Runs =>
        ((string[])["runs/*/run.json", "runs/*/*/run.json", "runs/*/*/*/run.json"]).SelectMany(Releases.Find);

    [Theory(SkipTestWithoutData = true), MemberData(nameof(RunsOfNodes))]
    public void A_run_opens_and_a_finding_is_found_again(string path)
    {
        var run = Read(path);

        var setup = run.Setup();

        Assert.Equal(run.Plan.Faults.Count, setup.Plan.Faults.Count);
        if (run.Result.Verdict == "broken")
            Assert.Equal(Verdict.Broken, Runner.Run(setup, new RunOptions()).Report.Verdict);
    }

    /// <summary>
    /// Corrections of the simulated Linux change executions. So only a run whose file expects the failure, because it
    /// does not depend on the schedule, must fail again.
    /// </summary>
    [Theory(SkipTestWithoutData = true), MemberData(nameof(RunsOfPrograms))]
    public void A_run_of_programs_is_replayed_with_its_faults(string path)
    {
        var (run, copy) = (Read(path), CopyReleaseOf(path));
        var file = Directory.GetFiles(_faultline.PathOf("runs"), run.Settings.System, SearchOption.AllDirectories)[0];
        if (run.Images is [var image]) CacheImage(file, image.Digest);

        var replay = Run(_faultline.Folder, "replay", copy, "--json", "--yes");

        Assert.True(replay.ExitCode is 0 or 1, replay.Errors);

        // A bundle may still have its trace hash.
        Assert.Matches($"(?m)^the same run|{Regex.Escape(run.Build.Split('+')[0])}\\+", replay.Errors);
        var result = JsonElement.Parse(replay.Output);
        Assert.Equal(run.Settings.Seed, result.GetProperty("seed").GetUInt64());
        var faults = result.GetProperty("faults").EnumerateArray();
        Assert.Equal(run.Plan.Faults.Count, faults.Sum(static kind => kind.GetProperty("count").GetInt32()));
        if (File.ReadAllText(file).Contains("expect: broken", StringComparison.Ordinal))
            Assert.Equal("broken", result.GetProperty("verdict").GetString());
    }

    [Theory(SkipTestWithoutData = true), MemberData(nameof(Corpora))]
    public void A_search_begins_with_a_released_corpus(string path)
    {
        var copy = CopyReleaseOf(path);
        var (first, corpus) = (CorpusFile.Read(copy)[0].Settings, Path.GetDirectoryName(copy)!);
        ulong[] Seeds() => [.. CorpusFile.Read(copy).Select(static trial => trial.Settings.Seed)];

        // Runs of programs stay in a corpus until a search has repeated them.
        ulong[] expected = [.. first.HasPrograms ? Seeds()[1..] : [], first.Seed];

        // Without the corpus, this seed would begin with another run.
        var search = Run(
            Path.GetDirectoryName(corpus)!, "search", first.System, "--corpus", corpus, "--runs", "1", "--seed", "77");

        Assert.True(search.ExitCode != 2, search.Errors);
        Assert.Equal(expected, Seeds());
    }

    public void Dispose() => _faultline.Dispose();

    private static bool HasPrograms(string path) =>
        Read(path).Settings.System.EndsWith(".yaml", StringComparison.Ordinal);

    private static RunFile Read(string path)
    {
        if (path.EndsWith(".json", StringComparison.Ordinal)) return RunFile.Read(Releases.PathOf(path));
        using var bundle = new GZipStream(File.OpenRead(Releases.PathOf(path)), CompressionMode.Decompress);
        return RunFile.Parse(Encoding.UTF8.GetString(Extract(bundle, "run.json")), path);
    }

    private static byte[] Extract(Stream archive, string name)
    {
        using var reader = new TarReader(archive, leaveOpen: true);
        using var content = new MemoryStream();
        while (reader.GetNextEntry() is { } entry)
            if (entry.Name == name)
                entry.DataStream!.CopyTo(content);
        return content.ToArray();
    }

    /// <returns>The full path of the file in the copy.</returns>
    private string CopyReleaseOf(string path)
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
        Assert.SkipUnless(File.Exists("/usr/bin/python3"), "python3 is not installed");
        var parts = path.Split('/', 2);
        Releases.Copy(parts[0], _faultline.Folder);
        return _faultline.PathOf(parts[1]);
    }

    /// <summary>Images are not stored. A script beside the compose file builds one from this machine's files.</summary>
    private void CacheImage(string composeFile, string digest)
    {
        Assert.SkipUnless(File.Exists("/usr/bin/busybox"), "busybox is not installed");
        var directory = Path.GetDirectoryName(composeFile)!;
        var start = new ProcessStartInfo("/usr/bin/python3", ["make-image.py"]) { WorkingDirectory = directory };
        using (var script = Process.Start(start)!) script.WaitForExit();

        var run = Run(directory, "run", composeFile);

        Assert.True(run.ExitCode == 1, run.Output + run.Errors);
        using var image = File.OpenRead(Path.Combine(directory, "box.tar"));
        Assert.SkipUnless(
            digest == "sha256:" + Convert.ToHexStringLower(SHA256.HashData(Extract(image, "config.json"))),
            "this machine's busybox or C library is not the one in the released image");
    }

    private Outcome Run(string directory, params string[] arguments) =>
        _faultline.RunBehind(["env", "-C", directory, $"XDG_CACHE_HOME={_faultline.PathOf("cache")}"], arguments);
}
