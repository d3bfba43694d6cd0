using System.Globalization;
using System.Text.RegularExpressions;
using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes.Emulation;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Sandboxes.Tables;

/// <summary>
/// The links in <c>/proc/PID/fd</c> that lead to pipes, sockets and files of <c>O_TMPFILE</c>. The kernel names these
/// by inode numbers that it counts for the whole machine, as in <c>socket:[7]</c>, so programs get the simulator's.
/// </summary>
internal static partial class DescriptorLinks
{
    /// <summary>Replaces the number in what <c>readlink</c> and <c>readlinkat</c> have read from such a link.</summary>
    /// <param name="call">Any call.</param>
    /// <param name="result">The sandbox's result; null if it leaves the call to the kernel.</param>
    /// <returns>The result for the program; null if the kernel can still answer.</returns>
    public static long? Correct(KernelCall call, long? result)
    {
        if (call.Name is not (SystemCall.readlink or SystemCall.readlinkat)) return result;
        var argument = call.Name == SystemCall.readlink ? 0 : 1;
        var entry = Path.GetFileName(call.Tracee.ReadText(call.Arguments[argument]));
        if (!int.TryParse(entry, NumberStyles.None, CultureInfo.InvariantCulture, out var descriptor)) return result;
        if ((result ??= call.Run()) <= 0) return result;
        var target = new byte[result.Value];
        call.Tracee.Read(call.Arguments[argument + 1], target);
        var name = PathText.Of(target);
        var own = Find(call.Thread.Process.Host, name, descriptor) is { } file
            ? FormattableString.Invariant($"{name.Split(':')[0]}:[{file.Number}]")
            : Renumber(call.Thread.Sandbox.Table, name);
        if (own == name) return result;

        // The real name may be longer, and some programs expect zeros behind the result.
        call.Tracee.Write(call.Arguments[argument + 1], new byte[target.Length].AsSpan());
        return call.GiveLink(argument + 1, own);
    }

    /// <summary>Puts the number that programs see into the path of a file of <c>O_TMPFILE</c>.</summary>
    public static string Renumber(FileTable table, string path) => FileTable.Has(path)
        ? Unnamed().Replace(path, _ => table.InodeAt(path).Number.ToString(CultureInfo.InvariantCulture))
        : path;

    /// <summary>Finds the simulated pipe or socket that the kernel has named.</summary>
    /// <param name="host">The host of the processes that can have it open.</param>
    /// <param name="name">The kernel's name of any file.</param>
    /// <param name="descriptor">The descriptor that refers to it; null if that is unknown.</param>
    /// <returns>The file; null if the name is that of something else.</returns>
    public static OpenFile? Find(ProgramHost host, string? name, int? descriptor = null)
    {
        if (name?.Split(':') is not ["pipe" or "socket", _]) return null;
        var threads = host.Machine.Threads.Where(one => one.Process.Host == host && one.State != RunState.Zombie);
        foreach (var thread in threads.DistinctBy(static one => one.Process))
        {
            var files = thread.Process.Files;
            for (var i = descriptor ?? 0; i <= (descriptor ?? files.Count - 1) && i < files.Count; i++)
                if (files[i] is { } file && SandboxFiles.PathOf(thread.Tracee, i) == name) return file;
        }

        return null;
    }

    [GeneratedRegex(@"(?<=/#)[0-9]+(?= \(deleted\)$)")]
    private static partial Regex Unnamed();
}
