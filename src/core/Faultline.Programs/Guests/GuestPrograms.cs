using System.Buffers.Binary;
using System.Net;
using Faultline.Programs.Machines;
using Faultline.Programs.Sockets;
using Faultline.Simulation.Worlds;
using SocketAddress = Faultline.Programs.Sockets.SocketAddress;

namespace Faultline.Programs.Guests;

/// <summary>Programs on hosts of a simulated world in which other code runs, too. The world's faults strike them.</summary>
/// <remarks>
/// Programs run in steps of the world, between its other events, and reach other hosts only through its network. What they do to their own
/// host, such as connections to themselves and files, needs no one else.
/// </remarks>
public sealed class GuestPrograms : WorldObserver, IDisposable
{
    private readonly GuestNetwork _network;
    private readonly ProgramHosts _hosts;
    private readonly WorldTurns _turns;
    private readonly SortedDictionary<NodeId, Action<int>> _waiting = [];
    private readonly Dictionary<NodeId, uint> _addresses = [];

    /// <summary>Creates the place for programs; none runs yet.</summary>
    /// <param name="world">The simulated world.</param>
    /// <param name="network">Its network.</param>
    /// <param name="output">Takes what programs write to their standard output and standard error.</param>
    /// <exception cref="ProgramException">This machine cannot run programs in a simulation; the message says why.</exception>
    public GuestPrograms(World world, GuestNetwork network, Action<ProgramOutput> output)
    {
        ArgumentNullException.ThrowIfNull(world);
        if (MachineCheck.Result.Obstacle is { } obstacle) throw new ProgramException(obstacle);
        _network = network;
        _hosts = new ProgramHosts(world, output, calls: null, this, CancellationToken.None);
        _turns = new WorldTurns(_hosts, TellEnds);
        world.Observe(this);
    }

    /// <summary>Gets a sentence that says why this run may not repeat; null if it does.</summary>
    public string? Warning => _hosts.Runner.Warning;

    private LocalNetwork Network => _hosts.Machine.Network;

    /// <summary>Starts the program of a host. A host keeps its files until the run ends.</summary>
    /// <param name="host">The host, which is up.</param>
    /// <param name="program">The program; the same each time.</param>
    /// <param name="names">The names of hosts, as lines of <c>/etc/hosts</c>.</param>
    /// <param name="ended">Called with the program's exit code, unless a fault has ended it.</param>
    /// <exception cref="ProgramException">The program cannot be started; the message says why.</exception>
    public void Start(NodeId host, ProgramOptions program, string names, Action<int> ended)
    {
        ArgumentNullException.ThrowIfNull(program);
        _turns.Do(() =>
        {
            var own = _hosts.Programs.GetValueOrDefault(host) ?? _hosts.Add(host, program, names);
            own.Host.Address = _addresses.GetValueOrDefault(host, own.Host.Address);
            own.Start();
            _waiting[host] = ended;
        });
    }

    /// <summary>Sets the address that a host has from the next start of its program on.</summary>
    /// <param name="host">The host.</param>
    /// <param name="address">The IPv4 address.</param>
    public void SetAddress(NodeId host, IPAddress address) =>
        _addresses[host] = ToAddress(new IPEndPoint(address, 0)).Ip;

    /// <summary>Asks the program of a host to end (SIGTERM).</summary>
    /// <param name="host">The host.</param>
    public void Stop(NodeId host) => _turns.Do(() => _hosts.Programs.GetValueOrDefault(host)?.Stop());

    /// <summary>Changes the names of hosts that programs find.</summary>
    /// <param name="names">The names of hosts, as lines of <c>/etc/hosts</c>.</param>
    public void Rename(string names) => _turns.Do(() =>
    {
        foreach (var program in _hosts.Programs.Values) program.Host.Sandbox.WriteNames(names);
    });

