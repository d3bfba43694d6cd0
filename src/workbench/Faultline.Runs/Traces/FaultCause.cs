using Faultline.Simulation.Faults;

namespace Faultline.Workbench.Traces;

/// <summary>The faults that caused a wrong answer, as repeated runs have proven.</summary>
/// <param name="Role">The way in which they caused it.</param>
/// <param name="Faults">The faults, in the order of their start; empty if no fault is needed.</param>
public sealed record FaultCause(FaultRole Role, IReadOnlyList<FaultReport> Faults)
{
    /// <summary>Whether the failure is a wrong answer, and not a crash or a standstill. Default: true.</summary>
    public bool IsOfAnswer { get; init; } = true;
}

/// <summary>The ways in which faults cause a wrong answer.</summary>
public enum FaultRole
{
    /// <summary>The answer is wrong without any fault too.</summary>
    NotNeeded,

    /// <summary>The answer is right without any one of the faults, and these faults alone break the guarantee.</summary>
    Cause,

    /// <summary>The answer is right without the fault, but this fault alone was not seen to break the guarantee.</summary>
    PartOfCause,

    /// <summary>The answer is right without all of the faults, and wrong as long as one of them is left.</summary>
    EachEnough,

    /// <summary>The faults break the guarantee together, and did not if one of them was missing.</summary>
    /// <remarks>Unlike with <see cref="Cause"/>, the same read may then get no answer at all.</remarks>
    Joint,
}
