using System.Globalization;
using Faultline.Model.Operations;

namespace Faultline.Systems.KeyValue;

/// <summary>The operations on a key-value store: reads, and writes with unique values.</summary>
/// <remarks>
/// Of the writes 60% are put, 30% cas from the value that the client saw last, and 10% delete; keys are equally likely.
/// </remarks>
/// <param name="clients">The number of clients.</param>
/// <param name="keys">The number of keys.</param>
/// <param name="readShare">The percentage of reads.</param>
public sealed class KvWorkload(int clients, int keys, int readShare = 50) : Workload
{
    /// <summary>The option that only stores for large values have.</summary>
    internal const string ValueSizeName = "value-size";

    /// <summary>The options of the workload, for all stores.</summary>
    public static IReadOnlyList<SystemOption> Options { get; } =
    [
        new("keys", "32", "number of keys") { Variations = ["1", "2", "8"] },
        new("read-share", "50", "percentage of reads") { Variations = ["20", "80"] },
        new(ValueSizeName, "0", "minimum length of written values in characters, up to 100000"),
    ];

    private readonly string[] _keys =
        [.. Enumerable.Range(1, keys).Select(static key => "k" + key.ToString(CultureInfo.InvariantCulture))];

    private readonly Dictionary<string, string?>[] _seen =
        [.. Enumerable.Range(0, clients).Select(static _ => new Dictionary<string, string?>())];

    private readonly long[] _values = new long[clients];

    /// <summary>Whether there are compare and sets among the writes; a put takes their place otherwise. Default: true.</summary>
    public bool Compares { get; init; } = true;

    /// <summary>The minimum length of written values in characters. Default: 0.</summary>
    public int ValueSize { get; init; }

    /// <inheritdoc cref="From(Cluster)"/>
    [Obsolete("Use From.")]
    public static KvWorkload Of(Cluster cluster) => From(cluster);

    /// <summary>The workload that a run's options ask for.</summary>
    /// <param name="cluster">The run's nodes, clients and options.</param>
    /// <returns>A new workload at its start.</returns>
    /// <exception cref="ArgumentException">An option is out of its range; the message is for the user.</exception>
    public static KvWorkload From(Cluster cluster) => From(cluster, compares: true);

    /// <summary>The workload that a run's options ask for, with or without <see cref="Compares"/>.</summary>
    internal static KvWorkload From(Cluster cluster, bool compares)
    {
        var (keys, readShare) = Read(cluster);
        var size = cluster.Options.Values.ContainsKey(ValueSizeName) ? cluster.Options.Number(ValueSizeName, 0, 100_000) : 0;
        return new KvWorkload(cluster.Clients.Count, keys, readShare) { Compares = compares, ValueSize = size };
    }

    /// <summary>The values of <see cref="Options"/>.</summary>
    internal static (int Keys, int ReadShare) Read(Cluster cluster) =>
        (cluster.Options.Number("keys", 1, 1_000_000), cluster.Options.Number("read-share", 0, 100));

    public override Operation NextOperation(int client, Prng random)
    {
        var key = random.Pick(_keys);
        var draw = random.Below(100) - readShare;
        if (draw < 0) return new KvGet(key);
        return (10 * draw / (100 - readShare)) switch
        {
            < 6 => new KvPut(key, NewValue(client)),
            < 9 when Compares => new KvCas(key, _seen[client].GetValueOrDefault(key), NewValue(client)),
            < 9 => new KvPut(key, NewValue(client)),
            _ => new KvDelete(key),
        };
    }

    public override void Completed(int client, Operation operation, OperationResult result) =>
        Remember(_seen[client], operation, (KvResult)result);

    /// <summary>Notes the value that a client has seen or written, which its next comparison expects.</summary>
    internal static void Remember(Dictionary<string, string?> seen, Operation operation, KvResult result)
    {
        switch (operation)
        {
            case KvGet get:
                seen[get.Key] = result.Value;
                break;
            case KvPut put:
                seen[put.Key] = put.Value;
                break;
            case KvCas cas when result.Applied:
                seen[cas.Key] = cas.Value;
                break;
            case KvDelete delete:
                seen[delete.Key] = null;
                break;
        }
    }

    private string NewValue(int client) =>
        string.Create(CultureInfo.InvariantCulture, $"{client + 1}.{++_values[client]}").PadRight(ValueSize, '.');
}
