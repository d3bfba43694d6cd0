using System.Text.Json;
using System.Text.Json.Serialization;
using Faultline.Benchmarks.Measuring;
using Faultline.Workbench.Files;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Searches;

namespace Faultline.Benchmarks.Bugs;

/// <summary>The result of a plain search of one version.</summary>
/// <param name="Runs">The number of its runs.</param>
/// <param name="Seconds">Its processor time.</param>
/// <param name="Findings">Its findings, one for each kind of failure.</param>
internal sealed record VersionSearch(int Runs, double Seconds, IReadOnlyList<TimedFinding> Findings)
{
    /// <summary>Searches until each of some bugs of one version has a finding, or the time is over.</summary>
    /// <param name="bugs">The bugs. The search does not know them.</param>
    /// <param name="seed">Its seed.</param>
    /// <param name="seconds">Its limit of processor time.</param>
    /// <param name="clock">Counts that time.</param>
    /// <param name="folder">Gets the run of each finding, and the result. If it has one, that is returned.</param>
    public static VersionSearch Run(
        PublishedBug[] bugs, ulong seed, double seconds, ProcessorClock clock, string folder)
    {
        var (version, file) = (bugs[0].Buggy, Path.Combine(folder, "search.json"));
        if (File.Exists(file))
            return JsonSerializer.Deserialize(File.ReadAllText(file), BugsJson.Default.VersionSearch)!;
        if (Directory.Exists(folder)) Directory.Delete(folder, recursive: true);
        Directory.CreateDirectory(folder);
        var settings = RunSetup.DefaultsOf(version.System).WithOption("program", version.Install());
        var (start, findings, missing) = (clock.Seconds, new List<TimedFinding>(), bugs.ToList());
        using var end = new CancellationTokenSource();
        var report = BugSearch.Run(Workbench.SystemRegistry.Find(version.System), settings, new SearchOptions
        {
            Seed = seed,
            Threads = 1,
            KeepGoing = true,
            TimeLimit = TimeSpan.MaxValue,
            Cancellation = end.Token,
            Found = Keep,
            Progress = _ =>
            {
                if (missing is [] || clock.Seconds - start >= seconds) end.Cancel();
            },
        });
        var search = new VersionSearch(report.Progress.Runs, clock.Seconds - start, findings);
        File.WriteAllText(file, JsonSerializer.Serialize(search, BugsJson.Default.VersionSearch));
        return search;

        void Keep(SearchFinding found, CompletedRun run)
        {
            var finding = new TimedFinding(
                $"{found.Guarantee}: {found.Detail}", found.Run, clock.Seconds - start, $"{folder}/run-{found.Run}");
            if (!Directory.Exists(finding.Folder)) new RunFolder(finding.Folder).Write(run);
            findings.Add(finding);
            var bug = Array.Find(bugs, bug => bug.Shows(finding));
            if (bug is not null) missing.Remove(bug);
            Console.Error.WriteLine($"{version}, run {finding.Run}, {finding.Seconds:0} s: {bug?.Id ?? finding.Words}");
        }
    }
}

/// <summary>A finding of a search.</summary>
/// <param name="Words">The guarantee, and how it has failed.</param>
/// <param name="Run">The number of its run, from 1.</param>
/// <param name="Seconds">The processor time of the search until that run had ended.</param>
/// <param name="Folder">The folder of that run.</param>
internal sealed record TimedFinding(string Words, int Run, double Seconds, string Folder);

[JsonSerializable(typeof(VersionSearch))]
internal sealed partial class BugsJson : JsonSerializerContext;
