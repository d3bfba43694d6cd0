using System.Text.Json.Serialization;

namespace Faultline.Simulation.Faults;

/// <summary>
/// One exact order of events: when each message arrives, each timer fires and each disk request ends. Everything that it does not name
/// never happens. Exploring a system gives such a run; it cannot be drawn from a seed.
/// </summary>
/// <param name="Hosts">The hosts.</param>
public sealed record Timetable(IReadOnlyList<HostTimetable> Hosts);

/// <summary>The times of one host's events. A time is in the list for each event that happens.</summary>
public sealed record HostTimetable
{
    /// <summary>The host.</summary>
    public required NodeId Host { get; init; }

    /// <summary>Whether these are the events of the host's second copy, which a <see cref="TwinsFault"/> starts. Default: false.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Twin { get; init; }

    /// <summary>When messages arrive that the host sends. A message that arrives twice is listed twice.</summary>
    public IReadOnlyList<DueEvent> Messages { get; init; } = [];

    /// <summary>When timers fire that the host sets.</summary>
    public IReadOnlyList<DueEvent> Timers { get; init; } = [];

    /// <summary>When requests end that the host makes to its disk.</summary>
    public IReadOnlyList<DueEvent> Disk { get; init; } = [];

    /// <summary>
    /// The seeds of the host's random numbers, each from its time on, in their order. The first is 0, and each event begins anew with the
    /// numbers of its seed.
    /// </summary>
    public IReadOnlyList<DueEvent> Seeds { get; init; } = [];
}

/// <summary>An event with its time.</summary>
/// <param name="Number">Which one of the host's messages, timers or requests it is, from 0; or a seed that counts from then on.</param>
/// <param name="At">Its time.</param>
public sealed record DueEvent([property: JsonPropertyName("n")] int Number, TimeSpan At);
