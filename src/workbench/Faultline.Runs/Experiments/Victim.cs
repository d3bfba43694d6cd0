using System.Text.Json;
using System.Text.Json.Serialization;
using Faultline.Programs.Probing;

namespace Faultline.Workbench.Experiments;

/// <summary>Something that does not work again after the fault of an experiment.</summary>
/// <param name="Name">The service, the client whose command fails, <c>clients</c>, or <c>data</c>.</param>
/// <param name="Harm">The kind of its failure.</param>
/// <param name="Symptom">What follows its name, such as <c>exits with code 1 and stays down</c>.</param>
public sealed record Victim(string Name, HarmKind Harm, string Symptom)
{
    /// <summary>The name of the victim of a guarantee or an assertion that has failed.</summary>
    public const string Data = "data";

    /// <summary>The line of a log that says most about it; null for none.</summary>
    public string? Log { get; init; }

    /// <summary>For data: the operations that show the failure. Otherwise null.</summary>
    public string? Evidence { get; init; }

    /// <summary>Whether it is software of others, which the project only uses.</summary>
    public bool IsDependency { get; init; }

    /// <summary>Whether it has exited with 0.</summary>
    internal bool IsFinishedJob { get; init; }

    /// <summary>Its name and its symptom.</summary>
    /// <returns>The sentence, without a full stop.</returns>
    public override string ToString() =>
        Harm == HarmKind.WrongData ? Symptom : $"{Name}{(IsDependency ? " (a dependency)" : "")} {Symptom}";
}

/// <summary>The ways in which something can fail to work again.</summary>
[JsonConverter(typeof(CamelCaseConverter<HarmKind>))]
public enum HarmKind
{
    /// <summary>A service has exited, and nothing starts it again.</summary>
    Exit,

    /// <summary>A service fails at each start.</summary>
    Restarts,

    /// <summary>A service runs, and does not listen or get ready.</summary>
    NotListening,

    /// <summary>A service listens, and its health check or its responses are bad.</summary>
    NotServing,

    /// <summary>A service retries without a pause.</summary>
    Storm,

    /// <summary>A service never responds to a request.</summary>
    Unanswered,

    /// <summary>A command fails, although each of its requests has had its usual status.</summary>
    HiddenFailure,

    /// <summary>A command fails.</summary>
    Command,

    /// <summary>The operations of clients fail.</summary>
    Operations,

    /// <summary>A guarantee about the operations of clients, or an assertion, has failed.</summary>
    WrongData,

    /// <summary>A process is killed for exceeding the memory limit of its host.</summary>
    OutOfMemory,
}

/// <summary>What the probes of one run have shown.</summary>
/// <param name="Victims">What does not work again, without what only suffers from that.</param>
/// <param name="Recovery">The time from the end of the fault until all probes passed for good.</param>
internal sealed record ProbeOutcome(IReadOnlyList<Victim> Victims, TimeSpan Recovery)
{
    /// <summary>Whether a command that keeps failing has said the same at its first attempt after the fault.</summary>
    public bool FailsAlike { get; init; }

    /// <summary>Whether a command has failed during the fault, although each request had its usual status.</summary>
    public bool IsDeceived { get; init; }

    /// <summary>
    /// The last problem that a service has logged since the fault began, with its name; null for none.
    /// </summary>
    public string? LastComplaint { get; init; }

    /// <summary>Whether a command has failed at all since the faults began.</summary>
    public bool HasCommandFailed { get; init; }

    /// <summary>Whether a caller has made a broken call again for the same request.</summary>
    public bool IsRepeated { get; init; }

    /// <summary>The calls between services that have come only after the fault had begun.</summary>
    public IReadOnlyList<SeenCall> NewCalls { get; init; } = [];
}

/// <summary>Writes the values of an enumeration as JSON writes names.</summary>
/// <typeparam name="T">The enumeration.</typeparam>
public sealed class CamelCaseConverter<T>() : JsonStringEnumConverter<T>(JsonNamingPolicy.CamelCase)
    where T : struct, Enum;
