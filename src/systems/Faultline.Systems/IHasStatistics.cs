namespace Faultline.Systems;

/// <summary>A system that adds figures of its own to the result of a run, such as blocks and forks.</summary>
public interface IHasStatistics
{
    /// <summary>Creates the counters for one run.</summary>
    /// <param name="cluster">The run's nodes, clients and options.</param>
    /// <returns>New counters.</returns>
    SystemStatistics CreateStatistics(Cluster cluster);
}
