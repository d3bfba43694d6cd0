using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using Faultline.Programs.Machines;
using Faultline.Programs.Sockets;
using Faultline.Programs.Tracing;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Live.Networks;

/// <summary>Serves a live host as a container engine does: with names, and with a proxy for published ports.</summary>
internal sealed class HostServices : IDisposable
{
    private const int AddressSize = 16;

    private readonly ProgramHost _host;
    private readonly List<Socket> _sockets = [];
    private readonly CancellationTokenSource _end = new();

    public HostServices(ProgramHost host, Doorbell bell)
    {
        _host = host;
        var names = Bind(SOCK_DGRAM, NameServer.Address.ToIPEndPoint());
        bell.Watch(names.SafeHandle, () => AnswerQuery(names.SafeHandle));
        foreach (var port in host.Machine.Network.Containers?.PublishedOn(host) ?? [])
        {
            var listener = Bind(SOCK_STREAM, new IPEndPoint(IPAddress.Any, port));
            listener.Listen();
            bell.Watch(listener.SafeHandle, () => Forward(listener, port));
        }
    }

    public void Dispose()
    {
        _end.Cancel();
        _end.Dispose();
        _sockets.ForEach(static socket => socket.Dispose());
    }

    /// <summary>A failure on one side resets the other.</summary>
    private static async Task RelayAsync(Socket client, Socket server, IPEndPoint target, CancellationToken end)
    {
        using (client)
        using (server)
        {
            try
            {
                await server.ConnectAsync(target, end).ConfigureAwait(false);
                Task[] both = [CopyAsync(client, server, end), CopyAsync(server, client, end)];
                await foreach (var one in Task.WhenEach(both).ConfigureAwait(false)) await one.ConfigureAwait(false);
            }
            catch (Exception error) when (error is SocketException or OperationCanceledException)
            {
                client.LingerState = server.LingerState = new LingerOption(enable: true, seconds: 0);
            }
        }
    }

    private static async Task CopyAsync(Socket from, Socket to, CancellationToken end)
    {
        var bytes = new byte[1 << 16];
        while (await from.ReceiveAsync(bytes, end).ConfigureAwait(false) is > 0 and var count)
            await to.SendAsync(bytes.AsMemory(0, count), end).ConfigureAwait(false);
        to.Shutdown(SocketShutdown.Send);
    }

    private Socket Create(int kind)
    {
        using var handle = _host.Sandbox.Keeper.CreateSocket(AF_INET, kind);
        var socket = new Socket(new SafeSocketHandle((nint)handle.Number, ownsHandle: true));
        handle.SetHandleAsInvalid();
        return socket;
    }

    private Socket Bind(int kind, IPEndPoint address)
    {
        _sockets.Add(Create(kind));
        _sockets[^1].Bind(address);
        return _sockets[^1];
    }

    private void AnswerQuery(SafeHandle socket)
    {
        Span<byte> query = stackalloc byte[4096];
        Span<byte> asker = stackalloc byte[AddressSize];
        if (socket.ReceiveFrom(query, asker) is >= 0 and var length
            && NameServer.Answer(_host, query[..(int)length]) is { } response)
            socket.SendTo(response, asker);
    }

    private void Forward(Socket listener, int port)
    {
        var accepted = OwnCalls.Try(SystemCall.accept4, listener.SafeHandle.Number, 0, 0, SOCK_CLOEXEC);
        if (accepted < 0) return;
        var target = _host.Machine.Network.Containers!.Forward(_host, Endpoint.OfV4(_host.Address, port))!.Value;
        var (client, server) = (new Socket(new SafeSocketHandle((nint)accepted, true)), Create(SOCK_STREAM));
        client.NoDelay = server.NoDelay = true;
        _ = RelayAsync(client, server, target.ToIPEndPoint(), _end.Token);
    }
}
