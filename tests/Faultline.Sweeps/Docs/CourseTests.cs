using System.Text.RegularExpressions;
using Faultline.Web.Lessons;

namespace Faultline.Sweeps.Docs;

/// <summary>The map of the course has every lesson and subject, and its commands show what it says.</summary>
public sealed partial class CourseTests : IDisposable
{
    /// <summary>The verdicts by the exit codes that stand for them.</summary>
    private static readonly string[] Verdicts = ["held", "broken", "bad input", "undecided", "exceeded"];

    /// <summary>These serve until they are stopped, and need the chat. ToolTests installs it and runs both.</summary>
    private static readonly string[] Demos = ["chat-demo hosted --data hosted-chat", "chat-demo replicated"];

    /// <summary>What the output must show, by the first of these parts that a command has.</summary>
    private static readonly (string Part, string Pattern)[] Subjects =
    [
        ("compare", @"write final, median [\d.]+ ms \d+ min"),
        ("cap", "quorum=sloppy.* kept in a partition C C A"),
        ("recovery", @"crash: lost nothing \d+ writes"),
        ("prove", "NO VIOLATION.* agreement"),
        ("mine", "block 0000.* nonce"),
        ("--slo", "objective .*achieved .*budget spent"),
        ("--real", "transport .* TLS"),
        ("bitcoin-spent-twice", "attack: n1 has taken its payment back"),
        ("bitcoin-majority", "attack: n1 has taken its payment back.* n1 found the most"),
        ("bitcoin-partition", @"forks \d blocks? outside"),
        ("hash-rate-doubles", @"difficulty (1\.[7-9]|2\.[0-3])\d* times"),
        ("facebook-2021-keep", @"operations [\d,]+ ok, \d failed"),
        ("facebook-2021", @"operations [\d,]+ ok, \d+,\d{3} failed"),
        ("google-2020", "faults 1 disk-full"),
        ("kv-paxos-partition", @"replicas \d+ elections?, decided up to.* \d partition"),
        ("bitcoin --for 4h", @"too short to test the limit of 6 h.* p50 of reads 0 ms, of writes \d+ min"),
        ("bitcoin", @"blocks \d+ in the longest chain.* miners \d+ found.* writes confirmed after \d+ min"),
        ("kv-quorum", @"keys 32 written; replicas: (\d+ on n\d,? ){6}"),
        ("dns", @"queries [\d,]{4,} to the resolvers, which sent [1-9] to the root"),
        ("mail", @"queue at most \d{3} mails"),
        ("phone", @"calls \d+ dialed, [1-9]\d* connected"),
        ("offload", @"servers recognized \d+ recordings"),
        ("overload-unbounded", "progress broken.* 0 refused as busy"),
        ("overload-shedding", @"\d,\d{3} refused as busy"),
        ("congestion-collapse", @"including [\d,]{7,} retransmissions"),
        ("congestion-control", @"including \d{1,3} retransmissions"),
        ("streams-loss", @"including [1-9][\d,]+ retransmissions"),
        ("ids", @"ids [\d,]+ received, [1-9][\d,]* duplicates"),
        ("checksum", "faults 1 corruption"),
        ("node-failures", "faults 5 of 5 kinds"),
        ("lease-broken", "stale read.* Cause: clock-drift"),
        ("unsynced-accept", "stale read.* Cause: power-loss"),
        ("wrong-computation", "n1 lied"),
        ("two-liars", "liars proof against n1, n2"),
        ("--faults byzantine", @"liars proof against n\d"),
        ("--faults twins", @"7 nodes.* faults \d twins"),
        ("fresh-routes", "network: ring.* replicas 1 election"),
        ("ring-transit", "network: ring.* replicas 1 election"),
        ("kv-async", "stale read.* replicas 2 elections"),
        ("kv-central", @"max [\d.]+ s .* requests [\d,]+ served"),
        ("kv-paxos", @"replicas \d+ elections?, decided up to.* \d crash"),
    ];

    private readonly Cli.Tests.Faultline _faultline = new();

    /// <summary>The commands of the map and of the topics in the README, each with its verdict.</summary>
    public static TheoryData<string, string> Commands =>
    [
        .. Map.Concat(RowsOf(File.ReadAllText(Path.Combine(Checkout.Root, "README.md")), "Learn distributed systems"))
            .SelectMany(CommandsIn).Where(static one => !Demos.Contains(one.Command)).Distinct(),
    ];

    private static IEnumerable<string> Map => RowsOf(Checkout.Page("tutorials/take-the-course.md"), "The map");

    [Fact]
    public void The_map_has_a_row_for_each_lesson_and_subject_with_the_commands_that_it_prints()
    {
        Lesson[] all = [.. Lesson.All.SelectMany(static lesson => lesson.Further.Prepend(lesson))];

        Assert.Equal(all.Length, Map.Count());
        Assert.All(all.Zip(Map), static pair =>
        {
            var (lesson, row) = pair;
            var start = lesson.Subject is null ? $"| **{lesson.Number}. {lesson.Title}** |" : $"| {lesson.Title} |";
            Assert.StartsWith(start, row, StringComparison.Ordinal);
            Assert.Equal(lesson.Commands, CommandsIn(row).Select(static one => one.Command));
            var command = lesson.Real?[0].Serve ?? lesson.Real?[0].Run ?? "";
            var inMap = row.Split('|')[^2].Split('`').ElementAtOrDefault(1) ?? "";
            Assert.Contains(inMap, command, StringComparison.Ordinal);
            Assert.Equal(lesson.Real is null, row.EndsWith("| |", StringComparison.Ordinal));
        });
    }

    [Theory]
    [MemberData(nameof(Commands))]
    public void A_command_injects_its_faults_and_shows_its_subject_and_verdict(string command, string verdict)
    {
        var outcome = _faultline.Run([.. command.Split(' ').Select(static word =>
            word.StartsWith("scenarios/", StringComparison.Ordinal) ? Path.Combine(Checkout.Root, word) : word)]);

        Assert.True(
            Verdicts.ElementAtOrDefault(outcome.ExitCode) == verdict,
            $"exit code {outcome.ExitCode}: {outcome.Output}{outcome.Errors}");
        var text = Regex.Replace(outcome.Output + outcome.Errors, @"\s+", " ");
        Assert.Matches(Subjects.First(one => command.Contains(one.Part, StringComparison.Ordinal)).Pattern, text);
        Assert.DoesNotMatch("not tested|was injected", text);
        if (Regex.IsMatch(command, "--faults (?!none)")) Assert.Matches(" faults [1-9]", text);
    }

    public void Dispose() => _faultline.Dispose();

    /// <summary>The rows of the table in a section, without its head.</summary>
    private static IEnumerable<string> RowsOf(string page, string section) => page.Split($"\n## {section}\n")[1]
        .Split("\n## ")[0].Split('\n').Where(static line => line.StartsWith('|')).Skip(2);

    private static IEnumerable<(string Command, string Verdict)> CommandsIn(string row) =>
        CommandWithVerdict.Matches(row)
            .Select(static one => (one.Groups[1].Value, one.Groups[2].Success ? one.Groups[2].Value : "held"));

    [GeneratedRegex(@"`faultline ([^`]+)`(?: \((\w+)\))?")]
    private static partial Regex CommandWithVerdict { get; }
}
