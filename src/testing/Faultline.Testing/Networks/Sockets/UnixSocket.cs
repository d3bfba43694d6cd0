using System.Net;
using Faultline.Simulation.Transport;
using Faultline.Testing.Driving;
using Faultline.Testing.Hosts;

namespace Faultline.Testing.Networks.Sockets;

/// <summary>A socket between processes of one machine, whose address is a path: a stream over the host's loopback.</summary>
internal sealed class UnixSocket : StreamSocket
{
    public UnixSocket(HostProcess process, TcpSocket? accepted = null)
        : base(process, isV6: false, accepted) => Tcp.NoDelay = true;

    /// <summary>The path that it was bound to or connected with; empty if there is none.</summary>
    public string Path { get; private set; } = "";

    /// <summary>Takes a path.</summary>
    public NativeError Bind(string path)
    {
        if (Process.UnixPorts.ContainsKey(path)) return NativeError.AddressInUse;
        if (Bind(new IPEndPoint(IPAddress.Loopback, 0)) is not NativeError.Success and var error) return error;
        Process.UnixPorts.Add(Path = path, Local.Port);
        return NativeError.Success;
    }

    /// <summary>Connects to the listener at a path.</summary>
    public NativeError Connect(string path)
    {
        if (Process.UnixPorts.TryGetValue(path, out var port)) return Connect(Process.Host.Id, new IPEndPoint(IPAddress.Loopback, port));

        // If there is no such file, there is no listener yet.
        if (File.Exists(path)) RealNetwork.Find($"a connection to the Unix socket {path}");
        return NativeError.Refused;
    }

    public override void Close()
    {
        if (Process.UnixPorts.GetValueOrDefault(Path) == Local.Port) Process.UnixPorts.Remove(Path);
        base.Close();
    }

    protected override StreamSocket CreateAccepted(TcpSocket accepted) => new UnixSocket(Process, accepted);
}
