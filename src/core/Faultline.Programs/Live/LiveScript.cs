using System.Globalization;
using System.Text;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Sandboxes.Tables;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Live;

/// <summary>Runs a shell script in a sandbox, but untraced, so that it can use strace and mount a disk.</summary>
internal static unsafe class LiveScript
{
    private const string Script = "/dev/shm/script", Output = "/dev/shm/output", Code = "/dev/shm/code";
    private const int MaxOutput = 1 << 20;

    /// <summary>Runs a script with bash.</summary>
    /// <param name="text">The script.</param>
    /// <param name="program">The program that it starts. The script sees its files, and has its variables.</param>
    /// <param name="limit">The time after which it is killed.</param>
    /// <param name="cancellation">Ends it.</param>
    /// <returns>Its exit code, or null after the limit; and the beginning of its output.</returns>
    /// <exception cref="ProgramException">This machine does not allow it.</exception>
    public static (int? ExitCode, string Output) Run(
        string text, ProgramOptions program, TimeSpan limit, CancellationToken cancellation) => TracerThread.Run(() =>
    {
        var (view, end) = (FileView.Of(program, null, null), RealClock.SinceBoot + limit);
        using var sandbox = new KernelSandbox(
            "n1", "", (int)(HostLimits.DefaultDisk >> 20), view, FileTable.Of(view, null), program.LikelyFolders,
            live: new LiveSandbox(CallFilter.Only([]), static (_, _) => { }) { KeepsRights = true });
        sandbox.Keeper.WriteFile(Script, text);
        var shell = program with
        {
            Name = "sh",
            Arguments = ["-c", $"PATH=$PATH:/usr/sbin:/sbin bash {Script} >{Output} 2>&1; echo $? >{Code}"],
            Folder = "/",
            Memory = 0,
        };
        sandbox.Start("/bin/sh", shell).Order(PTRACE_DETACH);
        while (Read(sandbox, Code) is not [.., '\n'] && RealClock.SinceBoot < end)
        {
            cancellation.WaitHandle.WaitOne(TimeSpan.FromMilliseconds(50));
            cancellation.ThrowIfCancellationRequested();
        }

        var hasEnded = int.TryParse(Read(sandbox, Code), CultureInfo.InvariantCulture, out var code);
        return (hasEnded ? code : (int?)null, Read(sandbox, Output));
    });

    private static string Read(Sandbox sandbox, string path)
    {
        using var file = sandbox.Files.Open(path, O_RDONLY);
        if (file is null) return "";
        var bytes = new byte[Math.Min(RandomAccess.GetLength(file), MaxOutput)];
        return Encoding.UTF8.GetString(bytes, 0, RandomAccess.Read(file, bytes, 0));
    }
}
