using System.CommandLine;
using Faultline.App.Screens;
using Faultline.Workbench;
using Faultline.Workbench.Bundles;
using Faultline.Workbench.Confirming;
using Faultline.Workbench.Files;
using Faultline.Workbench.Runs;
using Faultline.Workbench.Scenarios;

namespace Faultline.App.Commands;

/// <summary><c>faultline confirm</c>: tries a run of Linux programs on the real kernel.</summary>
internal static class ConfirmCommand
{
    public const string Help = "Reproduce a failure of Linux programs on the real kernel.";

    /// <summary>The folder for the logs of a try, inside that of the run.</summary>
    private const string LogFolder = "real-kernel";

    public static Command Create()
    {
        var path = RunFileArgument.Create(
            "The run.json of a run, its directory, a bundle, or a scenario file (*.yaml)");
        var tries = CommandOption.Create<int?>(
            "--tries", "N", "Number of tries (default: until it is seen, at most 3 or one for each state of a disk)");
        var set = new Option<string[]>("--set")
        {
            Description = "Give the tries another value of an option, such as program=/opt/fixed/etcd",
            HelpName = "NAME=VALUE",
            DefaultValueFactory = static _ => [],
        };
        var folder = CommandOption.Create<string?>(
            "--out", "DIR", "Directory for the result (default: that of the run, or faultline-out/NAME-confirm)");
        var json = JsonOutput.Option();
        var command = new Command("confirm", Help) { path, tries, set, folder, json };
        var bundle = new BundleOptions(command);
        command.SetAction(async (parsed, cancellation) =>
        {
            var changed = new Dictionary<string, string>();
            foreach (var (name, value) in parsed.GetValue(set)!.Select(OptionValues.Setting))
                changed[name] = name == "program" ? OptionValues.Program(value) : value;
            if (parsed.GetValue(tries) is { } count) OptionValues.Number(count, 1, ConfirmOptions.MaxTries, "--tries");
            if (parsed.GetValue(folder) is { } named && string.IsNullOrWhiteSpace(named))
                throw new BadInputException("--out is empty: give the directory to write to");
            var options = new ConfirmOptions { Tries = parsed.GetValue(tries), Changed = changed };
            var file = parsed.GetValue(path)!;
            using var opened = Scenario.IsFile(file) ? null : bundle.Open(parsed, file);
            return await ConfirmAsync(
                file, opened, options, parsed.GetValue(folder), parsed.GetValue(json), cancellation)
                .ConfigureAwait(false);
        });
        return command;
    }

    private static async Task<int> ConfirmAsync(
        string path, OpenedRun? opened, ConfirmOptions options, string? named, bool json,
        CancellationToken cancellation)
    {
        var setup = opened?.Setup ?? SetupOf(Scenario.Read(path));
        (CompletedRun Run, bool IsSeen)? shown = null;
        var (confirmer, result) = ProgressLine.During(line =>
        {
            var one = new Confirmer(setup, options with
            {
                Runs = new RunOptions { Progress = line.Show, Cancellation = cancellation, KeepFingerprints = true },
                Tried = (real, run) =>
                {
                    if (run is not null && shown?.IsSeen != true) shown = (run, real.Outcome == TryOutcome.Seen);
                },
            });
            if (opened is { File.Result.Verdict: "broken" } && one.Symptom is null)
                throw new BadInputException($"{path} no longer fails in the simulator: see `faultline replay {path}`");
            return (one, one.Run());
        });

        // The result belongs beside its run, unless that has another execution now, or the tries had other options.
        var isOwn = named is null && opened?.Path == path && options.Changed.Count == 0
            && opened.File.Result.TraceHash == result.TraceHash;
        var name = Path.GetFileNameWithoutExtension(opened is null ? path : setup.System.Name);
        var folder = isOwn
            ? new RunFolder(Path.GetDirectoryName(path) is [_, ..] own ? own : ".")
            : ResultFolder.Of(named, $"{name}-confirm");
        var logs = new RunFolder(Path.Combine(folder.Path, LogFolder));
        try
        {
            opened?.HandDown(folder);
            folder.WriteText(Confirmation.FileName, output => output.Write(result.ToJson() + "\n"));
            if (shown is var (run, _)) logs.WriteLogs(run);
            var simulated = options.Changed.Count == 0 ? result.AddTo(confirmer.Simulated) : confirmer.Simulated;
            if (isOwn) await RunFiles.WriteReportAsync(simulated, folder, cancellation).ConfigureAwait(false);
            else await RunFiles.WriteWithoutCauseAsync(simulated, folder).ConfigureAwait(false);
        }
        finally
        {
            // The result is shown even if the disk is full.
            if (json) Terminal.Data(result.ToJson());
            else ConfirmScreen.Show(result, folder.Path, shown is null ? null : logs.Path);
        }

        return result.Seen > 0 ? ExitCode.Broken : ExitCode.Undecided;
    }

    private static RunSetup SetupOf(Scenario scenario) => RunSetup.Create(scenario.Settings, scenario.Plan);
}
