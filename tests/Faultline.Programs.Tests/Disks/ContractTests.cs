using System.Globalization;
using Faultline.Simulation.Disks;
using Faultline.Simulation.Faults;
using static Faultline.Programs.Tests.Disks.DiskRuns;

namespace Faultline.Programs.Tests.Disks;

/// <summary>The disk's contract for programs, with real files.</summary>
[Slow]
public sealed class ContractTests : IDisposable
{
    /// <summary>The ways to write and to sync that only programs have, and folders.</summary>
    internal static readonly DiskContract[] Own =
    [
        new("O_DSYNC in reserved room", "write a 0 o | allocate a 2; dsync a 0 n", "a=n0"),
        new("O_DSYNC is for its own pages", "write a 0 ooooooooo | write a 8 m; dsync a 0 n", "a=noooooooo, a=nooooooom"),
        new("O_SYNC with O_TRUNC", "write a 0 oo | rewrite a 0 n", "a=n"),
        new("O_DSYNC saves no name", "write a 0 o; write b 0 o | remove a; dsync b 0 n", "a=o b=n, b=n"),
        new("written zeros are no hole", "write a 0 o; write b 0 o; resize b 2 | remove a; dsync b 1 n",
            "a=o b=on, b=on"),
        new("RWF_DSYNC", "write a 0 o | rwf a 0 nn", "a=nn"),
        new("O_APPEND", "write a 0 o | append a 0 n", "a=o, a=o0, a=on", Posix: "a=o?"),
        new("a map", "write a 0 oo | map a 0 nn", "a=oo, a=no, a=on, a=nn"),
        new("a map with msync", "write a 0 o | resize a 2; map a 0 nn; msync a 0", "a=nn"),
        new("a map with fsync", "write a 0 o | map a 0 n; sync a", "a=n"),
        new("a map is written back", "write a 0 o | map a 0 n; wait 40", "a=n", Posix: "a=o"),
        new("a map after a write", "write a 0 o | map a 0 m; dsync a 0 n; map a 0 p", "a=n, a=p"),
        new("a write with msync", "write a 0 o | write a 1 n; msync a 0", "a=on"),
        new("syncfs", "| write a 0 n; syncfs a", "a=n"),
        new("sync_file_range promises nothing", "write a 0 o | write a 0 n; flush a", "a=o, a=n"),
        new("a hole", "write a 0 oo | punch a 0", "a=oo, a=0o"),
        new("copy_file_range", "write t 0 n; write a 0 o | copy a 0", "a=o, a=n"),
        new("AIO", "write a 0 o | aio a 0 n", "a=o, a=n"),
        new("AIO with its sync", "write a 0 o | aio a 0 nn; aiosync a", "a=nn"),
        new("a rename that fails", "write a 0 o | rename b a", "a=o"),
        new("an exchange", "write a 0 o; write b 0 n | exchange a b", "a=o b=n, a=n b=o"),
        new("a symbolic link", "symlink x a | remove a", "a>x, none"),
        new("a renamed folder", "mkdir d; write d/a 0 o | rename d e", "d/ d/a=o, e/ e/a=o"),
        new("a removed folder", "mkdir d; write d/a 0 o | remove d/a; remove d", "d/ d/a=o, d/, none"),
        new("a new folder", "| mkdir d; write d/a 0 n; sync d/a; sync d", "d/ d/a=n", Posix: "none"),
        new("a file with two names", "write a 0 o; link a b | write a 0 n; remove a; remove b",
            "a=o b=o, a=n b=n, b=o, b=n, none", Posix: "a=o, a=n"),
    ];

    private static readonly Survivors[] Rounds = [.. Enum.GetValues<Survivors>(), Survivors.Random];

    private readonly Compiler _compiler = new();

    [Theory]
    [InlineData(DiskModel.Ext4)]
    [InlineData(DiskModel.Xfs)]
    [InlineData(DiskModel.Posix)]
    public void Programs_find_only_states_of_the_contract_and_lose_what_they_may(DiskModel model)
    {
        DiskContract[] cases = [.. DiskContract.All, .. Own];
        var program = new ProgramOptions(_compiler.Compile(File.ReadAllText(PathOf("contract.c")), "-w"))
        {
            Arguments =
            [
                $"{Rounds.Length}",
                .. cases.Select(static one => one.Words),
            ],
        };
        var faults = cases.SelectMany(one => Rounds.Select(keeps => (one, keeps)))
            .SelectMany(static (round, minute) => FaultsOf(round.one, round.keeps, TimeSpan.FromMinutes(minute)));

        var states = Run(program, model, faults).Lines;

        Assert.Equal(cases.Length * Rounds.Length, states.Length);
        Assert.All(cases.Zip(states.Chunk(Rounds.Length)), pair =>
        {
            var allowed = pair.First.States(model);
            Assert.Empty(pair.Second.Except(allowed));
            if (pair.First.Steps.Any(static step => step[0] == "fail")) Assert.Contains(allowed[^1], pair.Second);
            else Assert.InRange(pair.Second.Distinct().Count(), Math.Min(2, allowed.Length), allowed.Length);
        });
    }

    public void Dispose() => _compiler.Dispose();

    private static IEnumerable<Fault> FaultsOf(DiskContract one, Survivors keeps, TimeSpan start)
    {
        var wait = one.Steps.Where(static step => step[0] == "wait").Sum(static step => int.Parse(step[1], CultureInfo.InvariantCulture));
        if (one.Steps.Any(static step => step[0] == "fail"))
            yield return new IoErrorFault { Start = start + Second, End = start + (2 * Second), Nodes = Struck };
        yield return new PowerLossFault
        {
            Start = start + ((3 + wait) * Second),
            End = start + (60 * Second),
            Nodes = Struck,
            Keeps = keeps,
        };
    }
}
