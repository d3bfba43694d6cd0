using System.Net;
using System.Net.Sockets;
using Faultline.Programs.Http;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;
using Microsoft.Win32.SafeHandles;

namespace Faultline.Programs.Live.Networks;

/// <summary>The sockets of the real kernel at which Faultline's own servers listen for a host.</summary>
internal sealed class LiveListeners(ProgramHost host, Doorbell bell) : IDisposable
{
    private const int Backlog = 4096;

    private readonly List<SafeFileHandle> _open = [];

    /// <summary>Listens at a TCP port of the host.</summary>
    /// <returns>An action that closes the port.</returns>
    public unsafe Action Listen(int port, Action<IOwnSocket> serve)
    {
        var listener = host.Sandbox.Keeper.CreateSocket(AF_INET, SOCK_STREAM);
        var on = 1;
        OwnCalls.Try(SystemCall.setsockopt, listener.Number, SOL_SOCKET, SO_REUSEADDR, (long)&on, sizeof(int));
        Listen(listener, new IPEndPoint(IPAddress.Any, port), serve);
        return listener.Dispose;
    }

    /// <summary>Replaces a temporary file by a Unix socket.</summary>
    public void Listen(string path, Action<IOwnSocket> serve)
    {
        var listener = OwnCalls.Open(SystemCall.socket, (int)AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC);
        File.Delete(path);
        Listen(listener, new UnixDomainSocketEndPoint(path), serve);
    }

    public void Dispose() => _open.ForEach(static socket => socket.Dispose());

    private void Listen(SafeFileHandle listener, EndPoint place, Action<IOwnSocket> serve)
    {
        _open.Add(listener);
        var address = place.Serialize();
        Launcher.Check(listener.Transfer(SystemCall.bind, address.Buffer.Span[..address.Size]), $"{place} is not free");
        OwnCalls.Try(SystemCall.listen, listener.Number, Backlog);
        bell.Watch(listener, () =>
        {
            var number = OwnCalls.Try(SystemCall.accept4, listener.Number, 0, 0, SOCK_NONBLOCK | SOCK_CLOEXEC);
            if (number < 0) return;
            _open.RemoveAll(static socket => socket.IsClosed);
            _open.Add(new SafeFileHandle((nint)number, ownsHandle: true));
            serve(new LiveSocket(host, bell, _open[^1]));
        });
    }
}
