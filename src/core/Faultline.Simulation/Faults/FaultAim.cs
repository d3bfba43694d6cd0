using System.Text.Json.Serialization;

namespace Faultline.Simulation.Faults;

/// <summary>A node that is known only when a fault strikes.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<FaultAim>))]
public enum FaultAim
{
    /// <summary>The node that has become leader last. Before the first election, the fault has no effect.</summary>
    [JsonStringEnumMemberName("leader")]
    Leader,

    /// <summary>The host of the event for which the fault has waited.</summary>
    [JsonStringEnumMemberName("event")]
    Event,

    /// <summary>
    /// All of the fault's nodes but the one that has become leader last. Before the first election, the fault has no
    /// effect.
    /// </summary>
    [JsonStringEnumMemberName("followers")]
    Followers,
}
