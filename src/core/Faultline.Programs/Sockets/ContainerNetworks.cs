using System.Net;
using Faultline.Programs.Machines;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Sockets;

/// <summary>The networks of a container engine: who reaches whom, by which names, and through which ports.</summary>
/// <param name="random">Orders the addresses of a name.</param>
/// <param name="usersMachine">The address of the user's machine.</param>
internal sealed class ContainerNetworks(Prng random, IPAddress usersMachine)
{
    private readonly List<Member> _members = [];

    /// <summary>Adds a host.</summary>
    /// <param name="host">The host.</param>
    /// <param name="options">Its networks; null if it is no container.</param>
    /// <param name="hasName">Tells whether its names resolve now.</param>
    public void Add(ProgramHost host, NetworkOptions? options, Func<bool> hasName)
    {
        var member = new Member(host, options, hasName);
        _members.Add(member);
        host.Stack.IsNeighbor = true;
        host.Stack.Hears = other => other == host.Host.Id || Common(member, Find(other)).Any();
        if (options?.SharedWith is { } owner) NetworkStack.Of(host.Machine.World, owner).IsShared = true;
    }

    /// <summary>Gets the host whose address and ports the programs of a host use.</summary>
    public ProgramHost OwnerOf(ProgramHost host) =>
        Find(host.Host.Id).Options?.SharedWith is { } owner ? Find(owner).Host : host;

    /// <summary>Gets the names that a container can resolve now; null for a host that is none.</summary>
    /// <remarks>Like Docker's, they come in another order each time, which spreads the load over replicas.</remarks>
    public (uint Address, IEnumerable<string> Names)[]? NamesFor(ProgramHost host)
    {
        if (Find(host.Host.Id) is not { Options: not null } asker) return null;
        (uint, IEnumerable<string>)[] all =
        [
            .. _members.Where(static other => other.Options is null || other.HasName())
                .Select(other => (other.Host.Address, Common(asker, other).SelectMany(static names => names))),
        ];
        random.Shuffle(all.AsSpan());
        return all;
    }

    /// <summary>Gets the ports that are published on a host: all on the user's machine, and none elsewhere.</summary>
    public IEnumerable<int> PublishedOn(ProgramHost host) => Find(host.Host.Id).Options is not null ? [] : _members
        .SelectMany(static member => member.Options?.Ports ?? []).Select(static port => port.Published).Distinct();

    /// <summary>Gets where a connection to a published port leads; null if an address is none.</summary>
    public Endpoint? Forward(ProgramHost host, Endpoint target)
    {
        var isUsers = Find(host.Host.Id).Options is null && host.Has(target);
        if (!isUsers && target.Address != Endpoint.Of(usersMachine, 0).Address) return null;
        return _members.SelectMany(member => (member.Options?.Ports ?? []).Where(port => port.Published == target.Port)
            .Select(port => (Endpoint?)Endpoint.OfV4(member.Host.Address, port.Target))).FirstOrDefault();
    }

    /// <summary>Gets the names that another host has in each network that it shares with one.</summary>
    private static IEnumerable<IEnumerable<string>> Common(Member one, Member other) => other.Options is null
        ? one.Options is { Networks: [] } ? [] : [[other.Host.Name, $"{other.Host.Host.Id}"]]
        : other.Options.Networks
            .Where(network => one.Options?.Networks.Any(own => own.Network == network.Network) ?? true)
            .Select(static network => network.Names.Select(name => $"{name}.{network.Network}").Concat(network.Names));

    private Member Find(NodeId id) => _members.Find(member => member.Host.Host.Id == id)!;

    private sealed record Member(ProgramHost Host, NetworkOptions? Options, Func<bool> HasName);
}
