using Faultline.Workbench.Runs;
using static Faultline.Checking.Verdicts.Verdict;

namespace Faultline.Workbench.Tests.Judging;

/// <summary>An object store that cannot write one object, because its disk is full.</summary>
[Slow]
public sealed class DataLossTests : Twins
{
    /// <summary>The flaw says what it does after the error. Without one, it rejects the write.</summary>
    private const string Server = """
        import socket, sys, time
        flaw, failed, server = sys.argv[1], None, socket.create_server(("", 80))
        def answer(method, key):
            global failed
            path = b"key" + key
            if method == b"GET":
                if failed and flaw == "stops-reading": return b"500 No\r\n\r\nclosed"
                is_repaired = failed and flaw == "repairs" and time.time() > failed + 20
                return b"200 OK\r\n\r\n" + key if open(path).read() or is_repaired else b"500 No\r\n\r\ncorrupt"
            try:
                open(path, "wb", 0).write(key)
            except OSError:
                failed = time.time()
                if flaw == "empties-first": open("key1000000", "w").close()
                if flaw in ("none", "empties-first"): return b"503 No\r\n\r\nfull"
            return b"200 OK\r\n\r\n"
        while True:
            with server.accept()[0] as peer:
                request = b""
                while not request.endswith(b"\r\n\r\n") and (part := peer.recv(999)): request += part
                if request: peer.sendall(b"HTTP/1.0 " + answer(request.split()[0], request.split()[1][1:]))
        """;

    [Theory]
    [InlineData("empties-first", "1000000", "")]
    [InlineData("ignores", "[0-9]+", "")]
    [InlineData("ignores", "[0-9]+", "allow: [needs-restart, no-recovery]")]
    public void An_acknowledged_element_that_cannot_be_read_is_data_loss(string flaw, string element, string more)
    {
        var report = Expect(
            Broken, $"acknowledged element {element} cannot be read.*corrupt", With(flaw) + more);

        Assert.StartsWith("data loss", VerdictWords.Failure(report.Promises), StringComparison.Ordinal);
        Assert.DoesNotContain("needs-restart", WordsOf(report), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("none")]
    [InlineData("repairs")]
    public void A_store_that_rejects_or_repairs_the_write_holds(string flaw) =>
        Expect(Held, "a final read", With(flaw));

    [Fact]
    public void A_store_that_reads_nothing_has_an_outage() =>
        Expect(Broken, "no final read has succeeded.*needs-restart", With("stops-reading"));

    private string With(string flaw)
    {
        Write("server.py", Server);
        return $$"""
            nodes: { command: python3 -S server.py {{flaw}} }
            clients: { add: 'POST http://n1/{value}', read: 'GET http://n1/{value}' }
            faults: [{ kind: disk-full, start: 3s, end: 5s, nodes: [n1], oneCall: true, when: { write: "key*" } }]
            for: 6s

            """;
    }
}
