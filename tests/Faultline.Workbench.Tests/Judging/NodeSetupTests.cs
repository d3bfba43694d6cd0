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

    [Theory]
    [InlineData("setup: echo no layout; exit 3", "`setup` of n1 ended at .* with exit code 3(.|\n)*no layout")]
    [InlineData("setup: sleep 9999", "`setup` did not end")]
    [InlineData("ready: command false", "n1 did not get ready within .*, and `ready` prints nothing")]
    [InlineData("files: { ../up: a }", "a file cannot be called \"../up\"")]
    [InlineData("files: { /etc/hosts: a }", "a file cannot be called \"/etc/hosts\"")]
    [InlineData("files: { a: a, a/b: b }", "a file cannot be called \"a\"")]
    [InlineData("files: { a: '{nmae}' }", "there is no {nmae}")]
    [InlineData("files: { a: a }, image: BOX", "mount them with `volumes`")]
    public void A_mistake_is_named(string entry, string words) =>
        Refuses(words, $"nodes: {{ command: busybox httpd -f -p 80, {entry} }}{Rest}");

    [Fact]
    public void The_reason_for_an_exit_is_the_error_and_not_the_help_after_it()
    {
        Write("server.sh", """
            sleep 0.5; printf 'Error: database is locked\nUsage:\n  server [flags]\n'
            for flag in a b c d e f g h; do echo "  -$flag  does something"; done; exit 1
            """);

        Expect(Broken, "exit code 1: Error: database is locked", "nodes: { command: sh server.sh, ready: started }" + Rest);
    }
}
