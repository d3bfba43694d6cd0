using System.Diagnostics;
using Faultline.Checking.Verdicts;
using Faultline.Exploring;
using Faultline.Simulation.Faults;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Proofs;

/// <summary>Explores every run of a small case of a system, and checks the system's guarantees in every state.</summary>
public static class Prover
{
    /// <summary>Explores a case.</summary>
    /// <param name="request">The case and its bounds.</param>
    /// <returns>The report.</returns>
    /// <exception cref="BadInputException">The case is not possible.</exception>
    public static ProofReport Prove(ProofRequest request)
    {
        ArgumentNullException.ThrowIfNull(request);
        var watch = Stopwatch.StartNew();
        var liars = LiarSides.Of(request.Liar, SetupOf(request, liar: null).Hosts);
        var report = Prove(request, liars[0], watch);
        foreach (var liar in liars.Skip(1))
        {
            if (report.Verdict != Verdict.Held) break;
            var before = report.Result;
            var rest = request with
            {
                States = request.States - before.States,
                Progress = more => request.Progress?.Invoke(before.States + more),
            };
            report = Prove(rest, liar, watch);
            report = report with { Request = request, Result = Sum(before, report.Result) };
        }

        return report;
    }

    /// <summary>Describes a case without its liar, to be walked as a <see cref="StateTree"/>.</summary>
    /// <param name="request">The case and its bounds.</param>
    /// <returns>The case with the guarantees that a single state shows for certain. A system's own checks may need a whole run.</returns>
    /// <exception cref="BadInputException">The case is not possible.</exception>
    public static SmallCase CaseOf(ProofRequest request)
    {
        ArgumentNullException.ThrowIfNull(request);
        var setup = SetupOf(request, liar: null);
        var guarantees = setup.Promises.Where(ExploredGuarantees.CanCheck).Where(static guarantee => guarantee is not CheckedPromise);
        return CaseOf(setup, request) with
        {
            Guarantees = [.. guarantees.Select(guarantee => ExploredGuarantees.Create(guarantee, setup, undecided: new HashSet<string>()))],
        };
    }

    /// <summary>The result of two cases together, the first of which has held.</summary>
    private static ExplorationResult Sum(ExplorationResult first, ExplorationResult last) => last with
    {
        States = first.States + last.States,
        Steps = first.Steps + last.Steps,
        Depth = Math.Max(first.Depth, last.Depth),
        Limits = first.Limits | last.Limits,
        Interchangeable = [],
        Unanswered = [.. first.Unanswered.Intersect(last.Unanswered)],
    };

    private static ProofReport Prove(ProofRequest request, Liar? liar, Stopwatch watch)
    {
        var setup = SetupOf(request, liar);
        Promise[] guarantees = [.. setup.Promises.Where(ExploredGuarantees.CanCheck)];
        while (true)
        {
            var report = Prove(request, setup, guarantees, watch);
            var wrong = report.IsRepeated
                ? null
                : guarantees.OfType<CheckedPromise>().FirstOrDefault(guarantee => guarantee.Name == report.Result.Violation?.Guarantee);
            if (wrong is null) return report;

            // The check of a system's own guarantee may need the end of a run, or events of all nodes in their order.
            guarantees = [.. guarantees.Except([wrong])];
        }
    }

    private static RunSetup SetupOf(ProofRequest request, Liar? liar)
    {
        request.Settings.RequireNodes();
        Fault[] faults = liar is var (node, towards)
            ? [new TwinsFault { Start = default, End = default, Forever = true, Nodes = [node], Towards = towards }]
            : [];
        return RunSetup.Create(WithOneKey(request.Settings) with { Faults = "none" }, new FaultPlan(faults));
    }

