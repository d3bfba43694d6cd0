namespace Faultline.Maelstrom.Labs.Searching;

/// <summary>Lists the duels that a solution's waves and steps allow.</summary>
internal static class Duels
{
    /// <summary>The first wave of the second round trip.</summary>
    private const int SecondRound = 3;

    private static readonly bool[] Either = [false, true];

    /// <summary>Each wave of the first change against each wave of the second.</summary>
    public static IEnumerable<Duel> Plain(Conduct conduct) =>
        from first in FirstTurns(conduct)
        from second in SecondTurns(conduct)
        select Create(first, second);

    /// <summary>The shared node loses power right after each kind of message that it sends.</summary>
    public static IEnumerable<Duel> AtSends(Conduct conduct) => At(conduct.Points.OfType<SendPoint>(), conduct);

    /// <summary>The shared node loses power at each of its disk steps.</summary>
    public static IEnumerable<Duel> AtDiskSteps(Conduct conduct) => At(conduct.Points.OfType<DiskPoint>(), conduct);

    /// <summary>Messages arrive twice, the shared node misses the first round trip, or nothing resumes.</summary>
    public static IEnumerable<Duel> Twisted(Conduct conduct)
    {
        foreach (var duel in Plain(conduct))
        {
            var (first, second) = duel;
            yield return new Duel(first with { Duplicates = true }, second with { Duplicates = true });
            yield return new Duel(first with { Resumes = false }, second with { Resumes = false });
            if (first.LastWave > SecondRound) yield return duel with { First = JoinedLate(first) };
            if (second.LastWave > SecondRound) yield return duel with { Second = JoinedLate(second) };
        }
    }

    /// <summary>Its side is one node short of a majority, so only duplicates could let it go on.</summary>
    private static Turn JoinedLate(Turn turn) => turn with { FirstWave = SecondRound, Duplicates = true };

    private static IEnumerable<Duel> At(IEnumerable<Point> points, Conduct conduct)
    {
        foreach (var point in points)
        {
            var stopped = new Turn(point.IsOfAsked, Math.Min(point.Wave + 1, conduct.Waves)) { PowerLoss = point };
            foreach (var second in SecondTurns(conduct)) yield return Create(stopped, second);
            foreach (var first in FirstTurns(conduct)) yield return Create(first, stopped);
        }
    }

    /// <summary>A node that gets both changes hears the late responses to the first in place of the second's.</summary>
    private static Duel Create(Turn first, Turn second) =>
        new(first, second with { Resumes = !(first.IsAtShared && second.IsAtShared) });

    /// <summary>In the longest, the shared node hears of the result.</summary>
    private static IEnumerable<Turn> FirstTurns(Conduct conduct) => Turns(Enumerable.Range(1, conduct.Waves + 1));

    /// <summary>The longest has the time to finish the first change before its own.</summary>
    private static IEnumerable<Turn> SecondTurns(Conduct conduct) =>
        Turns(Enumerable.Range(2, conduct.Waves - 1).Append(2 * conduct.Waves));

    private static IEnumerable<Turn> Turns(IEnumerable<int> lastWaves) =>
        from lastWave in lastWaves
        from isAtShared in Either
        select new Turn(isAtShared, lastWave);
}
