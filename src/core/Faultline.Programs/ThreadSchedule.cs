using System.Text.Json.Serialization;
using Faultline.Simulation.Networks;

namespace Faultline.Programs;

/// <summary>The places at which another thread of a process can get the turn.</summary>
[JsonConverter(typeof(ThreadScheduleConverter))]
public enum ThreadSchedule
{
    /// <summary>System calls.</summary>
    Calls,

    /// <summary>Also the operations on locks and channels, even if they need not wait.</summary>
    Locks,

    /// <summary>Also basic blocks of the program that the seed draws.</summary>
    Blocks,
}

/// <summary>Converts a <see cref="ThreadSchedule"/> to and from its word.</summary>
public sealed class ThreadScheduleConverter() : WordConverter<ThreadSchedule>("a schedule", "calls", "locks", "blocks");
