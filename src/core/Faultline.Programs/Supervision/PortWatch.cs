using Faultline.Programs.Machines;

namespace Faultline.Programs.Supervision;

/// <summary>
/// Keeps the TCP ports at which a host has served other hosts, and must serve again after the faults.
/// </summary>
/// <remarks>
/// Those are the ports that it opens before the first fault, or else its first one. A port that the kernel has chosen
/// does not count, nor one that a program gives up on purpose while the host serves at another. Whoever knows better
/// can name the <see cref="Required"/> ones.
/// </remarks>
internal sealed class PortWatch
{
    private readonly ProgramHost _host;
    private readonly SortedDictionary<int, Port> _ports = [];

    public PortWatch(ProgramHost host) => (_host, host.PortChanged) = (host, OnChanged);

    /// <summary>Gets when it first listened; null if it never has.</summary>
    public long? FirstOpened { get; private set; }

    /// <summary>Gets those at which it listens now.</summary>
    public IEnumerable<int> Open => _ports.Keys.Where(port => Listens(port));

    /// <summary>Gets those at which it must listen, and does not.</summary>
    public IEnumerable<int> Missing => Required.Count > 0
        ? Required.Where(port => !Listens(port))
        : _ports.Where(port => !Listens(port.Key) && !IsGivenUp(port.Value)).Select(static port => port.Key);

    /// <summary>Gets or sets exactly the ports that must come back. Default: none, for the usual rule.</summary>
    public IReadOnlyList<int> Required { get; set; } = [];

    /// <summary>Gets whether it has taken over a port since the faults began, as a new leader does.</summary>
    public bool HasTakenOver(int port) =>
        Listens(port) && _ports.GetValueOrDefault(port) is null or { Early: not null };

    /// <summary>The host runs another version, which may serve at other ports.</summary>
    public void OnUpgrade()
    {
        foreach (var port in _ports.Values) port.IsOptional = true;
    }

    private bool Listens(int? port) => _host.Machine.Network.IsListening(_host, port);

    private bool IsGivenUp(Port port) => Listens(null)
        ? port.Early is not null || port.IsOptional || Outlives(port)
        : port.Early is { HasEnded: false } or { ExitCode: 0 };

    /// <summary>Runtimes close their sockets on the way out, also after an exception.</summary>
    private bool Outlives(Port port) => port.Closed is var (owner, time)
        && (owner.HasEnded ? owner.EndedAt : _host.Machine.Now) - time > Machine.Second;

    private void OnChanged(int number, ProgramProcess owner, bool isOpen)
    {
        var (machine, isEarly) = (_host.Machine, !_host.Machine.World.HaveFaultsBegun);
        if (isOpen)
        {
            FirstOpened ??= machine.Now;
            if (isEarly || _ports.Count == 0) _ports[number] = new Port();
        }
        else if (_ports.TryGetValue(number, out var port) && !Listens(number))
        {
            (port.IsOptional, port.Closed) = (port.IsOptional || Outlives(port), (owner, machine.Now));
            if (isEarly) port.Early = owner;
        }
    }

    private sealed class Port
    {
        /// <summary>Gets or sets the process whose socket was closed last, and when.</summary>
        public (ProgramProcess Owner, long Time)? Closed { get; set; }

        /// <summary>Gets or sets that process, if the port has been closed since before the first fault.</summary>
        public ProgramProcess? Early { get; set; }

        /// <summary>Gets or sets whether another port can take its place.</summary>
        public bool IsOptional { get; set; }
    }
}
