using System.CommandLine;
using Faultline.App.Screens;
using Faultline.Checking.Verdicts;
using Faultline.Workbench;
using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Experiments;
using Faultline.Workbench.Files;
using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Specs;

namespace Faultline.App.Commands;

/// <summary><c>faultline test</c>: uses a project under races and faults, and checks its data and recovery.</summary>
internal static class TestCommand
{
    public const string Name = "test";

    public const string Help = """
        Test a compose project under races, faults and deployments.

        After --, a command of your own must pass before and after each fault.

        Examples:
          faultline test
          faultline test --time-limit 10m --junit faultline.xml
          faultline test --checks data --requests requests.http
          faultline test --baseline main/test.json --sarif faultline.sarif
          faultline test --only crash.db.3s
          faultline test -- pytest tests/e2e

        Exit codes:
          0  No experiment that ran has found anything.
          1  There is a finding that is not in the baseline.
          2  The input is invalid, or the project fails without any fault.
          3  The test is undecided, and says why.
        """;

    /// <summary>A test starts its programs many times, and a large one is busy for long in each start.</summary>
    private const string BusyProgram = "a program is busy, as is usual while it starts; --verbose names it";

    /// <summary>Takes the user's own command, which follows two dashes, away from the arguments.</summary>
    /// <returns>The other arguments, and that command; null for none.</returns>
    public static (string[] Arguments, string[]? Command) Split(string[] args) =>
        args is [Name, ..] && Array.IndexOf(args, "--") is > 0 and var at ? (args[..at], args[(at + 1)..])
            : (args, null);

    /// <param name="words">The user's own command; null for none.</param>
    public static Command Create(string[]? words)
    {
        var command = new Command(Name, Help);
        var what = new RunArguments();
        var urls = CommandOption.Create<string[]>("--url", "URL", "URL that must work again; may be repeated");
        var service = CommandOption.Create<string?>(
            "--service", "NAME", "Service with tests, which must exit with 0; the command after -- runs in it");
        var arguments = new TestArguments();
        var list = new Option<bool>("--list") { Description = "Print the experiments, and run none" };
        var junit = CommandOption.Create<string?>(
            "--junit", "FILE", "File for the result as JUnit XML, with a test for each experiment");
        var sarif = CommandOption.Create<string?>(
            "--sarif", "FILE", "File for the findings as SARIF 2.1.0, with their lines of code");
        var baseline = CommandOption.Create<string?>(
            "--baseline", "FILE", "The test.json of an earlier test; only new findings fail the command");
        Option[] own = [urls, service, .. arguments.Options, list, baseline, junit, sarif];
        foreach (var option in own) command.Add(option);
        what.AddForTest(command);
        var farm = new FarmOptions(command, hasNights: false);
        command.SetAction((parsed, cancellation) =>
        {
            CampaignOutput.DeleteJUnit(parsed.GetValue(junit));
            if (words is []) throw new BadInputException("no command follows --: write one, such as `-- pytest tests`");
            var options = arguments.Read(parsed) with
            {
                Baseline = parsed.GetValue(baseline),
                Cancellation = cancellation,
            };
            var on = farm.Read(parsed);
            var request = what.Read(parsed, (name, profiles) => ProjectTest.Read(name, new ProbeChoice
            {
                Urls = parsed.GetValue(urls) is [_, ..] named ? named : null,
                Service = parsed.GetValue(service),
                Command = words,
                Folder = words is not null && parsed.GetValue(service) is null ? FolderFrom(name) : null,
            }, profiles));
            if (parsed.GetValue(list)) return Task.FromResult(List(request, options));
            return RunAsync(request with { JUnit = parsed.GetValue(junit) }, options, on, parsed.GetValue(sarif));
        });
        return command;
    }

    /// <summary>Gets the way from the directory of a file to the present one; null if they are the same.</summary>
    private static string? FolderFrom(string name) => Scenario.IsFile(name)
        && Path.GetRelativePath(Path.GetDirectoryName(Path.GetFullPath(FileList.Split(name)[0]))!, ".") is var way
        && way != "."
            ? way
            : null;

    private static int List(RunRequest request, TestOptions options)
    {
        var report = ProgressLine.During(line =>
        {
            line.ShowStage("starting the project without faults");
            var results = new TestOutput(request).Folder;
            var test = ProjectTest.Prepare(
                request.Settings, options with { Results = results, Stage = line.ShowStage });
            return test.Report with { Experiments = [.. test.List()] };
        });
        if (request.Json) JsonOutput.Write(report);
        else TestScreen.List(report.Experiments);
        return ExitCode.Of(Verdict.Held);
    }

    private static async Task<int> RunAsync(RunRequest request, TestOptions options, FarmChoice? farm, string? sarif)
    {
        using var reserved = await request.ReserveAsync(Name, options.Cancellation).ConfigureAwait(false);
        var output = new TestOutput(request) { Sarif = sarif };
        output.Protect(options.Baseline);
        output.DeleteEarlierVerdict();
        using var line = new ProgressLine();
        line.ShowStage("starting the project without faults");
        var test = ProjectTest.Prepare(request.Settings, options with
        {
            Results = output.Folder,
            Notice = request.Verbose ? line.Note : _ => line.ShowStage(BusyProgram),
            Save = output.Save,
            SaveBaseline = output.SaveBaseline,
            SurvivesSaveErrors = true,
            Progress = line.Show,
            Stage = line.ShowStage,
            Announce = line.Announce,
        });
        output.MakeRoom();

        // The user may have edited the file of an earlier test in its place.
        var isUsersFile = options.RequestSources
            .Any(given => Path.GetFullPath(given) == Path.GetFullPath(output.RequestsPath));
        output.Requests = isUsersFile && File.Exists(output.RequestsPath) ? null : test.RequestsFile;
        StoppableCommand.SavesResults = true;
        try
        {
            using (line) test.Run(farm);
        }
        catch
        {
            await output.WriteAsync(test.Report).ConfigureAwait(false);
            throw;
        }

        // The verdict is shown even if the disk is full.
        var report = test.Report;
        var saveError = test.SaveError;
        try
        {
            await output.WriteAsync(report).ConfigureAwait(false);
        }
        catch (BadInputException error)
        {
            saveError = error;
        }
        finally
        {
            if (request.Json) JsonOutput.Write(report);
            else TestScreen.Show(report, output, request.Verbose);
        }

        // CI must not take a finding for a mistake in its own command.
        if (saveError is not null && report.Verdict != Verdict.Broken) throw saveError;
        if (saveError is not null) Words.Note($"some files of the result are missing: {saveError.Message}");
        return report is { Stopped: true, Verdict: not Verdict.Broken } ? ExitCode.Stopped
            : ExitCode.Of(report.Verdict);
    }
}
