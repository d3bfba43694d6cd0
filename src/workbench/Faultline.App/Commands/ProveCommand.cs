using System.CommandLine;
using Faultline.App.Screens;
using Faultline.Workbench;
using Faultline.Workbench.Files;
using Faultline.Workbench.Proofs;
using Faultline.Workbench.Runs;

namespace Faultline.App.Commands;

/// <summary><c>faultline prove</c>: explores every run of a small case.</summary>
internal static class ProveCommand
{
    public const string Help = "Model-check a small case: every order of messages and crashes.";

    private const int MaxCount = 1_000;

    public static Command Create()
    {
        var names = string.Join(", ", SystemRegistry.All.Select(static system => system.Name));
        var system = new Argument<string>("system") { Description = $"A system ({names})" };
        var nodes = CommandOption.Create<int?>(
            "--nodes", "N", "Number of nodes (default: 3; 4 with a liar; or the fewest that the system runs with)");
        var operations = CommandOption.Create("--operations", "N", "Number of operations of all clients together", 2);
        var clients = CommandOption.Create<int?>("--clients", "N", "Number of clients (default: one for each operation)");
        var calm = CommandOption.Create<string?>(
            "--calm", "TIME", "Time without faults before runs are explored, in which the system can elect a leader (default: 1s)");
        var crashes = CommandOption.Create("--crashes", "N", "Maximum number of crashes in a run, of any node at any time", 0);
        var timers = CommandOption.Create("--timers", "N", "Maximum number of timers that fire in a run", 0);
        var duplicates = CommandOption.Create("--duplicates", "N", "Maximum number of messages that arrive twice in a run", 0);
        var depth = CommandOption.Create<int?>("--depth", "N", "Maximum number of steps in a run (default: unlimited)");
        var liar = CommandOption.Create<string?>(
            "--liar", "NODE", "Node that lies: it runs as two copies, and each other host talks to one of them (default: none)");
        var states = CommandOption.Create("--states", "N", "Maximum number of states", 20_000_000);
        var memory = CommandOption.Create("--memory", "MB", "Memory for states in MB; further ones go to temporary files", 1_024);
        var threads = CommandOption.Create(
            "--threads", "N", "Number of threads; the result does not depend on it (default: one per core)", Environment.ProcessorCount);
        var delays = CommandOption.Switch(
            "--inner-delays", "Let disks, and messages of a node to itself, take time too, which gives far more states");
        var progress = CommandOption.Switch(
            "--progress", "Also run on from each state without faults: all requests must be answered correctly (takes far more states)");
        var seed = CommandOption.Create("--seed", "N", "Random seed of the clients' requests", 1ul);
        var set = CommandOption.Create<string[]>("--set", "NAME=VALUE", "Option of the system; may be repeated", []);
        var folder = CommandOption.Create<string?>(
            "--out", "DIR", "Directory for the run that breaks a guarantee (default: faultline-out/SYSTEM-proof)");
        var json = JsonOutput.Option();
        var command = new Command("prove", Help)
        {
            system, nodes, operations, clients, calm, crashes, timers, duplicates, liar, depth, states, memory, threads, delays, progress,
            seed, set, folder, json,
        };
        command.SetAction((parsed, cancellation) =>
        {
            int Count(Option<int> option, int least = 0, int most = MaxCount) =>
                OptionValues.InRange(parsed.GetValue(option), least, most, option.Name);

            var found = SystemRegistry.Find(parsed.GetValue(system)!);
            var options = new SortedDictionary<string, string>(StringComparer.Ordinal);
            foreach (var (name, value) in parsed.GetValue(set)!.Select(OptionValues.Setting)) options[name] = value;
            var asked = Count(operations, least: 1);
            var request = new ProofRequest
            {
                Settings = RunSetup.DefaultsOf(found) with
                {
                    Nodes = parsed.GetValue(nodes) ?? Math.Clamp(parsed.GetValue(liar) is null ? 3 : 4, found.LeastNodes, found.MostNodes),
                    Clients = parsed.GetValue(clients) ?? asked,
                    Seed = parsed.GetValue(seed),
                    Options = options,
                },
                Operations = asked,
                Crashes = Count(crashes),
                Timers = Count(timers),
                Duplicates = Count(duplicates),
                Depth = parsed.GetValue(depth) is { } most ? OptionValues.InRange(most, 1, int.MaxValue, depth.Name) : int.MaxValue,
                States = Count(states, least: 1, most: 1_000_000_000),
                Memory = (long)Count(memory, least: 1, most: 1_000_000) << 20,
                Threads = Count(threads, least: 1),
                Liar = parsed.GetValue(liar) is { } lying ? NodeOf(lying, liar.Name) : null,
                HasInnerDelays = parsed.GetValue(delays),
                ChecksProgress = parsed.GetValue(progress),
                Cancellation = cancellation,
            };
            if (OptionValues.Time(parsed, calm) is { } time) request = request with { Calm = time };
            return ProveAsync(request, parsed.GetValue(folder), parsed.GetValue(json));
        });
        return command;
    }

    private static NodeId NodeOf(string text, string name) =>
        NodeId.TryParse(text, out var node) ? node : throw new BadInputException($"{name} cannot be \"{text}\": name a node, such as n1");

    private static async Task<int> ProveAsync(ProofRequest request, string? named, bool json)
    {
        var report = ProgressLine.During(line => Prover.Prove(request with { Progress = line.ShowStates }));
        RunFolder? folder = null;
        if (report.Run is { } run)
        {
            folder = ResultFolder.Of(named, request.Settings.System + "-proof", run.Report.TraceHash);
            await RunFiles.WriteAsync(run, folder, CancellationToken.None).ConfigureAwait(false);
        }

        var file = folder is null ? null : Path.Combine(folder.Path, RunFolder.RunName);
        if (json) JsonOutput.Write(ProofSummary.Create(report, file));
        else ProofScreen.Show(report, folder);
        return request.Cancellation.IsCancellationRequested ? ExitCode.Stopped : ExitCode.Of(report.Verdict);
    }
}
