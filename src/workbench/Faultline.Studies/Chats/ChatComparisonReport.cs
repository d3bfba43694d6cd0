using Faultline.Simulation.Faults;
using Faultline.Workbench.Comparisons;

namespace Faultline.Workbench.Chats;

/// <summary>A comparison of both chat architectures with the same users and faults.</summary>
/// <param name="Users">The number of users.</param>
/// <param name="Rate">The rate of all users together, in operations per second.</param>
/// <param name="Duration">The time during which users send operations.</param>
/// <param name="Seed">The seed of the workload.</param>
/// <param name="IsReal">Whether real processes were used. Otherwise the simulator ran both, with faults drawn from the seed.</param>
/// <param name="Architectures">The results, starting with the hosted architecture.</param>
public sealed record ChatComparisonReport(
    int Users, decimal Rate, TimeSpan Duration, ulong Seed, bool IsReal, IReadOnlyList<ChatArchitectureReport> Architectures)
{
    /// <summary>Recommendations, derived from rules.</summary>
    public IReadOnlyList<Advice> Advice => ChatRules.Advise(Architectures);
}

/// <summary>The results of one architecture.</summary>
/// <param name="Name"><c>hosted</c> or <c>replicated</c>.</param>
/// <param name="Servers">The number of servers.</param>
/// <param name="Lines">The lines of code.</param>
/// <param name="Figures">The results of the users.</param>
/// <param name="Faults">The injected faults.</param>
/// <param name="History">The file with the history.</param>
public sealed record ChatArchitectureReport(
    string Name, int Servers, CodeLines Lines, ChatFigures Figures, IReadOnlyList<FaultReport> Faults, string History);

/// <summary>The lines of C# code of an architecture, without empty lines, tests and packages.</summary>
/// <param name="Own">Lines that only this architecture needs.</param>
/// <param name="Shared">Lines of the interface and client, which both architectures share.</param>
public sealed record CodeLines(int Own, int Shared);
