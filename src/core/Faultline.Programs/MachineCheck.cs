using System.Runtime.InteropServices;
using Faultline.Programs.Code;
using Faultline.Programs.Tracing;

namespace Faultline.Programs;

/// <summary>Whether this machine can run unmodified programs in the simulation.</summary>
/// <param name="Obstacle">Why it cannot, and what to change; null if it can.</param>
/// <param name="ShowsCycleCounter">
/// Whether code that a program generates itself, as Java and Node do, reads the processor's real cycle counter. Runs of such programs may
/// differ.
/// </param>
public sealed record MachineCheck(string? Obstacle, bool ShowsCycleCounter)
{
    private static readonly Lazy<MachineCheck> Current = new(Examine);

    /// <summary>Gets the result for this machine. It is found out once, by starting a program.</summary>
    public static MachineCheck Result => Current.Value;

    private static MachineCheck Examine()
    {
        if (!OperatingSystem.IsLinux()) return new("unmodified programs run on Linux only: use a Linux machine, WSL2 or Docker", false);
        if (RuntimeInformation.ProcessArchitecture != Architecture.X64)
            return new("unmodified programs run on x64 only, not on this processor yet", false);
        try
        {
            return TracerThread.Run(static () =>
            {
                using var sandbox = new Sandbox("n1", "", memory: 1, hasTemporaryFiles: false, folders: []);
                return new MachineCheck(null, ProcessorReadings.ShowsCounter(sandbox.Start("/bin/sh", ["sh"], [], "/", memory: 0)));
            });
        }
        catch (ProgramException error)
        {
            return new(error.Message, false);
        }
    }
}
