namespace Faultline.Programs;

/// <summary>A program cannot run in the simulation. The message says why, and what to do.</summary>
/// <param name="message">One sentence that names the cause and the remedy.</param>
/// <param name="cause">The cause; null if there is none.</param>
public sealed class ProgramException(string message, Exception? cause = null) : Exception(message, cause)
{
    /// <summary>Gets whether an assertion of Faultline has failed, which no program or input is to blame for.</summary>
    public bool IsInternal { get; internal init; }

    /// <summary>Gets whether the programs of a host have reached a limit that protects this machine.</summary>
    internal bool IsPastLimit { get; init; }

    /// <summary>Gets the error for a broken assertion of the tracer. A world would take that for a finding.</summary>
    internal static ProgramException Of(InvariantViolationException violation) => new(
        $"the simulator breaks a rule of its own: {violation.Message}. This is a bug in Faultline, not in the program: "
            + "please report it with the command and the seed",
        violation)
    {
        IsInternal = true,
    };
}
