using Faultline.Programs.Calls.Table;
using static Faultline.Programs.Calls.Support;

namespace Faultline.Programs.Calls;

/// <summary>What happens with each system call. The filter, the dispatch and the manual follow it.</summary>
/// <remarks>Calls without a row are missing. Arm64 lacks many old calls.</remarks>
internal static class SystemCallTable
{
    /// <summary>The rows, in the order of their numbers on x64.</summary>
    public static readonly SystemCallRow[] Rows =
        [.. DescriptorRows.All.Concat(DiskRows.All).Concat(ProcessRows.All).Concat(SocketRows.All)
            .OrderBy(static row => row.X64)];

    private static readonly SystemCallRow[] ByName = Index();

    /// <summary>Gets the row of a call.</summary>
    public static SystemCallRow Of(SystemCall call) => ByName[(int)call];

    private static SystemCallRow[] Index()
    {
        var index = new SystemCallRow[Rows.Length + 1];
        index[(int)SystemCall.None] = new(SystemCall.None, -1, -1, Missing);
        foreach (var row in Rows) index[(int)row.Call] = row;
        return index;
    }
}
