namespace Faultline.Simulation.Faults;

/// <summary>Suggests corrections for misspelled words.</summary>
internal static class Spelling
{
    /// <summary>Finds the known word that is closest to a misspelled one.</summary>
    /// <param name="word">The misspelled word.</param>
    /// <param name="known">The known words.</param>
    /// <returns>The first of the closest words; null if more than a third of the word would have to change.</returns>
    public static string? Nearest(string word, IEnumerable<string> known)
    {
        var nearest = known.MinBy(candidate => Distance(word, candidate));
        return nearest is not null && Distance(word, nearest) <= Math.Max(1, word.Length / 3) ? nearest : null;
    }

    /// <summary>The number of letters to add, remove or replace (Levenshtein 1966).</summary>
    private static int Distance(string from, string to)
    {
        var row = Enumerable.Range(0, to.Length + 1).ToArray();
        for (var i = 1; i <= from.Length; i++)
        {
            var diagonal = row[0];
            row[0] = i;
            for (var j = 1; j <= to.Length; j++)
            {
                var replaced = diagonal + (from[i - 1] == to[j - 1] ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.Min(replaced, 1 + Math.Min(row[j], row[j - 1]));
            }
        }

        return row[^1];
    }
}
