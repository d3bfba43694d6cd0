using Faultline.Checking.Graphs;
using Faultline.Model.Operations;

namespace Faultline.Checking.Transactions.Versions;

/// <summary>The versions that committed transactions left and whose order the reads do not show, with their readers.</summary>
/// <remarks>These are all versions of registers, and the ends of lists: the appends that nobody read.</remarks>
internal sealed class RegisterVersions
{
    private readonly List<Version[]> _keys = [];

    /// <param name="table">The transactions.</param>
    /// <param name="steps">The steps of each key.</param>
    /// <param name="withLists">
    /// Whether to include the ends of lists. The order of unread appends does not matter to serializability.
    /// </param>
    public RegisterVersions(TransactionTable table, Groups steps, bool withLists)
    {
        for (var key = 0; key < table.Keys.Count; key++)
        {
            var isList = table.KindOfKey[key] == StepKind.Append;
            if (isList && !withLists) continue;
            var versions = Of(table, key, steps.Of(key), isList);
            if (versions.Length < (isList ? 3 : 2)) continue;
            _keys.Add(versions);
            Pairs += (long)(versions.Length - 1) * (versions.Length - 2) / 2;
        }
    }

    /// <summary>For each key that was written: the initial version, followed by the others. A list begins with its longest read.</summary>
    public IReadOnlyList<Version[]> Keys => _keys;

    /// <summary>The total number of pairs of writes to the same register.</summary>
    public long Pairs { get; }

    private static Version[] Of(TransactionTable table, int key, ReadOnlySpan<int> steps, bool isList)
    {
        var versions = new OrderedDictionary<int, Version> { [-1] = new Version(key, -1, [], []) };
        var length = 0;
        foreach (var step in steps)
        {
            if (table.KindOf[step] == StepKind.Read) continue;
            var writer = table.TransactionOf[step];
            if (isList && table.Version[step] != TransactionTable.Unplaced) length = Math.Max(length, table.Version[step] + 1);
            else if (table.Committed[writer]) versions.TryAdd(writer, new Version(key, writer, [], []));
        }

        foreach (var step in steps)
        {
            var (reader, found) = (table.TransactionOf[step], table.Version[step]);
            if (table.KindOf[step] != StepKind.Read || !table.Committed[reader] || found == TransactionTable.Unknown) continue;
            if (isList && found != length) continue;
            var writer = isList || found == TransactionTable.Initial ? -1 : table.TransactionOf[found];
            if (writer == reader || !versions.TryGetValue(writer, out var version)) continue;

            // The steps of a transaction are consecutive.
            var readers = versions.ContainsKey(reader) ? version.Updaters : version.Readers;
            if (readers.Count == 0 || readers[^1] != reader) readers.Add(reader);
        }

        return [.. versions.Values];
    }

    /// <summary>The version that a transaction left in a register.</summary>
    /// <param name="Key">The register.</param>
    /// <param name="Writer">The transaction; -1 for the initial version.</param>
    /// <param name="Readers">The transactions that read it but did not write the register.</param>
    /// <param name="Updaters">The transactions that read it and also wrote the register.</param>
    internal readonly record struct Version(int Key, int Writer, List<int> Readers, List<int> Updaters);
}
