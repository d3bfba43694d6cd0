using System.Net;
using System.Text.RegularExpressions;
using Faultline.Web;

namespace Faultline.Cli.Tests;

/// <summary>What a person sees first: the verdict, the reasons, and what to do next.</summary>
public sealed class ScreenTests : IDisposable
{
    private const string LostWrites = "summary: writes get lost\nsystem: kv-async\nfor: 30s\n";

    private readonly Faultline _faultline = new();

    public void Dispose() => _faultline.Dispose();

    [Fact, Slow]
    public void The_first_command_fits_one_screen_and_the_report_has_the_rest()
    {
        var outcome = _faultline.RunNarrow("run", "kv-paxos");

        // A terminal of 24 rows needs one for the prompt, and wraps a long command by itself.
        var rows = outcome.Output.TrimEnd().Split('\n').Sum(static line => Math.Max(1, (line.Length + 79) / 80));
        Assert.True(rows <= 23, outcome.Output);
        Assert.Matches(
            "^HELD: .* 7 nodes \\(5 members, 2 spares\\).* linearizable held every operation .* progress held "
            + ".* failed, .* Failures and timeouts break no guarantee here.* max .* \\(faults included\\) "
            + "replicas \\d+ elections, decided up to index [\\d,]+, \\d+ snapshots "
            + "faults \\d+ of \\d+ kinds.* report faultline-out/kv-paxos-1/report.html Next, .* --seeds 1..20 $",
            Regex.Replace(outcome.Output, @"\s+", " "));
        var report = File.ReadAllText(_faultline.PathOf("faultline-out", "kv-paxos-1", "report.html"));
        Assert.Matches(
            "(?s)run kv-paxos --seed 1.*states explored.*faults had no effect.*By kind.*Why messages did not arrive"
            + ".*7 nodes \\(5 members, 2 spares\\).*Trace hash.*Events.*Wall time.*Build",
            report);
        Assert.DoesNotMatch(@"had no effect: [^<]*\.\d{4,}s", report);
    }

    [Fact]
    public void Details_wait_for_verbose_and_have_short_times()
    {
        string[] run = ["run", "kv-central", "--for", "20s", "--rate", "1", "--faults", "plan.yaml"];
        _faultline.Write("plan.yaml", "faults:\n  - {kind: loss, start: 1.2345678s, end: 1.2345679s, chance: 1%}\n");

        var (brief, verbose) = (_faultline.Run(run), _faultline.Run([.. run, "--verbose"]));

        foreach (var detail in (string[])["trace hash", "build", "bytes", "none waited longer", "count  effect"])
        {
            Assert.DoesNotContain(detail, brief.Output, StringComparison.Ordinal);
            Assert.Contains(detail, verbose.Output, StringComparison.Ordinal);
        }

        Assert.Contains("from 1.235s to 1.235s", brief.Errors, StringComparison.Ordinal);
        Assert.Contains("from 1.2345678s", _faultline.Run([.. run, "--json"]).Output, StringComparison.Ordinal);
    }

    [Fact]
    public void A_fault_that_never_came_is_named_in_the_terminal_and_in_the_report()
    {
        string[] run = ["run", "kv-central", "--for", "2s", "--faults", "crash", "--out", "run"];

        Assert.Contains("note: no crash was injected", _faultline.Run(run).Errors, StringComparison.Ordinal);
        Assert.Contains(
            "no crash was injected",
            File.ReadAllText(_faultline.PathOf("run", "report.html")), StringComparison.Ordinal);
        Assert.Contains(
            "note: no fault was injected",
            _faultline.Run([.. run, "--seeds", "1..2"]).Errors, StringComparison.Ordinal);
    }

    [Fact]
    public void An_inconclusive_check_says_why()
    {
        string[] run = ["run", "kv-central", "--for", "2s", "--rate", "0.01", "--faults", "none"];

        Assert.Matches("(?s)^UNDECIDED: .*progress +undecided +no client sent a request", _faultline.Run(run).Output);
        Assert.Matches(
            "(?s)^UNDECIDED: .*2 +progress +undecided +no client sent a request.*\nNext, .* --seed 1 ",
            _faultline.Run([.. run, "--seeds", "1..2"]).Output);
    }

    [Fact, Slow]
    public void Seeds_tell_their_finding_once_say_where_they_stopped_and_offer_to_shrink_it()
    {
        _faultline.Write("lost.yaml", LostWrites);

        var output = _faultline.Run("run", "lost.yaml", "--seeds", "1..20").Output;

        var seed = Regex.Match(output, @"^BROKEN: stale read \(not linearizable\) with seed (\d+)\n").Groups[1].Value;
        Assert.Contains(
            $"1..20: stopped at the first failure, after {seed} of 20 seeds", output, StringComparison.Ordinal);
        foreach (var once in (string[])["BROKEN", " returned ", "writes get lost", "\nCause: "])
            Assert.Single(Regex.Matches(output, once));
        Assert.DoesNotContain("expect", output, StringComparison.Ordinal);
        Assert.EndsWith($" shrink faultline-out/kv-async-{seed}\n", output, StringComparison.Ordinal);
    }

    [Fact, Slow]
    public void Every_command_begins_with_its_verdict_and_ends_with_what_to_do_next()
    {
        _faultline.Write("lost.yaml", LostWrites);

        HasTheLook("BROKEN", "run lost.yaml --seeds 1..20 --out found");
        HasTheLook("BROKEN", "replay found");
        HasTheLook("BROKEN", "check found");
        HasTheLook("SHRUNK", "shrink found --tries 20");
        HasTheLook("HELD", "run kv-central --for 2s --faults none --seeds 1..2");
        HasTheLook("NOTHING FOUND", "search kv-central --for 2s --faults none --runs 1");
        HasTheLook("NO VIOLATION within these bounds", "prove paxos --operations 1");
        HasTheLook("BROKEN", "prove paxos --set mistake=any-value");
    }

    [Fact, Slow]
    public async Task The_first_page_in_the_browser_points_to_lesson_1()
    {
        var cancellation = TestContext.Current.CancellationToken;
        await using var web = await WebWorkbench.StartAsync(0, cancellation: cancellation);
        using var browser = new HttpClient(new SocketsHttpHandler { UseProxy = false });

        var page = await browser.GetStringAsync(web.Address, cancellation);

        var link = Regex.Match(page, "(?s)New here\\?.*href=\"([^\"]+)\">Start lesson 1<.*<h1>Systems").Groups[1].Value;
        var lesson = await browser.GetStringAsync(new Uri(web.Address, WebUtility.HtmlDecode(link)), cancellation);
        Assert.Contains("The one that leads the others crashes", lesson, StringComparison.Ordinal);
    }

    private void HasTheLook(string verdict, string command) => Assert.Matches(
        $@"(?s)^{verdict}: .*\n\nNext, [^\n]+\n(  [^\n]+\n)?\z", _faultline.Run(command.Split(' ')).Output);
}
