using Faultline.Checking.Verdicts;
using static Faultline.Checking.Verdicts.Verdict;

namespace Faultline.Workbench.Tests.Judging;

/// <summary>The files and the set-up of a node, and what a user is told if a node does not start.</summary>
[Slow]
public sealed class NodeSetupTests : Twins
{
    private const string Rest = "\nclients: { command: sleep 1 }\ncheck: none\nfaults: none";

    [Fact]
    public void Each_node_is_set_up_once_and_before_the_clients() => Expect(Held, "", $$"""
        nodes:
          count: 2
          command: busybox httpd -f -p 80
          files: { greeting: "hello {name}" }
          setup: sleep 0.1; cat greeting >>index.html
        setup: for node in n1 n2; do test "$(busybox wget -qO- http://$node/)" = "hello $node" || exit 1; done
        clients: { command: 'sleep 7; test "$(busybox wget -qO- http://n1/)" = "hello n1"' }
        check: none
        {{Crash}}
        """);

    [Fact]
    public void A_shortened_run_has_the_time_of_its_file_for_the_setup()
    {
        var setup = Read(
            $"{Listener}\nsetup: sleep 12\nfor: 20s{Rest}",
            static settings => settings with { Duration = TimeSpan.FromSeconds(5) });

        Assert.Equal(Held, Programs.ClusterFile.Run(setup).Report.Verdict);
        Refuses("`setup` did not end within 10s", $"{Listener}\nsetup: sleep 12\nfor: 10s{Rest}");
    }

    [Fact]
    public void A_set_without_any_addition_quotes_the_error_of_the_request() =>
        Expect(Undecided, "nothing could be lost: check the clients' requests.*no shard 1", $$"""
            {{Listener}}
            clients: { add: 'echo no shard $(($((0)) + {value} / 1000000)) >&2; exit 1', read: 'true' }
            faults: none
            for: 3s
            """);

    [Theory]
    [InlineData("setup: echo no layout; exit 3", "`setup` of n1 ended at .* with exit code 3(.|\n)*no layout")]
    [InlineData("setup: sleep 9999", "`setup` of n1 did not end")]
    [InlineData("count: 2, setup: 'test {name} = n1 || sleep 9999'", "`setup` of n2 did not end")]
    [InlineData("ready: command false", "n1 did not get ready within .*, and `ready` prints nothing")]
    [InlineData("ready: port 8080", "n1 did not get ready within .*: nothing listens on port 8080")]
    [InlineData("files: { ../up: a }", "a file cannot be called \"../up\"")]
    [InlineData("files: { /etc/hosts: a }", "a file cannot be called \"/etc/hosts\"")]
    [InlineData("files: { a: a, a/b: b }", "a file cannot be called \"a\"")]
    [InlineData("files: { a: '{nmae}' }", "there is no {nmae}")]
    [InlineData("files: { a: a }, image: BOX", "mount them with `volumes`")]
    public void A_mistake_is_named(string entry, string words) =>
        Refuses(words, $"nodes: {{ command: busybox httpd -f -p 80, {entry} }}{Rest}");

    [Theory]
    [InlineData(0, Held, "1 port")]
    [InlineData(50051, Broken, "no longer listens on port 50051")]
    public void A_free_port_that_a_server_has_asked_for_need_not_come_back(int port, Verdict verdict, string words)
    {
        Write("server.py", $$"""
            import os, socket, time
            with socket.create_server(("", 0 if os.path.exists("started") else {{port}})) as trial:
                free = trial.getsockname()[1]
            open("started", "w")
            servers = [socket.create_server(("", port)) for port in (free, 80)]
            time.sleep(999)
            """);

        Expect(verdict, words, $$"""
            nodes: { command: python3 -S server.py, ready: port 80 }
            clients: { command: sleep 7 }
            check: none
            {{Crash}}
            """);
    }

    [Theory]
    [InlineData("Usage:", "  -$i  does something")]
    [InlineData("Stack backtrace:", "  $i: <unknown>")]
    public void The_reason_for_an_exit_is_the_error_and_not_the_help_or_the_stack_after_it(string title, string line)
    {
        Write("server.sh", $"""
            sleep 0.5; echo Error: database is locked; echo {title}
            for i in 1 2 3 4 5 6 7 8 9; do echo "{line}"; done; exit 1
            """);

        Expect(
            Broken, "exit code 1: Error: database is locked",
            "nodes: { command: sh server.sh, ready: started }" + Rest);
    }
}
