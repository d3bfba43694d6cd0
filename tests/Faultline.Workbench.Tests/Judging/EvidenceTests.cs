using Faultline.Checking.Verdicts;
using Faultline.Workbench.Campaigns;
using Faultline.Workbench.Runs;
using static Faultline.Checking.Verdicts.Verdict;

namespace Faultline.Workbench.Tests.Judging;

/// <summary>A run holds only if it could have failed.</summary>
[Slow]
public sealed class EvidenceTests : Twins
{
    [Theory]
    [InlineData("op ok write 1; op ok read 1", Held, "")]
    [InlineData("op ok read; op ok write 1; op ok read 1", Held, "")]
    [InlineData("op ok write 1; op ok read 1; op ok read null", Broken, "read by c1")]
    [InlineData("op ok add 1; op ok read [1]; op ok read null", Broken, "1 was added but is missing")]
    [InlineData("op fail write 1 'HTTP 501'; op ok read 0", Undecided, "no write was acknowledged.*HTTP 501")]
    [InlineData("op ok read; op ok write 1", Undecided, "no read succeeded after an acknowledged write")]
    [InlineData("op ok write 1; say invoke read; sleep 1; printf %s $(say ok read 77)", Broken, "77")]
    [InlineData("op ok write 1; say invoke read; sleep 1; printf %s $(say ok read 1)", Held, "")]
    public void A_write_was_acknowledged_and_a_read_could_have_shown_its_loss(
        string script, Verdict verdict, string words) =>
        Expect(verdict, words, $"{Listener}\n{Client(script)}\nfaults: none");

    [Theory]
    [InlineData("", Broken, "1 was added once, but `read` by c1.* more often")]
    [InlineData("allow: duplicates", Held, @"a read returned 1 more than once \(allowed: duplicates\)")]
    public void A_duplicate_is_kept(string key, Verdict verdict, string words) => Expect(
        verdict, words,
        $"{Listener}\n{Client("op ok add 1; op ok read [1,1]")}\ncheck: set-elements\nfaults: none\n{key}");

    [Theory]
    [InlineData(
        "op ok write 1; op ok read 1", Undecided, "the clients ended at 1.*before the first fault.*faults: none")]
    [InlineData("op ok write 1; op ok read 1; sleep 9", Undecided, "the last read ended at .*before the first fault")]
    [InlineData("op ok write 1; sleep 9; op ok read 1", Held, "")]
    public void A_fault_had_an_effect_that_the_clients_could_see(string script, Verdict verdict, string words) =>
        Expect(verdict, words, $"{Listener}\n{Client(script)}\n{Crash}");

    [Theory]
    [InlineData("true", Undecided)]
    [InlineData("sleep 14", Held)]
    public void A_campaign_holds_if_some_of_its_seeds_had_their_faults(string client, Verdict verdict)
    {
        var setup = Read($"{Listener}\nclients: {{ command: '{client}' }}\ncheck: none\nfaults: crash\nfor: 30s");
        var source = new SeedSource(setup.System, setup.Settings, new CampaignSeeds(1, 6), progress: null);

        var tally = CampaignTally.Of(source.RunAll(farm: null, TestContext.Current.CancellationToken));

        Assert.Equal(verdict, tally.Verdict);
        Assert.NotEqual(0, tally.RunsWith(Undecided));
        Assert.Equal(verdict == Undecided, CampaignFiles.JUnit(tally).Contains("<failure", StringComparison.Ordinal));
        Assert.Contains(tally.Notes, static note => note is { Kind: NoteKind.Checked, Text: ['1', ..] });
    }

    [Theory]
    [InlineData("sleep 999", "crash", Undecided, "nothing shows that the services work")]
    [InlineData("sleep 999", "none", Held, "not checked: whether web can work")]
    [InlineData("httpd -f -p 80", "crash", Held, "1 port")]
    public void Services_that_only_sleep_show_nothing(string command, string faults, Verdict verdict, string words) =>
        Expect(
            verdict, words,
            $"services: {{ web: {{ image: BOX, command: {command} }} }}\nx-faultline: {{ faults: {faults} }}");

    [Theory]
    [InlineData(120, Undecided, "finally_count has not run")]
    [InlineData(1, Broken, "rows are missing")]
    public void The_last_test_command_has_run(int seconds, Verdict verdict, string words)
    {
        Write("singleton_driver_suite", $"#!/bin/sh\nsleep {seconds}");
        Write("finally_count", "#!/bin/sh\necho rows are missing; exit 1");

        Expect(verdict, words, """
            services:
              test: { image: BOX, command: sleep 9999, volumes: [".:/opt/antithesis/test/v1/main"] }
            x-faultline: { ready: services, faults: none, for: 5s }
            """);
    }

    [Theory]
    [InlineData("sleep 99", "", Broken, "db ended at 6")]
    [InlineData("sleep 99", "sync;", Held, "")]
    [InlineData("touch /data/prepared", "", Broken, "db ended at 6")]
    [InlineData("touch /data/own; sleep 99", "", Held, "not checked: disk faults on the volume .*data")]
    public void A_volume_is_on_the_disk_of_the_host_that_writes_it(
        string other, string sync, Verdict verdict, string words) => Expect(verdict, words, $$"""
        services:
          db:
            image: BOX
            command:
              - sh
              - -c
              - if [ $$(date +%S) = 00 ]; then sleep 4; echo 1 >/data/f; {{sync}} else grep 1 /data/f ||
                exit 1; fi; sleep 99
            volumes: ["data:/data"]
          other: { image: BOX, command: [sh, -c, '{{other}}'], volumes: ["data:/data"] }
        volumes: { data: }
        x-faultline: { for: 10s, faults: [{ kind: power-loss, start: 5s, end: 6s, nodes: [db], keeps: nothing }] }
        """);

    [Theory]
    [InlineData("printf '{\\n  \"antithesis_assert\": {\\n \"message\": \"m\"\\n}}\\n'")]
    [InlineData("echo '2026/01/01 00:00:00 {\"antithesis_assert\": {\"message\": \"m\"}}'")]
    public void An_assertion_that_is_no_line_by_itself_is_not_missed(string script)
    {
        var text = $"{Listener}\n{Client(script)}\ncheck: none\nfaults: none\n";

        Refuses("is not one line of JSON by itself", text);
        Expect(Held, "allowed: bad-lines", text + "allow: bad-lines");
    }
}
