using System.ComponentModel;
using System.Runtime.InteropServices;

namespace Faultline.Benchmarks.Measuring;

/// <summary>The processor time of a thread, and of all threads and processes that descend from it afterwards.</summary>
/// <remarks>
/// The usual counters of Linux miss traced programs, because nobody waits for them. This is the task clock of
/// <c>perf stat</c>.
/// </remarks>
internal sealed partial class ProcessorClock
{
    private const long Software = 1, TaskClock = 1, Size = 64;

    /// <summary>The clock counts time in the kernel anyway, but only root may ask for it.</summary>
    private const long Inherit = 1 << 1, ExcludeKernel = 1 << 5;

    private const long CloseOnExec = 8;

    private readonly int _descriptor;

    /// <summary>Starts it for the present thread.</summary>
    /// <exception cref="Win32Exception">The kernel does not allow it.</exception>
    public ProcessorClock()
    {
        long[] attributes = [Software | (Size << 32), TaskClock, 0, 0, 0, Inherit | ExcludeKernel, 0, 0];
        var open = RuntimeInformation.ProcessArchitecture == Architecture.Arm64 ? 241 : 298;
        _descriptor = (int)PerfEventOpen(open, attributes, 0, -1, -1, CloseOnExec);
        if (_descriptor < 0) throw new Win32Exception(Marshal.GetLastPInvokeError());
    }

    /// <summary>The time since its start.</summary>
    public double Seconds => Read(_descriptor, out var nanoseconds, sizeof(long)) == sizeof(long)
        ? nanoseconds / 1e9
        : throw new Win32Exception(Marshal.GetLastPInvokeError());

    [LibraryImport("libc", EntryPoint = "syscall", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial long PerfEventOpen(
        long call, [In] long[] attributes, long process, long processor, long group, long flags);

    [LibraryImport("libc", EntryPoint = "read", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial nint Read(int descriptor, out long value, nint length);
}
