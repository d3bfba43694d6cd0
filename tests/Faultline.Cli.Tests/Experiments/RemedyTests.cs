using System.Text.Json.Nodes;
using Faultline.Programs;

namespace Faultline.Cli.Tests.Experiments;

[Slow]
public sealed class RemedyTests : IDisposable
{
    private readonly Faultline _faultline = new();

    [Fact]
    public void A_server_that_fails_the_built_in_client_after_its_restart_gets_the_advice()
    {
        Assert.SkipWhen(MachineCheck.Result.Obstacle is not null, MachineCheck.Result.Obstacle ?? "");
        Assert.SkipUnless(File.Exists("/usr/bin/python3"), "python3 is not installed");
        _faultline.Write("server.py", """
            import os, socket
            status, numbers = b"500 No" if os.path.exists("lock") else b"200 OK", []
            open("lock", "w")
            with socket.create_server(("", 80)) as server:
                while True:
                    with server.accept()[0] as peer:
                        request = b""
                        while not request.endswith(b"\r\n\r\n") and (part := peer.recv(999)): request += part
                        if len(words := request.split()) < 2: continue
                        if words[0] == b"POST": numbers.append(words[1][1:])
                        peer.sendall(b"HTTP/1.0 " + (status if words[0] == b"POST" else b"200 OK") + b"\r\n\r\n"
                            + b",".join(numbers))
            """);
        _faultline.Write("cluster.yaml", """
            nodes: { command: /usr/bin/python3 -S server.py }
            clients: { add: "POST http://n1/{value}", read: "GET http://n1/" }
            """);

        var outcome = _faultline.Run("test", "cluster.yaml", "--only", "crash.n1.3s", "--json");

        Assert.StartsWith(
            "let n1 start with what its last run has left",
            $"{JsonNode.Parse(outcome.Output)!["findings"]![0]!["remedy"]}", StringComparison.Ordinal);
    }

    public void Dispose() => _faultline.Dispose();
}
