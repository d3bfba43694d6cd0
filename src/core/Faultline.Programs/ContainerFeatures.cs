namespace Faultline.Programs;

/// <summary>What an engine gives the main program of a container.</summary>
[Flags]
public enum ContainerFeatures
{
    /// <summary>Nothing: it is a program like any other.</summary>
    None = 0,

    /// <summary>Other programs reach it as PID 1, through signals and <c>/proc/1</c>.</summary>
    First = 1,

    /// <summary>Signals without a handler do not end it, as PID 1 without an init process.</summary>
    Shielded = 2,

    /// <summary>Its standard input stays open, and nobody types.</summary>
    OpenInput = 4,

    /// <summary>Its standard files answer as a terminal.</summary>
    Terminal = 8,

    /// <summary>No program of its container can change files outside the mounts.</summary>
    ReadOnly = 16,
}
