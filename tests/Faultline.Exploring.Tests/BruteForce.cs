namespace Faultline.Exploring.Tests;

/// <summary>Explores the runs of a <see cref="Table"/> without any node, hash or reduction: states are texts.</summary>
internal static class BruteForce
{
    /// <summary>Counts the states, and collects what nodes have said in each run that has ended.</summary>
    /// <remarks>With <paramref name="swapsNames"/>, states count once that differ only in the names of the last two nodes.</remarks>
    public static (int States, bool Disagree, IReadOnlySet<string> Ends) Explore(
        Table table, int operations, int crashes, int duplicates, bool swapsNames = false)
    {
        var ends = new HashSet<string>();
        var first = new Moment([0, 0, 0], ["", "", ""], [], new string('w', operations), crashes, duplicates);
        var known = new HashSet<string> { first.ToString() };
        var open = new Queue<Moment>([first]);
        var (count, disagree) = (0, false);
        while (open.TryDequeue(out var moment))
        {
            if (!swapsNames || string.CompareOrdinal(moment.ToString(), moment.Swapped().ToString()) <= 0) count++;
            disagree |= string.Concat(moment.Said).Distinct().Count() > 1;
            if (moment.Messages.Count == 0 && !moment.Operations.Contains('w')) ends.Add(string.Join(' ', moment.Said));
            foreach (var next in Next(table, moment))
                if (known.Add(next.ToString())) open.Enqueue(next);
        }

        return (count, disagree, ends);
    }

    private static IEnumerable<Moment> Next(Table table, Moment moment)
    {
        for (var i = 0; i < moment.Operations.Length; i++)
            if (moment.Operations[i] == 'w')
                yield return Take(table, moment with { Operations = With(moment.Operations, i, 'o') }, table.Asked(i), 0);
        for (var i = 0; i < moment.Messages.Count; i++)
        {
            var (_, to, input) = moment.Messages[i];
            yield return Take(table, moment with { Messages = [.. moment.Messages.Where((_, place) => place != i)] }, to, input);
            if (moment.Duplicates > 0) yield return Take(table, moment with { Duplicates = moment.Duplicates - 1 }, to, input);
        }

        for (var node = 0; node < Table.Nodes && moment.Crashes > 0; node++)
        {
            var operations = string.Concat(moment.Operations.Select((stage, i) => stage == 'o' && table.Asked(i) == node ? 'l' : stage));
            yield return moment with
            {
                States = [.. moment.States.Select((state, place) => place == node ? 0 : state)],
                Operations = operations,
                Crashes = moment.Crashes - 1,
            };
        }
    }

    private static Moment Take(Table table, Moment moment, int node, int input)
    {
        var (next, to, said) = table[node, moment.States[node], input];
        return moment with
        {
            States = [.. moment.States.Select((state, place) => place == node ? next : state)],
            Said = [.. moment.Said.Select((text, place) => place == node && said ? text + next : text)],
            Messages = [.. moment.Messages, .. to.Select(receiver => (node, receiver, input + 1))],
        };
    }

    private static string With(string text, int place, char letter) => text[..place] + letter + text[(place + 1)..];

    private sealed record Moment(
        int[] States, string[] Said, IReadOnlyList<(int From, int To, int Input)> Messages, string Operations, int Crashes,
        int Duplicates)
    {
        public Moment Swapped() => this with
        {
            States = [States[0], States[2], States[1]],
            Said = [Said[0], Said[2], Said[1]],
            Messages = [.. Messages.Select(static one => (Table.Swapped(one.From), Table.Swapped(one.To), one.Input))],
        };

        public override string ToString() =>
            $"{string.Join(',', States)} {string.Join(',', Said)} {string.Join(' ', Messages.Order())} {Operations} {Crashes} {Duplicates}";
    }
}
