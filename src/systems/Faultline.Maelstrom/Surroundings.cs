using Faultline.Maelstrom.Measures;
using Faultline.Maelstrom.Services;

namespace Faultline.Maelstrom;

/// <summary>What the nodes and clients of one run share.</summary>
/// <param name="nodes">The number of nodes.</param>
/// <param name="hasServices">Whether there are services. In a lab, they would do the student's work.</param>
internal sealed class Surroundings(int nodes, bool hasServices)
{
    /// <summary>What programs can ask besides each other.</summary>
    public IReadOnlyDictionary<string, Service> Services { get; } =
        hasServices ? Service.CreateAll() : new Dictionary<string, Service>();

    /// <summary>The nodes whose program has finished its first start.</summary>
    public HashSet<NodeId> Started { get; } = [];

    public Arrivals Arrivals { get; } = new();

    public Storm Storm { get; } = new(nodes);
}
