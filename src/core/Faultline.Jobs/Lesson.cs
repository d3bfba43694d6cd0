namespace Faultline.Jobs;

/// <summary>A run that reached new behavior: an entry of the corpus that all workers share.</summary>
/// <param name="Run">The number of the run, from 0.</param>
/// <param name="Marks">The behavior, as <see cref="Coverage.Mark"/> encodes it.</param>
/// <param name="Trial">The data that later runs vary, in the program's own form.</param>
public sealed record Lesson(int Run, IReadOnlyList<int> Marks, string Trial)
{
    /// <summary>The number of latest lessons that a search varies, and keeps for the next one.</summary>
    public const int Kept = 400;

    /// <summary>The number of latest lessons from which a run learns the moments at which faults can strike.</summary>
    public const int Recent = 32;

    private const int MinLag = 16;
    private const int MaxLag = 1_000_000;

    /// <summary>Gets the runs whose lessons a run builds on: the first three quarters of those before it.</summary>
    /// <remarks>
    /// The runs in the last quarter may be under way on other machines. Because the limit depends only on the number, a search has the
    /// same result with any number of workers.
    /// </remarks>
    /// <param name="run">The number of the run.</param>
    /// <returns>The number of the first run that it does not see.</returns>
    public static int SeenBefore(int run) => Math.Max(0, run - Math.Min(MinLag + (run / 4), MaxLag));
}
