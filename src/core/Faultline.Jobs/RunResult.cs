namespace Faultline.Jobs;

/// <summary>The result of one run of a <see cref="Job"/>.</summary>
/// <param name="Run">The number of the run, from 0.</param>
/// <param name="VirtualSeconds">Its virtual time in seconds.</param>
public sealed record RunResult(int Run, double VirtualSeconds)
{
    /// <summary>The data for the sender, in the program's own form. If a run has none, no later one has.</summary>
    public byte[]? Report { get; init; }

    /// <summary>The failure; null if the run passed.</summary>
    public Failure? Failure { get; init; }

    /// <summary>In a search: the new behavior of the run; null if there was none.</summary>
    public Lesson? Lesson { get; init; }
}

/// <summary>The failure of a run.</summary>
/// <param name="Cause">The text by which failures are grouped, such as the name of the guarantee.</param>
/// <param name="Seed">The seed of the run.</param>
/// <param name="Detail">A description for people.</param>
/// <param name="Trial">The data that repeats the run, in the program's own form; null if the seed is enough.</param>
public sealed record Failure(string Cause, ulong Seed, string Detail, string? Trial = null);

/// <summary>The runs that failed with one cause.</summary>
/// <param name="First">The failure of the first of them.</param>
/// <param name="Run">The number of that run, from 0.</param>
/// <param name="VirtualSeconds">The virtual time of all runs until then, in seconds.</param>
/// <param name="Count">The number of runs.</param>
public sealed record Finding(Failure First, int Run, double VirtualSeconds, int Count);
