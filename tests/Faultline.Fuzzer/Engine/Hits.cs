namespace Faultline.Fuzzer.Engine;

/// <summary>How often the code under test has taken each of its branches.</summary>
public static class Hits
{
    private static readonly int[] Counts = new int[1 << 15];

    /// <summary>Counts a branch. Threads may lose each other's counts, but never all of them.</summary>
    public static void Add(int branch) => Counts[branch]++;

    /// <summary>Moves the counts since the last call into a list.</summary>
    internal static void Take(List<(int Branch, int Count)> hits)
    {
        hits.Clear();
        for (var branch = 0; Counts.AsSpan(branch).IndexOfAnyExcept(0) is >= 0 and var skipped; branch++)
        {
            branch += skipped;
            hits.Add((branch, Counts[branch]));
            Counts[branch] = 0;
        }
    }
}
