using System.Runtime.InteropServices;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Sandboxes;

/// <summary>Starts a shell of which .NET knows nothing: it would wait for it too, and a test of services may start no process.</summary>
internal static unsafe class Shell
{
    /// <summary>Only keeps the numbers of the standard files in use.</summary>
    private const string Nothing = "/dev/zero";

    /// <summary>Starts a shell without variables.</summary>
    /// <param name="script">What it does.</param>
    /// <param name="argument">Its <c>$0</c>.</param>
    /// <param name="input">The file from which it reads.</param>
    /// <returns>The number of its process.</returns>
    /// <exception cref="ProgramException">It does not start.</exception>
    public static int Start(string script, string argument = "sh", string input = Nothing)
    {
        string[] words = ["sh", "-c", script, argument];
        var arguments = stackalloc byte*[words.Length + 1];
        for (var i = 0; i < words.Length; i++) arguments[i] = (byte*)Marshal.StringToCoTaskMemUTF8(words[i]);
        arguments[words.Length] = null;
        byte* none = null;
        var files = stackalloc byte[128];
        _ = Libc.InitializeFiles(files);
        _ = Libc.OpenFile(files, 0, input, input == Nothing ? O_RDWR : O_RDONLY, 0);
        for (var descriptor = 1; descriptor < 3; descriptor++) _ = Libc.OpenFile(files, descriptor, Nothing, O_RDWR, 0);
        var error = Libc.Spawn(out var process, "/bin/sh", files, null, arguments, &none);
        _ = Libc.DestroyFiles(files);
        for (var i = 0; i < words.Length; i++) Marshal.FreeCoTaskMem((nint)arguments[i]);
        Machines.RealLimits.AfterClone(-error);
        return error == 0 ? process : throw new ProgramException($"/bin/sh cannot be started: {Marshal.GetPInvokeErrorMessage(error)}");
    }

    /// <summary>Starts a shell that stops before its script, and waits until it has stopped.</summary>
    /// <remarks>
    /// Ctrl+C and <c>timeout</c> signal the whole process group, and so can end a shell that has only just started.
    /// Another one takes its place, because the signal is for this process to handle.
    /// </remarks>
    /// <returns>The number of its process.</returns>
    /// <exception cref="ProgramException">It does not start.</exception>
    public static int StartStopped(string script)
    {
        while (true)
        {
            var process = Start($"kill -STOP $$; {script}");
            if (Libc.Wait(process, out var value, WUNTRACED) < 0) return process;
            var status = new WaitStatus(value);
            if (!status.HasEnded) return process;
            if (status.FatalSignal is not (SIGINT or SIGQUIT or SIGTERM))
                throw new ProgramException($"/bin/sh has ended at its start, with exit code {status.ExitCode}");
        }
    }
}
