using System.Collections.Concurrent;
using Faultline.Model.Operations;
using Faultline.Runtime.Clients;

namespace Faultline.Workbench.RealLoads;

/// <summary>Removes the keys that a load test has written.</summary>
public static class LoadedKeys
{
    /// <summary>Deletes the keys.</summary>
    /// <param name="clients">Idle clients.</param>
    /// <param name="history">The history of the load test.</param>
    /// <returns>The number of remaining keys. Each client gives up at its first failure.</returns>
    public static async Task<int> RemoveAsync(ClientPool clients, History history)
    {
        ArgumentNullException.ThrowIfNull(clients);
        ArgumentNullException.ThrowIfNull(history);
        var keys = new ConcurrentQueue<string>(
            history.Entries.Select(static entry => (entry.Operation as KvOperation)!).Where(static operation => operation is KvPut or KvCas)
                .Select(static operation => operation.Key).Distinct(StringComparer.Ordinal));
        await Task.WhenAll(Enumerable.Range(0, clients.Count).Select(async client =>
        {
            while (keys.TryDequeue(out var key))
            {
                if ((await clients.AskAsync(client, new KvDelete(key)).ConfigureAwait(false)).Outcome == OperationOutcome.Ok) continue;
                keys.Enqueue(key);
                return;
            }
        })).ConfigureAwait(false);
        return keys.Count;
    }
}
