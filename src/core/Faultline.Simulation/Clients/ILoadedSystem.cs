using Faultline.Model.Operations;

namespace Faultline.Simulation.Clients;

/// <summary>A system that users load, simulated or real.</summary>
public interface ILoadedSystem
{
    /// <summary>The time since the load began.</summary>
    TimeSpan Now { get; }

    /// <summary>Calls <see cref="UserDriver.Wake"/> for a queue at a time, which is not in the past.</summary>
    void WakeAt(int queue, TimeSpan time);

    /// <summary>Sends an operation of a client that has none open. Its end is reported to <see cref="UserDriver.Complete"/>.</summary>
    void Ask(int client, Operation operation);
}
