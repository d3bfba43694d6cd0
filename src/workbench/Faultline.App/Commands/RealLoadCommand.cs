using System.CommandLine;
using System.Security.Cryptography;
using Faultline.App.Screens;
using Faultline.Measurement.Objectives;
using Faultline.Model.Operations;
using Faultline.Service;
using Faultline.Systems.KeyValue;
using Faultline.Workbench;
using Faultline.Workbench.Clusters;
using Faultline.Workbench.Files;
using Faultline.Workbench.Objectives;
using Faultline.Workbench.RealLoads;

namespace Faultline.App.Commands;

/// <summary><c>faultline cluster load</c>: the load of a real cluster.</summary>
internal static class RealLoadCommand
{
    private const string Help = """
        Generate load on a running cluster, record the history, and report latency from each operation's intended start.

        Example:
          faultline cluster load --rate 5000 --clients 64 --for 30s --mix get=50,put=50
        """;

    private const string HistoryName = "history.jsonl";
    private const int MaxCleaners = 64;

    public static Command Create()
    {
        var arguments = new RealLoadArguments();
        var command = new Command("load", Help);
        foreach (var option in arguments.All) command.Add(option);
        command.SetAction((parsed, cancellation) => RunAsync(arguments.Read(parsed), cancellation));
        return command;
    }

    private static async Task<int> RunAsync(RealLoadSettings settings, CancellationToken cancellation)
    {
        var file = RealClients.ReadFile(settings.Data);
        var hasKeys = RealClients.Serves(file.System);
        if (!hasKeys && settings.OfKeys is { } option)
            throw new BadInputException($"{option} has no meaning here: {file.System.Name} serves no keys and values");
        if (hasKeys) MustBePossible(file, settings);
        await using var metrics = settings.Metrics is { } address
            ? await ClientMetricsHost.StartAsync(address, cancellation).ConfigureAwait(false)
            : null;
        var clients = RealClients.Open(file, settings.Clients);
        RealLoadReport report;
        await using (clients.ConfigureAwait(false))
        {
            using var line = new ProgressLine();
            var request = new RealLoadRequest
            {
                Rate = settings.Rate,
                Duration = settings.Duration,
                Seed = settings.Seed,
                Progress = (ended, time) => line.ShowStage(FormattableString.Invariant(
                    $"{time.TotalSeconds:N0} of {settings.Duration.TotalSeconds:N0} s, {ended:N0} operations")),
            };
            Workload workload = hasKeys
                ? new KvMix(settings.Clients, Prefix(), settings.Keys, settings.ValueBytes, settings.Mix)
                : file.System.CreateWorkload(Cluster.Create(file.Nodes.Count, settings.Clients, file.Options));
            report = await RealLoad.RunAsync(clients, workload, request, cancellation).ConfigureAwait(false);
        }

        if (hasKeys && !settings.KeepsKeys) await RemoveKeysAsync(settings, report.History).ConfigureAwait(false);
        var folder = ResultFolder.Of(settings.Out, "load");
        var history = folder.WriteText(HistoryName, output => HistoryJson.Write(report.History, output));
        var summary = RealLoadSummary.Create(report, settings.Rate, settings.Clients, history);
        var objectives = ObjectiveMeter.Measure(settings.Objectives.Objectives, report.History, report.Duration);
        if (settings.Json)
        {
            JsonOutput.Write(summary with { Objectives = objectives.Count > 0 ? ObjectiveSummary.From(objectives) : null });
        }
        else
        {
            RealLoadScreen.Show(summary);
            if (objectives.Count > 0) ObjectiveScreen.Show(objectives);
        }

        var code = report.Answered().Count > 0 ? ExitCode.Held : ExitCode.Undecided;
        return settings.RequiresSlo ? ExitCode.With(code, ObjectiveVerdict.Combine(objectives)) : code;
    }

    /// <summary>Rejects a load of which the clients would refuse a part: it would look like a failing cluster.</summary>
    private static void MustBePossible(ClusterFile file, RealLoadSettings settings)
    {
        const string Key = "0123abcd-k10000000";
        var mix = settings.Mix;
        (int Share, string Name, Func<string, KvOperation> Create)[] parts =
        [
            (mix.Get, "get", static _ => new KvGet(Key)), (mix.Put, "put", static value => new KvPut(Key, value)),
            (mix.Cas, "cas", static value => new KvCas(Key, value, value)), (mix.Delete, "delete", static _ => new KvDelete(Key)),
        ];
        foreach (var (_, name, create) in parts.Where(static part => part.Share > 0))
        {
            if (RealClients.ObjectionTo(file, create(new string('x', settings.ValueBytes))) is not { } objection) continue;
            var isTooLong = RealClients.ObjectionTo(file, create("")) is null;
            var input = isTooLong ? $"--value cannot be {settings.ValueBytes}" : $"--mix cannot have {name}";
            throw new BadInputException($"{input}: {objection.Replace("refused: ", "", StringComparison.Ordinal)}");
        }
    }

    /// <summary>Removes the load's keys, with clients of their own: some of the load's may still wait for an answer.</summary>
    private static async Task RemoveKeysAsync(RealLoadSettings settings, History history)
    {
        await using var clients = RealClients.Open(settings.Data, Math.Min(settings.Clients, MaxCleaners));
        using var line = new ProgressLine();
        line.ShowStage("removing the keys of the load");
        if (await LoadedKeys.RemoveAsync(clients, history).ConfigureAwait(false) is > 0 and var left)
            Words.Note($"{left} keys of the load are still there: the cluster did not remove them in time");
    }

    /// <summary>The prefix of a load's keys, which no other load has, so that each history can be checked by itself.</summary>
    private static string Prefix() => Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(4)) + "-k";
}
