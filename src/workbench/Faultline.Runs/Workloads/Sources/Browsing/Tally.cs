namespace Faultline.Workbench.Workloads.Sources.Browsing;

/// <summary>Counts by name.</summary>
internal sealed class Tally
{
    private readonly Dictionary<string, int> _counts = [];

    public int this[string name] => _counts.GetValueOrDefault(name);

    /// <returns>The new count.</returns>
    public int Add(string name, int count = 1) => _counts[name] = this[name] + count;

    public void Remove(string name) => _counts.Remove(name);

    public void RemoveBeginning(string start)
    {
        foreach (var name in _counts.Keys.Where(name => name.StartsWith(start, StringComparison.Ordinal)).ToList())
            _counts.Remove(name);
    }

    public void Clear() => _counts.Clear();
}
