namespace Faultline.Benchmarks.Checks;

/// <summary>A row of the table: a workload and its limit of memory.</summary>
/// <param name="Name">The name of the check.</param>
/// <param name="Porcupine">The time that Porcupine takes for it on this class of machine (Go 1.19, 2 cores).</param>
/// <param name="Mebibytes">The maximum peak memory of the whole process; 0 for no limit.</param>
/// <param name="Measure">Does the work, and returns the seconds and the result.</param>
internal sealed record CheckRow(
    string Name, string Porcupine, double Mebibytes, Func<(double Seconds, string Verdict)> Measure);
