using Faultline.Simulation.Faults;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Cap;

/// <summary>Sends systems through the same partition with the same users.</summary>
public static class CapComparison
{
    /// <summary>Runs all systems, each in a simulation.</summary>
    /// <param name="request">The systems and the partition to measure.</param>
    /// <param name="progress">Is told which system runs, and how many of how many are done; null for nobody.</param>
    /// <param name="cancellation">Cancels it with an <see cref="OperationCanceledException"/>.</param>
    /// <returns>The results. The same request always gives the same.</returns>
    /// <exception cref="BadInputException">The request is invalid.</exception>
    public static CapReport Run(CapRequest request, Action<string, int, int>? progress = null, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(request);
        request.Validate();
        var script = CapScript.Create(request);
        (SystemVariant Subject, RunSetup Setup)[] runs =
            [.. request.Subjects.Select(subject => (subject, SetupOf(request, subject, script)))];
        var systems = Threads.Select(
            runs, Environment.ProcessorCount, run => Measure(request, run.Subject, run.Setup, cancellation),
            (run, done, total) => progress?.Invoke(run.Subject.ToString(), done, total));
        var fault = runs[0].Setup.Plan.Faults[0];
        return new CapReport(request, systems, new FaultReport(fault.Kind, fault.Start, fault.End, fault.Where, "", 1));
    }

    private static RunSetup SetupOf(CapRequest request, SystemVariant subject, Simulation.Clients.WorkloadScript script)
    {
        var settings = RunSetup.WithFixedMembers(RunSetup.DefaultsOf(subject.System) with
        {
            Seed = request.Seed,
            Nodes = request.Nodes,
            Clients = request.Clients,
            Rate = request.Rate,
            Duration = request.End,
            Faults = "none",
            Options = subject.Options,
        });
        settings.RequireNodes();
        var cluster = Cluster.Create(request.Nodes, request.Clients, new SystemOptions([]));
        var minority = (request.Nodes - 1) / 2;
        var partition = new PartitionFault
        {
            Start = CapRequest.Cut,
            End = request.Healed,
            Side = [.. cluster.Nodes.Take(minority), .. cluster.Clients.Where((_, client) => CapRequest.IsInMinority(client))],
            Other = [.. cluster.Nodes.Skip(minority), .. cluster.Clients.Where((_, client) => !CapRequest.IsInMinority(client))],
        };
        try
        {
            // Without the partition first: it has clients on each side.
            var setup = RunSetup.Create(settings);
            return SystemRegistry.IsStore(setup.System) && setup.Hosts.Clients.Count > 0
                ? RunSetup.Create(settings, new FaultPlan([partition]), script)
                : throw new BadInputException(
                    $"{subject.System} is not a key-value store with clients of its own: use systems such as kv-paxos");
        }
        catch (BadInputException error) when (!error.Message.Contains(subject.System, StringComparison.Ordinal))
        {
            throw new BadInputException($"{subject}: {error.Message}", error);
        }
    }

    private static CapSystem Measure(CapRequest request, SystemVariant subject, RunSetup setup, CancellationToken cancellation)
    {
        var found = CapMeter.Measure(request, Runner.Serve(setup, cancellation).History);
        string[] guarantees = [.. setup.Promises.Select(static guarantee => guarantee.Name)];
        var readsFindWrites = guarantees.Contains(Promise.Linearizable.Name) || guarantees.Contains(Promise.ReadYourWrites.Name);
        return new CapSystem(
            subject, found.Before, found.Majority, found.Minority, found.After, found.LostWrites, found.ConflictingKeys, found.Converged,
            CapChoice.Create(found, readsFindWrites))
        { Seconds = found.Seconds };
    }
}
