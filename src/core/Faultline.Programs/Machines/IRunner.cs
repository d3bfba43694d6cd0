namespace Faultline.Programs.Machines;

/// <summary>Lets the programs of a machine run: one thread at a time in virtual time, or live.</summary>
internal interface IRunner : IDisposable
{
    /// <summary>Gets the names of programs whose run may not repeat.</summary>
    IReadOnlyCollection<string> Unrepeatable { get; }

    /// <summary>Gets a sentence that says why the run may not repeat, and what to do; null if it does.</summary>
    string? Warning { get; }

    /// <summary>Runs programs and world until a condition holds, or up to a time in nanoseconds.</summary>
    /// <returns>Why it ended.</returns>
    ProgramEnd Run(long limit, Func<bool> isDone);

    /// <summary>Ends all programs of a host.</summary>
    void Kill(ProgramHost host);

    /// <summary>Lets threads switch at more places from now on.</summary>
    void Follow(ThreadSchedule schedule);

    /// <summary>Ends the run if its owner has cancelled it.</summary>
    void ThrowIfCancelled();
}
