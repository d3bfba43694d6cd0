using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace Faultline.Cli.Tests.Images;

/// <summary>A registry on loopback with one image, <c>team/app:1</c>, behind an index of two platforms.</summary>
/// <remarks>It has threads of its own: other tests block those of the pool for longer than a client waits.</remarks>
internal sealed class TestRegistry : IDisposable
{
    private const string IndexType = "application/vnd.oci.image.index.v1+json",
        ManifestType = "application/vnd.oci.image.manifest.v1+json";

    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly ConcurrentDictionary<string, (byte[] Bytes, string Type)> _content = [];

    public TestRegistry()
    {
        _listener.Start();
        Host = $"{_listener.LocalEndpoint}";
        Begin(Serve);
    }

    public string Host { get; }

    public string Image => $"{Host}/team/app:1";

    /// <summary>Gets the user and password, in Base64, for which it gives a token; null if it needs none.</summary>
    public string? Login { get; init; }

    /// <summary>Gets or sets what happens before a layer is sent.</summary>
    public Action? BeforeLayer { get; set; }

    /// <summary>
    /// Gets what goes wrong with the next layers: a status with its headers, or <c>cut</c> for a broken connection.
    /// </summary>
    public ConcurrentQueue<string> Troubles { get; } = [];

    /// <summary>Gets whether its responses name the digest of their content.</summary>
    public bool NamesDigests { get; init; } = true;

    /// <summary>Gives the tag to an image. Former ones keep their digests.</summary>
    public void Push(TestImage image)
    {
        var (blobs, manifest) = image.Pack();
        foreach (var (digest, bytes) in blobs)
            _content[digest] = (bytes, digest == manifest ? ManifestType : "application/octet-stream");
        string Entry(string digest, string architecture) => $$$"""
            {"mediaType":"{{{ManifestType}}}","digest":"{{{digest}}}","size":{{{blobs[manifest].Length}}},
            "platform":{"os":"linux","architecture":"{{{architecture}}}"}}
            """;
        var (foreign, own) = (Entry(TestImage.DigestOf([]), "riscv64"), Entry(manifest, image.Architecture));
        var index = Encoding.UTF8.GetBytes(
            $$"""{"schemaVersion":2,"manifests":[{{foreign}},{{own}}]}""");
        _content["1"] = _content[TestImage.DigestOf(index)] = (index, IndexType);
    }

    public void Dispose() => _listener.Dispose();

    private static void Begin(Action work) =>
        Task.Factory.StartNew(work, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    private void Serve()
    {
        while (_listener.AcceptTcpClient() is var client) Begin(() => Answer(client));
    }

    private void Answer(TcpClient client)
    {
        using var closed = client;
        var stream = client.GetStream();
        var (reader, lines) = (new StreamReader(stream), new List<string>());
        while (reader.ReadLine() is { Length: > 0 } line) lines.Add(line);
        var path = lines[0].Split(' ')[1];
        var (status, headers, body) = ("404 Not Found", "", Array.Empty<byte>());
        if (path.StartsWith("/token", StringComparison.Ordinal))
            (status, body) = lines.Contains($"Authorization: Basic {Login}")
                ? ("200 OK", """{"token":"granted"}"""u8.ToArray())
                : ("401 No", []);
        else if (Login is not null && !lines.Contains("Authorization: Bearer granted"))
            (status, headers) =
                ("401 No", $"WWW-Authenticate: Bearer realm=\"http://{Host}/token\",service=\"test\"\r\n");
        else if (path.StartsWith("/v2/team/app/", StringComparison.Ordinal)
            && _content.TryGetValue(path.Split('/')[^1], out var found))
            (status, headers, body) = ("200 OK", $"Content-Type: {found.Type}\r\n"
                + (NamesDigests ? $"Docker-Content-Digest: {TestImage.DigestOf(found.Bytes)}\r\n" : ""), found.Bytes);

        // A real registry is never so quick that its answer is there before the client waits for it.
        if (status == "401 No") Thread.Sleep(200);
        if (body is [0x1f, ..]) BeforeLayer?.Invoke();
        var trouble = body is [0x1f, ..] && Troubles.TryDequeue(out var next) ? next : null;
        if (trouble is not (null or "cut"))
            (status, headers, body) = (trouble, "", """{"errors":[{"code":"X","message":"log in"}]}"""u8.ToArray());
        stream.Write(Encoding.ASCII.GetBytes(
            $"HTTP/1.1 {status}\r\n{headers}Content-Length: {body.Length}\r\nConnection: close\r\n\r\n"));
        if (!lines[0].StartsWith("HEAD", StringComparison.Ordinal)) stream.Write(trouble == "cut" ? body[..9] : body);
    }
}
