using static Faultline.Checking.Verdicts.Verdict;

namespace Faultline.Workbench.Tests.Judging;

/// <summary>A process that exceeds its memory limit is a finding, whoever starts it again.</summary>
[Slow]
public sealed class OomKillTests : Twins
{
    private const string Killed = "python3 on n1 was killed for exceeding the memory limit of 32 MiB at 2";

    [Theory]
    [InlineData("exec TAKE", "no", "")]
    [InlineData("TAKE; sleep 99", "no", "allow: oom-kills.*and its parent went on")]
    [InlineData("mkdir once || exec sleep 99; exec TAKE", "always", "and its restart policy applied")]
    public void The_finding_names_the_process_its_host_and_the_limit(string line, string restart, string note)
    {
        var words = $"(?s)invariants: {Killed}.*{note}";

        Expect(Held, "", Node(line, restart, megabytes: 10));
        Expect(Broken, words, Node(line, restart, megabytes: 40));
    }

    [Theory]
    [InlineData("always", Held, "restart policy applied")]
    [InlineData("no", Broken, "with exit code 137")]
    public void A_file_can_allow_the_kill_and_still_needs_its_node(
        string restart, Checking.Verdicts.Verdict verdict, string words) => Expect(
        verdict, words, Node("mkdir once || exec sleep 99; exec TAKE", restart, megabytes: 40) + "\nallow: oom-kills");

    [Fact]
    public void A_full_volume_is_no_finding()
    {
        static string Project(int blocks) => $$"""
            services:
              db:
                image: BOX
                command: sh -c 'dd if=/dev/zero of=/data/big bs=1M count={{blocks}}; {{Stay(blocks)}}'
                volumes: [/data]
                x-faultline: { disk_limit: 16m }
            x-faultline: { for: 1h, faults: none, allow: no-success }
            """;
        static string Stay(int blocks) => blocks > 16 ? "while sleep 0.01; do :; done" : "exec httpd -f";

        Expect(Held, "", Project(blocks: 8));
        Refuses("on db reached Faultline's limit of 16 MiB of files on a host: .* `disk_limit`$", Project(blocks: 200));
    }

    private static string Node(string line, string restart, int megabytes) => $$"""
        nodes:
          ready: output up
          mem_limit: 32m
          restart: '{{restart}}'
          command: |
            echo up; {{line.Replace("TAKE", Take(megabytes), StringComparison.Ordinal)}}
        clients: { command: sleep 4 }
        check: none
        faults: none
        """;

    private static string Take(int megabytes) =>
        $"/usr/bin/python3 -Sc 'from time import sleep; sleep(2); kept = bytearray({megabytes} << 20); sleep(99)'";
}
