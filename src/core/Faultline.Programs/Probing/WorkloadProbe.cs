using Faultline.Programs.Calls;
using Faultline.Programs.Machines;
using Faultline.Programs.Supervision;

namespace Faultline.Programs.Probing;

/// <summary>Passes while each function that has worked for the clients that print operations still does.</summary>
/// <remarks>
/// Each attempt sends them <c>SIGWINCH</c>, which programs ignore by default. Faultline's own clients wait for it
/// before each round of operations, so that long waits cost little.
/// </remarks>
/// <param name="clients">The clients that print operations. More can follow.</param>
/// <param name="workload">Their operations.</param>
internal sealed class WorkloadProbe(List<Supervisor> clients, IWorkload workload)
    : Probe(clients[0], ProbeKind.Workload, "operations")
{
    /// <summary>The clients take turns within this time, so that each call has one cause.</summary>
    private const long Spread = Machine.Second * 2 / 5;

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);

    /// <summary>Clients that choose their own operations may try a function only now and then.</summary>
    private static readonly TimeSpan Memory = TimeSpan.FromSeconds(30);

    private TimeSpan _begun;

    /// <summary>Gets whether all of them have ended.</summary>
    public bool HaveEnded => clients.TrueForAll(static client => client.Exit is not null);

    protected override void Begin(TimeSpan now)
    {
        _begun = Host.Host.Machine.World.Now;
        foreach (var (place, client) in clients.Index())
        {
            client.Host.Machine.After(place * Spread / clients.Count, () =>
            {
                foreach (var process in client.Processes.ToList()) SignalCalls.Send(process, SIGWINCH);
            });
        }
    }

    protected override bool HasEnded(TimeSpan waited, out ProbeFailure? failure)
    {
        var hasResult = workload.HasResultSince(_begun);
        var words = hasResult
            ? workload.FailureSince(_begun - Memory)
            : $"get no response within {Duration.Format(Timeout)}";
        failure = words is null ? null : new(Symptom.Operation, words);
        return hasResult || waited >= Timeout;
    }
}