    private static ProofReport Prove(ProofRequest request, RunSetup setup, Promise[] guarantees, Stopwatch watch)
    {
        var undecided = new SortedSet<string>(StringComparer.Ordinal);
        Promise[] ofProgress = request.ChecksProgress ? [.. setup.Promises.Where(ExploredGuarantees.IsOfAnswers)] : [];
        var small = CaseOf(setup, request) with
        {
            Guarantees =
            [
                .. guarantees.Select(guarantee => ExploredGuarantees.Create(guarantee, setup, undecided)),
                .. ofProgress.Select(static guarantee => new ProgressGuarantee(guarantee.Name, guarantee.Bound)),
            ],
        };
        var result = Explore(setup, small, request);
        return new ProofReport
        {
            Request = request,
            Operations = small.Operations,
            Liar = small.Liar,
            Checked = [.. small.Guarantees.Select(static one => one.Name).Except(undecided), "invariants"],
            NotChecked = [.. setup.Promises.Except(guarantees).Except(ofProgress).Select(static guarantee => guarantee.Name), .. undecided],
            Result = result,
            Run = result.Violation is { } violation
                ? Runner.Run(ExploredRun.Create(setup, violation, result.IsTimed), new RunOptions { KeepFingerprints = true })
                : null,
            WallTime = watch.Elapsed,
        };
    }

    /// <summary>
    /// Lets all clients use the same key, unless the user has set the number of keys: few operations would not meet otherwise.
    /// </summary>
    private static RunSettings WithOneKey(RunSettings settings)
    {
        const string keys = "keys";
        if (settings.Options.ContainsKey(keys) || !SystemRegistry.Find(settings.System).Options.Any(static option => option.Name == keys))
            return settings;
        return settings.WithOption(keys, "1");
    }

    private static ExplorationResult Explore(RunSetup setup, SmallCase small, ProofRequest request)
    {
        try
        {
            return StateExplorer.Explore(small, request.Progress, request.Cancellation);
        }
        catch (NotSupportedException error)
        {
            throw new BadInputException($"{setup.System.Name} cannot be explored: {error.Message}", error);
        }
        catch (IOException error)
        {
            throw new BadInputException($"states cannot be written to {Path.GetTempPath()}; allow more memory: {error.Message}", error);
        }
    }

    private static AskedOperation[] OperationsOf(RunSetup setup, int count)
    {
        var workload = setup.System.CreateWorkload(setup.Cluster);
        var clients = setup.Cluster.Clients;
        Prng[] random = [.. clients.Select((_, client) => Prng.Stream(setup.Settings.Seed, "workload", client))];
        return
        [
            .. Enumerable.Range(0, count).Select(number => number % clients.Count).Select(client =>
                new AskedOperation(clients[client], setup.UserHosts[client], workload.NextOperation(client, random[client]))),
        ];
    }

    /// <summary>Lets each client of a key-value store read once, so that it has a session and knows the leader.</summary>
    private static AskedOperation[] FirstReads(RunSetup setup)
    {
        const string readShare = "read-share";
        if (!setup.System.Options.Any(static option => option.Name == readShare)) return [];
        var reading = RunSetup.Create(setup.Settings.WithOption(readShare, "100"), FaultPlan.Empty);
        return OperationsOf(reading, reading.Cluster.Clients.Count);
    }

    private static SmallCase CaseOf(RunSetup setup, ProofRequest request)
    {
        var (system, cluster) = (setup.System, setup.Cluster);
        return new SmallCase
        {
            Hosts = [.. setup.Hosts.Nodes, .. setup.Hosts.Clients],
            CreateNode = id => id.IsClient ? system.CreateClient(cluster, id)! : system.CreateNode(cluster, id),
            Format = id => system.Format(cluster, id),
            Operations = OperationsOf(setup, request.Operations),
            Calm = request.Calm,
            CalmOperations = request.Calm > TimeSpan.Zero ? FirstReads(setup) : [],
            Crashes = request.Crashes,
            Duplicates = request.Duplicates,
            Timers = request.Timers,
            Depth = request.Depth,
            States = request.States,
            Memory = request.Memory,
            Threads = request.Threads,
            Liar = setup.Plan.Faults is [TwinsFault twins] ? new Liar(twins.Nodes[0], twins.Towards) : null,
            HasInnerDelays = request.HasInnerDelays,
            Constants = [cluster, cluster.Nodes, cluster.Clients, cluster.Options],
        };
    }
}