    /// <summary>Connects code of the simulation with a program that accepts connections.</summary>
    /// <param name="host">The program's host.</param>
    /// <param name="port">The program's port.</param>
    /// <param name="from">The address that the program sees.</param>
    /// <returns>The other end of its connection; null if no program listens.</returns>
    public GuestStream? Connect(NodeId host, int port, IPEndPoint from)
    {
        ArgumentNullException.ThrowIfNull(from);
        var own = _hosts.Programs[host].Host;
        return Change(() => Network.Find<StreamSocket>(own, AddressOf(own, port)) is { } listener
            ? new GuestStream(this, listener.Offer(ToAddress(from)))
            : null);
    }

    /// <summary>Gives a datagram to the program that receives at a port, if there is one.</summary>
    /// <param name="host">The program's host.</param>
    /// <param name="port">The program's port.</param>
    /// <param name="from">The sender.</param>
    /// <param name="content">The bytes.</param>
    public void Receive(NodeId host, int port, IPEndPoint from, ReadOnlyMemory<byte> content)
    {
        ArgumentNullException.ThrowIfNull(from);
        var own = _hosts.Programs[host].Host;
        Change(() => Network.Find<DatagramSocket>(own, AddressOf(own, port))
            ?.Arrive(content.ToArray(), ToAddress(from)));
    }

    public override void OnDown(TimeSpan time, NodeId node)
    {
        // The owner of the programs has heard it first, and has ended them.
        if (_hosts.Programs.ContainsKey(node)) _turns.Do(() => _waiting.Remove(node));
    }

    /// <summary>Ends all programs.</summary>
    public void Dispose() => _hosts.Dispose();

    /// <summary>Changes something that programs may wait for.</summary>
    internal void Change(Action change)
    {
        try
        {
            change();
        }
        catch (InvariantViolationException violation)
        {
            throw ProgramException.Of(violation);
        }

        _turns.Arrange(_hosts.Machine.World.Events.Now);
    }

    /// <summary>Changes something that programs may wait for.</summary>
    internal T Change<T>(Func<T> change)
    {
        var result = default(T);
        Change(() => { result = change(); });
        return result!;
    }

    /// <summary>Turns what happens to programs at a time into a step of the world.</summary>
    internal Action Step(Action action) => () => _turns.Do(action);

    /// <summary>Runs code of the simulation when the program's present step is over.</summary>
    internal void RunLater(ProgramHost host, Action action) =>
        _network.Run(host.Host.Id, new TimeSpan(_turns.Present), action);

    /// <summary>A program wants a connection to another host.</summary>
    internal void Connect(StreamSocket socket)
    {
        var (host, address) = (socket.Host, ToEndPoint(socket.Peer));
        RunLater(host, () => _network.Connect(host.Host.Id, address, new GuestRequest(this, socket)));
    }

    /// <summary>A program sends a datagram to another host.</summary>
    internal void Send(ProgramHost host, int port, SocketAddress to, byte[] content) =>
        RunLater(host, () => _network.Send(host.Host.Id, port, ToEndPoint(to), content));

    /// <summary>Other hosts can reach a port from now on.</summary>
    internal void Open(SimulatedSocket socket)
    {
        var (host, port, isStream) = (socket.Host, socket.Own.Port, socket is StreamSocket);
        RunLater(host, () => _network.Open(host.Host.Id, port, isStream));
    }

    /// <summary>Other hosts cannot reach a port any more.</summary>
    internal void Close(SimulatedSocket socket)
    {
        var (host, port, isStream) = (socket.Host, socket.Own.Port, socket is StreamSocket);
        RunLater(host, () => _network.Close(host.Host.Id, port, isStream));
    }

    private static SocketAddress AddressOf(ProgramHost host, int port) => new(AF_INET, host.Address, port);

    private static SocketAddress ToAddress(IPEndPoint point) =>
        new(AF_INET, BinaryPrimitives.ReadUInt32BigEndian(point.Address.GetAddressBytes()), point.Port);

    private static IPEndPoint ToEndPoint(SocketAddress address) =>
        new(BinaryPrimitives.ReverseEndianness(address.Ip), address.Port);

    private void TellEnds()
    {
        foreach (var (id, ended) in _waiting.ToArray())
        {
            if (_hosts.Programs[id].Exit is not { } exit) continue;
            _waiting.Remove(id);
            RunLater(_hosts.Programs[id].Host, () => ended(exit.ExitCode));
        }
    }
}
