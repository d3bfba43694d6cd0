using System.Runtime.InteropServices;

namespace Faultline.Testing.Interposition;

/// <summary>
/// The memory and processor usage of this process, as its code sees it: the same in all runs. Code makes decisions by it, and some sends it
/// to others, as silos of Orleans do.
/// </summary>
internal static partial class ProcessUsage
{
    private const long Used = 1 << 26;
    private const long Available = 1L << 36;

    /// <summary>Whether it is the same.</summary>
    public static bool IsFixed { get; private set; }

    /// <summary>The real processor time of this process.</summary>
    public static TimeSpan ProcessorTime => IsFixed ? TimeSpan.FromMicroseconds(ReadProcessorTime()) : Environment.CpuUsage.TotalTime;

    /// <summary>Makes it the same.</summary>
    public static void Take()
    {
        if (IsFixed || !NativeFunction.IsPossible) return;
        var code = NativeCode.Own!;
        IsFixed = RuntimeFunctions.All.TryGetValue("GCInterface_GetTotalMemory", out var total)
            && NativeFunction.TryReplace(total, code.Return(Used))
            && RuntimeFunctions.FindInternal("GetMemoryInfo") is var info and not 0
            && NativeFunction.TryReplace(info, code.Store(Available))
            && NativeFunction.TryReplace(NativeFunction.OfSystem("GetCpuUtilization"), code.ReturnZero());
    }

    [LibraryImport("libc", EntryPoint = "clock")]
    private static partial nint ReadProcessorTime();
}
