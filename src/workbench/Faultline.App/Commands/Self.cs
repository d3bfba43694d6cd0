using System.ComponentModel;
using System.Diagnostics;
using System.Reflection;
using System.Runtime.InteropServices;

namespace Faultline.App.Commands;

/// <summary>Describes how this program was started.</summary>
public static partial class Self
{
    /// <summary>The command that starts this program, without its arguments.</summary>
    public static IReadOnlyList<string> Command
    {
        get
        {
            var program = Environment.ProcessPath!;
            return Path.GetFileNameWithoutExtension(program) == "dotnet"
                ? [program, Assembly.GetEntryAssembly()!.Location]
                : [program];
        }
    }

    /// <summary>Whether this is the tool itself, as a checkout builds it.</summary>
    public static bool IsBuiltHere =>
        AppContext.BaseDirectory.Contains(Path.Combine("artifacts", "bin", "Faultline."), StringComparison.Ordinal);

    /// <summary>The command that starts the user's program from the current folder: its project if there is one, else its file.</summary>
    public static string Name
    {
        get
        {
            if (Directory.EnumerateFiles(".", "*.csproj").Any())
            {
                var isRelease = AppContext.BaseDirectory.Contains(
                    Path.DirectorySeparatorChar + "release" + Path.DirectorySeparatorChar, StringComparison.OrdinalIgnoreCase);
                return isRelease ? "dotnet run -c Release --" : "dotnet run --";
            }

            var file = Path.GetRelativePath(".", Command[^1]);
            if (!file.Contains(Path.DirectorySeparatorChar)) file = Path.Combine(".", file);
            return Command.Count > 1 ? $"dotnet {file}" : file;
        }
    }

    /// <summary>Runs another program in place of this one. On Unix this process becomes it, so that signals reach it.</summary>
    /// <param name="command">The program with its arguments.</param>
    /// <returns>The exit code; null if there is no such program.</returns>
    public static int? Become(string[] command)
    {
        if (!OperatingSystem.IsWindows())
        {
            _ = Execute(command[0], [.. command.Select(Marshal.StringToCoTaskMemUTF8), 0]);
            return null;
        }

        try
        {
            using var process = Process.Start(command[0], command[1..]);
            process.WaitForExit();
            return process.ExitCode;
        }
        catch (Win32Exception)
        {
            return null;
        }
    }

    [LibraryImport("libc", EntryPoint = "execvp", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int Execute(string program, nint[] arguments);
}
