namespace Faultline.Programs.Drivers;

/// <summary>Draws the steps of a test from a seed.</summary>
/// <remarks>
/// Each seed has its own mix: a template, a weight for each command, a pace, and a size of bursts. Some commands get
/// no weight, because a bug may need one of them to stay away.
/// </remarks>
internal static class TestSteps
{
    private static readonly int[] Weights = [0, 1, 1, 4];
    private static readonly int[] Bursts = [1, 2, 4, 8, TestTimeline.MaxRunning];
    private static readonly int[] MeanMilliseconds = [500, 1_000, 2_000];

    /// <summary>Draws the commands of one template, with only one of those that come first.</summary>
    public static TestCommand[] DrawTemplate(IReadOnlyList<TestCommand> commands, Prng random)
    {
        var template = random.Pick(commands.Select(static one => one.Template).Distinct().ToList());
        var own =
            commands.Where(one => one.Template == template).ToLookup(static one => one.Kind == TestCommandKind.First);
        return [.. One([.. own[true]], random), .. own[false]];
    }

    /// <summary>Draws the steps after the first command. A longer run begins with the steps of a shorter one.</summary>
    /// <param name="template">The commands of a template.</param>
    /// <param name="random">The random numbers.</param>
    /// <param name="from">The time of the first step.</param>
    /// <param name="until">The time of the ending.</param>
    public static List<TestStep> Draw(TestCommand[] template, Prng random, TimeSpan from, TimeSpan until)
    {
        TestCommand[] Of(TestCommandKind kind) => Array.FindAll(template, one => one.Kind == kind);

        // A finally_ is not always possible, so an eventually_ stands behind it.
        var ending = One(Array.FindAll(template, static one => one.IsEnding), random);
        if (ending is [{ Kind: TestCommandKind.Finally }])
            ending = [.. ending, .. One(Of(TestCommandKind.Eventually), random)];
        TestCommand[] drivers = [.. Of(TestCommandKind.ParallelDriver), .. Of(TestCommandKind.SerialDriver)];
        var singleton = drivers.Length == 0 || random.Below(2) == 0
            ? One(Of(TestCommandKind.SingletonDriver), random)
            : [];
        var (ofDrivers, ofOthers) = (new Prng(random.NextUInt64()), new Prng(random.NextUInt64()));
        var steps = singleton is [var only]
            ? [new TestStep(from, only)]
            : Repeat(drivers, ofDrivers, ofDrivers.Pick(Bursts), from, until);
        return
        [
            .. steps.Concat(Repeat(Of(TestCommandKind.Anytime), ofOthers, 1, from, until))
                .OrderBy(static one => one.Time),
            .. ending.Select(command => new TestStep(until, command)),
        ];
    }

    private static TestCommand[] One(TestCommand[] commands, Prng random) =>
        commands.Length == 0 ? [] : [random.Pick(commands)];

    private static IEnumerable<TestStep> Repeat(
        TestCommand[] commands, Prng random, int widest, TimeSpan from, TimeSpan until)
    {
        if (commands.Length == 0) yield break;
        var pool = commands.SelectMany(command => Enumerable.Repeat(command, random.Pick(Weights))).ToList();
        if (pool.Count == 0) pool.AddRange(commands);
        var mean = random.Pick(MeanMilliseconds);
        for (var time = from; time < until;)
        {
            // A pause grows with its burst, so that the cost of a run does not.
            var burst = 1 + random.Below(1 + random.Below(widest));
            for (var i = 0; i < burst; i++) yield return new TestStep(time, random.Pick(pool));
            time += TimeSpan.FromMilliseconds(random.Below(2 * mean * burst));
        }
    }
}
