using Faultline.Maelstrom;
using Faultline.Simulation.Networks;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Exercises;

/// <summary>The settings of runs in which programs speak Maelstrom's protocol.</summary>
public static class MaelstromSettings
{
    /// <summary>Gets the mean time that a message takes in the original, which rounds each wait down to whole milliseconds.</summary>
    /// <param name="milliseconds">The value of its option <c>--latency</c>.</param>
    /// <returns>Half a millisecond less, unless the latency is below one.</returns>
    public static TimeSpan MeanLatencyOf(decimal milliseconds) =>
        TimeSpan.FromMilliseconds((double)(milliseconds < 1 ? milliseconds : milliseconds - 0.5m));

    /// <summary>Creates settings without faults and latencies.</summary>
    /// <param name="workload">What clients ask.</param>
    /// <param name="program">The program that is a node, with its arguments.</param>
    /// <param name="nodes">The number of nodes.</param>
    /// <param name="clients">The number of clients, each beside a node.</param>
    /// <param name="time">The time in which clients ask.</param>
    /// <param name="options">Further options of the system.</param>
    /// <returns>The settings.</returns>
    public static RunSettings Create(
        string workload, string program, int nodes, int clients, TimeSpan time, IReadOnlyDictionary<string, string> options) =>
        RunSetup.DefaultsOf("maelstrom") with
        {
            Nodes = nodes,
            Clients = clients,
            Duration = time + MaelstromSystem.SettlingOf(workload),
            Faults = "none",
            Latency = LatencyDistribution.Constant(TimeSpan.Zero),
            Links = [.. Enumerable.Range(1, clients).Select(client => new LinkSettings
            {
                // What clients notice is the work of the nodes alone.
                From = NodeId.Client(client),
                To = NodeId.Node(((client - 1) % nodes) + 1),
                Latency = LatencyDistribution.Constant(TimeSpan.Zero),
            })],
            Options = new SortedDictionary<string, string>(options.ToDictionary(), StringComparer.Ordinal)
            {
                [MaelstromSystem.WorkloadName] = workload,
                [MaelstromSystem.Program] = program,
                [MaelstromSystem.Folder] = Environment.CurrentDirectory,
            },
        };
}
