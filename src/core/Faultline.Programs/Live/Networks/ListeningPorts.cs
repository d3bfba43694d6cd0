using Faultline.Programs.Machines;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Live.Networks;

/// <summary>The TCP ports at which a live host accepts connections from other hosts.</summary>
internal sealed class ListeningPorts(ProgramHost host)
{
    /// <summary>The ports that the kernel chooses in a new network namespace (<c>ip_local_port_range</c>).</summary>
    private const int FirstChosen = 32_768, LastChosen = 60_999;

    private readonly Dictionary<int, ProgramProcess> _owners = [];

    /// <summary>Gets whether it listens at a port; for null, at any.</summary>
    public bool Has(int? port) => port is { } number ? _owners.ContainsKey(number) : _owners.Count > 0;

    /// <summary>A process has ended.</summary>
    public void OnEnded(ProgramProcess process)
    {
        if (_owners.ContainsValue(process)) Look();
    }

    /// <summary>Asks the kernel, and tells the host of changes.</summary>
    /// <param name="opener">The process that has just begun to listen; null for none.</param>
    public void Look(ProgramProcess? opener = null)
    {
        if (opener is null && _owners.Count == 0) return;
        var open = KernelSocket.AllOf(host).Where(static row => row is { State: TcpState.Listen, IsLocal: false })
            .Select(static row => row.Port).ToHashSet();
        foreach (var (port, owner) in _owners.Where(one => !open.Contains(one.Key)).ToList())
        {
            _owners.Remove(port);
            Tell(port, owner, isOpen: false);
        }

        foreach (var port in open)
            if (opener is not null && _owners.TryAdd(port, opener))
                Tell(port, opener, isOpen: true);
    }

    private void Tell(int port, ProgramProcess owner, bool isOpen)
    {
        if (port is < FirstChosen or > LastChosen) host.PortChanged?.Invoke(port, owner, isOpen);
    }
}
