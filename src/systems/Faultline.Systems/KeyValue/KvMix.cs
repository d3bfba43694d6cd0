using System.Globalization;
using Faultline.Model.Operations;

namespace Faultline.Systems.KeyValue;

/// <summary>Operations on a key-value store in shares that the user chooses, with values of a size, all of them different.</summary>
/// <param name="clients">The number of clients.</param>
/// <param name="prefix">The prefix of all keys. A history is checked from an empty store, so each has keys of its own.</param>
/// <param name="keys">The number of keys, each equally likely.</param>
/// <param name="valueBytes">The minimum length of values in bytes. Values are longer if that is needed to make them different.</param>
/// <param name="shares">The relative frequency of each operation.</param>
public sealed class KvMix(int clients, string prefix, int keys, int valueBytes, KvShares shares) : Workload
{
    private readonly string[] _keys =
        [.. Enumerable.Range(1, keys).Select(key => prefix + key.ToString(CultureInfo.InvariantCulture))];

    private readonly Dictionary<string, string?>[] _seen =
        [.. Enumerable.Range(0, clients).Select(static _ => new Dictionary<string, string?>())];

    private readonly long[] _values = new long[clients];

    public override Operation NextOperation(int client, Prng random)
    {
        var key = random.Pick(_keys);
        var draw = random.Below(shares.Sum);
        if ((draw -= shares.Get) < 0) return new KvGet(key);
        if ((draw -= shares.Put) < 0) return new KvPut(key, NewValue(client));
        return draw < shares.Cas
            ? new KvCas(key, _seen[client].GetValueOrDefault(key), NewValue(client))
            : new KvDelete(key);
    }

    public override void Completed(int client, Operation operation, OperationResult result)
    {
        // Only a comparison needs the previous value.
        if (shares.Cas != 0) KvWorkload.Remember(_seen[client], operation, (KvResult)result);
    }

    private string NewValue(int client) =>
        string.Create(CultureInfo.InvariantCulture, $"{client + 1}.{++_values[client]}.").PadRight(valueBytes, 'x');
}

/// <summary>The relative frequency of each operation.</summary>
/// <param name="Get">Reads.</param>
/// <param name="Put">Writes.</param>
/// <param name="Cas">Writes where the value is the one that was seen last.</param>
/// <param name="Delete">Removals.</param>
public sealed record KvShares(int Get, int Put, int Cas, int Delete)
{
    /// <summary>All together; 1 or more.</summary>
    public int Sum => Get + Put + Cas + Delete;
}
