using System.Net;
using System.Net.WebSockets;
using Faultline.Fuzzer.Engine;
using Faultline.Fuzzer.Nodes;
using Faultline.Internet.Arena.Wire;
using Faultline.Serving.Arena;

namespace Faultline.Fuzzer.Served;

/// <summary><c>serve offload</c>: sound files over HTTP, and datagrams to its servers.</summary>
internal sealed class ServedOffloadTarget : ServerTarget
{
    private const string Upload = "POST / HTTP/1.1\nHost: a\nConnection: close\n";

    private readonly DirectoryInfo _programs = Directory.CreateTempSubdirectory();

    /// <summary>The real recognizer takes a thousand times as long as the server, so one that hears nothing takes its place.</summary>
    public ServedOffloadTarget()
    {
        var program = Path.Combine(_programs.FullName, "pocketsphinx_batch");
        File.WriteAllText(program, "#!/bin/sh\n: > texts\n");
        if (!OperatingSystem.IsWindows()) File.SetUnixFileMode(program, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        Environment.SetEnvironmentVariable("PATH", _programs.FullName + Path.PathSeparator + Environment.GetEnvironmentVariable("PATH"));
    }

    public override IEnumerable<Packet[]> Samples =>
    [
        [Packet.Text($"{Upload}Content-Length: {WavTarget.Sample.Length}\n\n", 1), new Packet(WavTarget.Sample)],
        [Packet.Text($"{Upload}Transfer-Encoding: chunked\n\n4\nRIFF\n0\n\n", 1)], [Packet.Text($"{Upload}Content-Length: 99999999\n\n", 1)],
        [Packet.Text("GET / HTTP/1.0\n\n", 1)], .. new SpeechTarget().Samples.Select(static input => new[] { input[^1] with { From = 2 } }),
    ];

    public override void Dispose()
    {
        base.Dispose();
        _programs.Delete(recursive: true);
    }

    protected override (IAsyncDisposable Server, Task Failed) Start() => Serve("offload", 1, []);

    protected override void Send(Packet[] input)
    {
        if (IsStream(input)) Wire.Request(Addresses[0], input.Select(static packet => packet.Bytes));
        else Post(input, Addresses[1]);
        Require(Wire.Request(Addresses[0], ["GET / HTTP/1.0\r\n\r\n"u8.ToArray()], Wire.Patience), "the page answers nobody any more");
    }
}

/// <summary><c>arena</c>: its pages, their WebSockets, and datagrams.</summary>
internal sealed class ServedArenaTarget : ServerTarget
{
    private const int Socket = 2;

    public override IEnumerable<Packet[]> Samples =>
    [
        [Packet.Text("GET / HTTP/1.1\nHost: localhost:1\nOrigin: http://localhost:1\n\n", 1)], [Packet.Text("GET /arena.css HTTP/1.1\nHost: [::1]\n\n", 1)],
        [Packet.Text("GET /play HTTP/1.1\nHost: localhost\nConnection: Upgrade\nUpgrade: websocket\nSec-WebSocket-Version: 13\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\n\n", 1)],
        [
            Packet.Text("""{"plays":true,"key":"a","lastKey":"b","compensates":false}""", Socket), new Packet(Packets.Hello(1), To: 1),
            Packet.Text("""{"link":{"latency":1,"jitter":1,"loss":10,"duplication":10}}"""), new Packet(Packets.Hello(2), To: 1),
        ],
        [new Packet(Packets.Hello(1)), new Packet(Packets.Closed(1))],
    ];

    protected override (IAsyncDisposable Server, Task Failed) Start()
    {
        var site = ArenaSite.StartAsync(new IPEndPoint(IPAddress.Loopback, 0), bots: 0, new LinkSettings(0, 0, 0, 0), datagramPort: 0).GetAwaiter().GetResult();
        Addresses = [new IPEndPoint(IPAddress.Loopback, site.Address.Port), site.DatagramAddress!];
        return (site, site.Failed);
    }

    protected override void Send(Packet[] input)
    {
        if (IsStream(input)) Wire.Request(Addresses[0], input.Select(static packet => packet.Bytes));
        else if (input[0].From % 4 == Socket) PlayAsync(input).GetAwaiter().GetResult();
        else Post(input, Addresses[1]);
    }

    private async Task PlayAsync(Packet[] input)
    {
        using var socket = new ClientWebSocket { Options = { Proxy = null } };
        using var patience = new CancellationTokenSource(Wire.Patience);
        await socket.ConnectAsync(new Uri($"ws://{Addresses[0]}/play"), patience.Token);
        try
        {
            foreach (var packet in input)
                await socket.SendAsync(packet.Bytes, packet.To % 2 == 0 ? WebSocketMessageType.Text : WebSocketMessageType.Binary, packet.Pause % 4 != 3, patience.Token);
            await socket.CloseAsync(WebSocketCloseStatus.NormalClosure, null, patience.Token);
        }
        catch (WebSocketException)
        {
            // The server may hang up.
        }
    }
}
