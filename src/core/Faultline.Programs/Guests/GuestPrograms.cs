using System.Net;
using Faultline.Programs.Machines;
using Faultline.Programs.Supervision;
using Faultline.Simulation.Clocks;
using Faultline.Simulation.Transport;
using Faultline.Simulation.Worlds;

namespace Faultline.Programs.Guests;

/// <summary>Programs on hosts of a simulated world in which other code runs, too. The world's faults strike them.</summary>
/// <remarks>Programs run in steps of the world, between its other events.</remarks>
public sealed class GuestPrograms : WorldObserver, IDisposable
{
    internal const string Advice = "Use Simulation.AddProgram of Faultline.Testing, whose hosts all have the same TCP.";

    private readonly ProgramHosts _hosts;
    private readonly WorldTurns _turns;
    private readonly SortedDictionary<NodeId, Action<int>> _waiting = [];
    private readonly Action<NodeId, TimeSpan, Action> _runLater;

    /// <summary>Creates the place for programs; none runs yet.</summary>
    /// <param name="world">The simulated world.</param>
    /// <param name="network">Its network.</param>
    /// <param name="output">Takes what programs write to their standard output and standard error.</param>
    /// <exception cref="ProgramException">This machine cannot run programs in a simulation; the message says why.</exception>
    [Obsolete(Advice)]
    public GuestPrograms(World world, GuestNetwork network, Action<ProgramOutput> output)
        : this(world, output, network.Run) => _hosts.Machine.Network.Gateway = new GuestGateway(this, network);

    /// <summary>Creates the place for programs in a world whose links carry the packets of kernels.</summary>
    /// <param name="world">The simulated world.</param>
    /// <param name="output">Takes what programs write to their standard output and standard error.</param>
    /// <param name="runLater">Runs code that belongs to a host at a time, unless the host is down by then.</param>
    internal GuestPrograms(World world, Action<ProgramOutput> output, Action<NodeId, TimeSpan, Action> runLater)
    {
        ArgumentNullException.ThrowIfNull(world);
        if (MachineCheck.Result.Obstacle is { } obstacle) throw new ProgramException(obstacle);
        _runLater = runLater;
        _hosts = new ProgramHosts(world, output, calls: null, CancellationToken.None, SimulatedClock.Epoch);
        _hosts.Machine.Turns = _turns =
            new WorldTurns(_hosts.Machine, (ThreadRunner)_hosts.Runner, _hosts.Do, TellEnds);
        world.Observe(this);
    }

    /// <summary>Gets a sentence that says why this run may not repeat; null if it does.</summary>
    public string? Warning => _hosts.Runner.Warning;

    /// <summary>Gets what programs have used that the simulator lacks or only pretends.</summary>
    public IReadOnlyList<ProgramDifference> Differences => _hosts.Machine.Differences.All;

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
            (_hosts.Programs.GetValueOrDefault(host) ?? _hosts.Add(host, program, names)).Start();
            _waiting[host] = ended;
        });
    }

    /// <summary>Asks the program of a host to end (SIGTERM).</summary>
    /// <param name="host">The host.</param>
    public void Stop(NodeId host) => _turns.Do(() => _hosts.Programs.GetValueOrDefault(host)?.Stop());

    /// <summary>Changes the names of hosts that programs find.</summary>
    /// <param name="names">The names of hosts, as lines of <c>/etc/hosts</c>.</param>
    public void Rename(string names) => _turns.Do(() =>
    {
        foreach (var program in _hosts.Programs.Values) program.Host.WriteNames(names);
    });

    /// <summary>Connects code of the simulation with a program that accepts connections.</summary>
    /// <param name="host">The program's host.</param>
    /// <param name="port">The program's port.</param>
    /// <param name="from">The address that the program sees.</param>
    /// <returns>The other end of its connection; null if no program listens.</returns>
    [Obsolete(Advice)]
    public GuestStream? Connect(NodeId host, int port, IPEndPoint from) =>
        ((GuestGateway)_hosts.Machine.Network.Gateway!).Connect(_hosts.Programs[host].Host, port, from);

    /// <summary>Gives a datagram to the program that receives at a port, if there is one.</summary>
    /// <param name="host">The program's host.</param>
    /// <param name="port">The program's port.</param>
    /// <param name="from">The sender.</param>
    /// <param name="content">The bytes.</param>
    [Obsolete(Advice)]
    public void Receive(NodeId host, int port, IPEndPoint from, ReadOnlyMemory<byte> content)
    {
        ArgumentNullException.ThrowIfNull(from);
        var own = _hosts.Programs[host].Host;
        own.Udp.Deliver(new Datagram(from.Port, port, content)
        {
            FromAddress = Endpoint.Of(from.Address, 0).Address,
            ToAddress = Endpoint.OfV4(own.Address, 0).Address,
        });
    }

    public override void OnDown(TimeSpan time, NodeId node)
    {
        // The owner of the programs has heard it first, and has ended them.
        if (_hosts.Programs.ContainsKey(node)) _turns.Do(() => _waiting.Remove(node));
    }

    /// <summary>Ends all programs.</summary>
    public void Dispose() => _hosts.Dispose();

    /// <summary>Tells of the first failure of each assertion inside programs, as code of its host.</summary>
    internal void OnFailedAssertion(Action<NodeId, string> tell) => _hosts.Machine.Assertions.Failed =
        (host, words) => RunLater(_hosts.Programs[host].Host, () => tell(host, words));

    /// <summary>Runs code of the simulation when the program's present step is over.</summary>
    internal void RunLater(ProgramHost host, Action action) =>
        _runLater(host.Host.Id, new TimeSpan(_turns.Present), action);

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
