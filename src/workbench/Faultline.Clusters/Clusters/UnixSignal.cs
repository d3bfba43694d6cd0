using System.ComponentModel;
using System.Runtime.InteropServices;

namespace Faultline.Workbench.Clusters;

/// <summary>A signal to a process.</summary>
internal enum UnixSignal
{
    /// <summary>It ends at once, whatever it does: as in a crash.</summary>
    Kill = 9,

    /// <summary>It is asked to end.</summary>
    Terminate = 15,

    /// <summary>Continues a stopped process.</summary>
    Continue = 18,

    /// <summary>Stops a process until it is continued.</summary>
    Stop = 19,
}

/// <summary>Sends signals, with the numbers that Linux gives them.</summary>
internal static partial class UnixSignals
{
    private const int NotPermitted = 1;
    private const int NoSuchProcess = 3;

    /// <summary>Sends a signal; see kill(2).</summary>
    /// <returns>Whether there was a process to send it to.</returns>
    /// <exception cref="BadInputException">The process belongs to another user, or this system knows no such signal.</exception>
    public static bool Send(int process, UnixSignal signal)
    {
        if (!OperatingSystem.IsLinux())
            throw new BadInputException("real clusters need Linux: run this command there");
        if (Kill(process, (int)signal) == 0) return true;
        return Marshal.GetLastPInvokeError() switch
        {
            NoSuchProcess => false,
            NotPermitted => throw new BadInputException(
                $"process {process} belongs to another user: run this command as the user that started the cluster"),
            var error => throw new Win32Exception(error),
        };
    }

    [LibraryImport("libc", EntryPoint = "kill", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int Kill(int process, int signal);
}
