using System.Net;

namespace Faultline.Programs;

/// <summary>The place of a container in the networks of an engine.</summary>
/// <remarks>
/// Containers reach each other only on a common network, and their names resolve only while they run. A host without
/// these options is the user's machine: it reaches all containers, and their published ports at <c>localhost</c>.
/// </remarks>
public sealed record NetworkOptions
{
    /// <summary>Gets its networks, each with the names that it has there. The first name is the container's.</summary>
    public IReadOnlyList<(string Network, IReadOnlyList<string> Names)> Networks { get; init; } = [];

    /// <summary>Gets more lines for its <c>/etc/hosts</c>. No address means that of the user's machine.</summary>
    public IReadOnlyList<(string Name, IPAddress? Address)> ExtraHosts { get; init; } = [];

    /// <summary>Gets the TCP ports of the user's machine that lead to it, each with its own port.</summary>
    public IReadOnlyList<(int Published, int Target)> Ports { get; init; } = [];

    /// <summary>Gets the container whose address and ports it shares; null if it has its own.</summary>
    public NodeId? SharedWith { get; init; }
}
