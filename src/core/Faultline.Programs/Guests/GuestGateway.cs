using System.Net;
using Faultline.Programs.Machines;
using Faultline.Programs.Sockets;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Guests;

/// <summary>
/// Joins the kernels of programs with a <see cref="GuestNetwork"/>: its addresses become the host's own.
/// </summary>
/// <param name="programs">The programs.</param>
/// <param name="network">The network.</param>
[Obsolete(GuestPrograms.Advice)]
internal sealed class GuestGateway(GuestPrograms programs, GuestNetwork network) : IGateway
{
    public void Attach(ProgramHost host)
    {
        var asked = new HashSet<ulong>();
        host.Stack.Gateway = request =>
        {
            if (host.Has(request.To()) || !request.To().IsV4) return false;
            if (!asked.Add(request.Connection)) return true;
            var answer = new GuestRequest(programs, host, request);
            programs.RunLater(host, () => network.Connect(host.Host.Id, request.To().ToIPEndPoint(), answer));
            return true;
        };
        host.Stack.Datagrams += (_, datagram) =>
        {
            if (host.Has(datagram.To()) || !datagram.To().IsV4) return;
            programs.RunLater(host,
                () => network.Send(host.Host.Id, datagram.FromPort, datagram.To().ToIPEndPoint(), datagram.Bytes));
        };
    }

    public void Change(SimulatedSocket socket, bool isOpen)
    {
        var (id, port, isStream) = (socket.Host.Host.Id, socket.Own.Port, socket.IsStream);
        programs.RunLater(
            socket.Host, isOpen ? () => network.Open(id, port, isStream) : () => network.Close(id, port, isStream));
    }

    /// <inheritdoc cref="GuestPrograms.Connect"/>
    public GuestStream? Connect(ProgramHost host, int port, IPEndPoint from)
    {
        var socket = new TcpSocket(host.Stack, new TcpOptions { NoDelay = true, ReusesAddress = true });
        socket.Bind(Endpoint.Of(from.Address, from.Port));
        socket.Connect(host.Host.Id, Endpoint.Of(from.Address, 0).Address, Endpoint.OfV4(host.Address, port));
        host.Stack.Flush();
        if (socket.State != TcpState.Close) return new GuestStream(programs, host, socket);
        socket.Close();
        return null;
    }
}
