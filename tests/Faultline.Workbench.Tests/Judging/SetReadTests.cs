using Faultline.Checking.Verdicts;
using static Faultline.Checking.Verdicts.Verdict;

namespace Faultline.Workbench.Tests.Judging;

/// <summary>The built-in client reads a set that no single request returns: key by key, or from a queue.</summary>
[Slow]
public sealed class SetReadTests : Twins
{
    /// <summary>GET looks up a key, and DELETE takes two messages. The flaw concerns the third number.</summary>
    private const string Server = """
        import socket, sys
        flaw, numbers, queue, server = sys.argv[1], [], [], socket.create_server(("", 80))
        def answer(method, key):
            if method == b"POST":
                numbers.append(key)
                if len(numbers) == 3 and flaw == "refused": return b"500 No\r\n\r\n"
                queue.extend([key] * ({"lost": 0, "twice": 2}.get(flaw, 1) if len(numbers) == 3 else 1))
                return b"200 OK\r\n\r\n"
            if method == b"DELETE":
                taken, queue[:2] = queue[:2], []
                return b"" if flaw == "silent" and len(queue) == 0 else b"200 OK\r\n\r\n" + b" ".join(taken)
            if key not in numbers[2:3] or flaw == "none": return b"200 OK\r\n\r\n" + key
            if flaw == "mixed": return b"200 OK\r\n\r\n" + numbers[0]
            return b"404 No\r\n\r\n" if flaw == "lost" else b"500 No\r\n\r\ndamaged"
        while True:
            with server.accept()[0] as peer:
                request = b""
                while not request.endswith(b"\r\n\r\n") and (part := peer.recv(999)): request += part
                text = request and answer(request.split()[0], request.split()[1][1:])
                if text: peer.sendall(b"HTTP/1.0 " + text)
        """;

    private const string Add = "add: 'POST http://{node}/{value}'";

    [Theory]
    [InlineData("none", Held, "a final read at n1")]
    [InlineData("refused", Held, "a final read at n1")]
    [InlineData("lost", Broken, "1000002 was added but is missing")]
    [InlineData("mixed", Broken, "1000000 was added once|1000002 was added but is missing")]
    [InlineData("damaged", Broken, "acknowledged element 1000002 cannot be read.*HTTP 500: damaged")]
    public void Each_acknowledged_element_is_looked_up(string flaw, Verdict verdict, string words) =>
        Expect(verdict, words, With(flaw, $"{Add}, read: 'GET http://{{node}}/{{value}}'"));

    [Theory]
    [InlineData("none", "", Held, "a final read at n1")]
    [InlineData("lost", "", Broken, "1000002 was added but is missing")]
    [InlineData("twice", "", Broken, "1000002 was added once, but")]
    [InlineData("twice", "allow: duplicates", Held, "")]
    [InlineData("silent", "", Undecided, "not checked: the final data at n1")]
    public void A_queue_is_emptied(string flaw, string more, Verdict verdict, string words) =>
        Expect(verdict, words, With(flaw, $"{Add}, take: 'DELETE http://{{node}}/'") + $"\n{more}");

    [Theory]
    [InlineData("write: 'PUT http://n1/{value}', take: 'GET http://n1/'")]
    [InlineData(Add + ", take: 'GET http://n1/', read: 'GET http://n1/'")]
    public void Only_a_set_is_taken(string requests) =>
        Refuses("give the client `add` and `take`", With("none", requests));

    private string With(string flaw, string requests)
    {
        Write("server.py", Server);
        return $"nodes: {{ command: python3 -S server.py {flaw} }}\nclients: {{ {requests} }}\nfaults: none\nfor: 4s";
    }
}
