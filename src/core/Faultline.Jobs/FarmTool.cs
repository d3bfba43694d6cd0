using System.ComponentModel;
using System.Diagnostics;

namespace Faultline.Jobs;

/// <summary>Finds the tool <c>faultline-farm</c>. It is separate because it contains Orleans, which one machine does not need.</summary>
public static class FarmTool
{
    /// <summary>The sentence for a user who has not installed the tool.</summary>
    public const string Missing =
        "campaigns on many machines need the tool faultline-farm: install it with `dotnet tool install --global Faultline.Farm`";

    private const string Name = "faultline-farm";

    /// <summary>Finds the tool beside this program, in Faultline's own checkout, or else on the path.</summary>
    /// <returns>The command that starts it.</returns>
    /// <exception cref="FarmException">It cannot be built in the checkout.</exception>
    public static IReadOnlyList<string> Command()
    {
        string[] places = [AppContext.BaseDirectory, Path.GetDirectoryName(Environment.ProcessPath)!];
        var file = OperatingSystem.IsWindows() ? Name + ".exe" : Name;
        if (places.Select(place => Path.Combine(place, file)).FirstOrDefault(File.Exists) is { } program) return [program];

        // A checkout has its programs in artifacts/bin/PROJECT/release.
        var folder = Path.TrimEndingDirectorySeparator(AppContext.BaseDirectory);
        var project = Path.GetFullPath(Path.Combine(folder, "../../../../src/workbench/Faultline.Farm"));
        if (!Directory.Exists(project)) return [Name];
        var configuration = Path.GetFileName(folder);
        var built = Path.GetFullPath(Path.Combine(folder, "../../Faultline.Farm", configuration, Name + ".dll"));
        var sources = Directory.EnumerateFiles(project, "*.cs", SearchOption.AllDirectories);
        if (sources.Any(source => File.GetLastWriteTimeUtc(source) > File.GetLastWriteTimeUtc(built)))
        {
            Console.Error.WriteLine($"building {Name}: the first time takes about a minute");
            if (Output("dotnet", "build", project, "-c", configuration == "release" ? "Release" : "Debug") is null)
                throw new FarmException($"{Name} cannot be built: run `dotnet build {project}` to see why");
        }

        return ["dotnet", built];
    }

    /// <summary>Runs a program and returns its output; null if it is missing or fails.</summary>
    internal static string? Output(string program, params string[] arguments)
    {
        try
        {
            var start = new ProcessStartInfo(program, arguments) { RedirectStandardOutput = true, RedirectStandardError = true };
            using var process = Process.Start(start)!;
            process.BeginErrorReadLine();
            var output = process.StandardOutput.ReadToEnd();
            process.WaitForExit();
            return process.ExitCode == 0 ? output.Trim() : null;
        }
        catch (Win32Exception)
        {
            return null;
        }
    }
}
