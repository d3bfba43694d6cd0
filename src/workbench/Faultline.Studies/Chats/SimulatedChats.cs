using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Chats;

/// <summary>Runs the chat comparison in the simulator: both architectures with the same seed and its faults.</summary>
public static class SimulatedChats
{
    /// <summary>The faults that real processes support too.</summary>
    private const string Faults = "crash,pause,partition";

    /// <summary>Runs one architecture.</summary>
    /// <param name="isReplicated">Whether to run the replicated architecture; otherwise the hosted one.</param>
    /// <param name="users">The number of users.</param>
    /// <param name="rate">The rate of all users together, in operations per second.</param>
    /// <param name="duration">The duration in virtual time.</param>
    /// <param name="seed">The seed.</param>
    /// <param name="options">Progress and cancellation.</param>
    /// <returns>The report.</returns>
    /// <exception cref="BadInputException">The settings are invalid.</exception>
    public static RunReport Run(bool isReplicated, int users, decimal rate, TimeSpan duration, ulong seed, RunOptions options)
    {
        var system = SystemRegistry.Find(isReplicated ? "chat-replicated" : "chat-hosted");
        return Runner.Run(
            RunSetup.Create(new RunSettings
            {
                System = system.Name,
                Nodes = RunSetup.NodesToLoseOne(system),
                Clients = users,
                Rate = rate,
                Duration = duration,
                Seed = seed,
                Faults = Faults,
                Options = new SortedDictionary<string, string>(StringComparer.Ordinal),
            }),
            options).Report;
    }
}
