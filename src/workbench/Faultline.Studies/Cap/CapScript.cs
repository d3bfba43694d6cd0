using System.Globalization;
using Faultline.Model.Operations;
using Faultline.Simulation.Clients;

namespace Faultline.Workbench.Cap;

/// <summary>The workload, which is the same for every system: all operations are fixed in advance.</summary>
/// <remarks>
/// Every write of a key follows a read of it by the same user, so values conflict only if users could not see each other's writes. Half of
/// the keys are written until the partition heals and only read after that, which shows when all replicas agree. The others are written all
/// the time.
/// </remarks>
internal static class CapScript
{
    private const int Keys = 16;

    /// <summary>The prefix of keys that are not written after the partition.</summary>
    private const char Resting = 'r';

    public static bool IsResting(string key) => key[0] == Resting;

    public static WorkloadScript Create(CapRequest request)
    {
        var operations = new List<ScriptedOperation>();

        // Every second user who reads also writes.
        var pause = 3 * TimeSpan.TicksPerSecond * request.Clients / (2 * request.Rate);
        for (var client = 0; client < request.Clients; client++)
        {
            var random = Prng.Stream(request.Seed, "cap", client);
            var number = 0;
            for (var at = CapRequest.First.Ticks + random.Below(pause) + 1; at < request.End.Ticks; at += 1 + random.Below(2 * pause))
            {
                var time = new TimeSpan(at);
                var key = string.Create(CultureInfo.InvariantCulture, $"{(random.Below(2) == 0 ? Resting : 'k')}{1 + random.Below(Keys)}");
                var isWrite = random.Below(2) == 0 && (time < request.Healed || !IsResting(key));
                Add(new KvGet(key));
                if (isWrite) Add(new KvPut(key, string.Create(CultureInfo.InvariantCulture, $"{client + 1}.{++number}")));

                void Add(Operation operation) => operations.Add(
                    new ScriptedOperation { Time = time, Client = NodeId.Client(client + 1), Operation = operation });
            }
        }

        return new WorkloadScript([.. operations.OrderBy(static operation => operation.Time)]);
    }
}
