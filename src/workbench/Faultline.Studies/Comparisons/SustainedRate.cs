namespace Faultline.Workbench.Comparisons;

/// <summary>The highest sustained rate that was measured.</summary>
/// <param name="PerSecond">The rate in operations per second; zero if even the default rate was too high.</param>
/// <param name="Within">The time within which 99% of the operations were answered at this rate.</param>
/// <param name="IsAtLeast">Whether the clients were the limit, so that the system may sustain more.</param>
public sealed record SustainedRate(double PerSecond, TimeSpan Within, bool IsAtLeast);
