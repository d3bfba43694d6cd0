using System.Globalization;

namespace Faultline.Workbench.Labs;

/// <summary>Stretches limits of real time, so that a busy machine is not taken for a slow solution.</summary>
internal static class Patience
{
    private const string LoadFile = "/proc/loadavg";

    /// <summary>Multiplies a limit by the number of processes that wait for each core.</summary>
    public static TimeSpan For(TimeSpan onIdleMachine)
    {
        if (!File.Exists(LoadFile)) return onIdleMachine;
        var load = int.Parse(File.ReadAllText(LoadFile).Split('.')[0], CultureInfo.InvariantCulture);
        return onIdleMachine * Math.Max(1, load / Environment.ProcessorCount);
    }
}
