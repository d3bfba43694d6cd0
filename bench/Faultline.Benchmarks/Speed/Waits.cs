using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;
using Faultline.Benchmarks.Measuring;

namespace Faultline.Benchmarks.Speed;

/// <summary>Measures programs from outside, from before their start. They run in an empty folder.</summary>
internal sealed partial class Waits : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("faultline-speed-").FullName;

    /// <summary>The seconds until a program has ended, with exit code 0.</summary>
    public double UntilEnd(string program, string arguments = "")
    {
        var watch = Stopwatch.StartNew();
        Build.Run(_folder, program, Words(arguments));
        var seconds = watch.Elapsed.TotalSeconds;
        foreach (var result in Directory.GetDirectories(_folder)) Directory.Delete(result, recursive: true);
        return seconds;
    }

    /// <summary>The seconds until a run shows in a terminal that its first events have happened.</summary>
    public double UntilFirstEvent(string tool)
    {
        var watch = Stopwatch.StartNew();
        using var process = Start("script", "--quiet", "--command", $"exec '{tool}' run kv-paxos --for 1s", "/dev/null");
        for (var shown = ""; !shown.Contains("running: ", StringComparison.Ordinal);)
            shown += process.StandardOutput.Read() is >= 0 and var letter ? (char)letter : throw new InvalidOperationException(shown);
        var seconds = watch.Elapsed.TotalSeconds;
        process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return seconds;
    }

    /// <summary>The seconds until the workbench has served its first page with its styles and scripts.</summary>
    public double UntilPage(string tool)
    {
        using var client = new HttpClient();
        var watch = Stopwatch.StartNew();
        using var process = Start(tool, "web", "--no-open");
        try
        {
            var address = new Uri(process.StandardOutput.ReadLine()!.Split(' ')[^1]);
            var page = client.GetStringAsync(address).GetAwaiter().GetResult();
            Task.WaitAll(Asset().Matches(page).Select(asset => client.GetByteArrayAsync(new Uri(address, asset.Groups[1].Value))));
            return watch.Elapsed.TotalSeconds;
        }
        finally
        {
            process.Kill();
            process.WaitForExit();
        }
    }

    /// <summary>The peak working set of a program in MiB, whatever its exit code.</summary>
    public double Peak(string program, string arguments)
    {
        var result = Path.Combine(_folder, "peak");
        using var process = Start("/usr/bin/time", ["--format", "%M", "--output", result, program, .. Words(arguments)]);
        process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return double.Parse(File.ReadLines(result).Last(), CultureInfo.InvariantCulture) * 1024 / Units.Mebibyte;
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private static string[] Words(string arguments) => arguments.Split(' ', StringSplitOptions.RemoveEmptyEntries);

    private Process Start(string program, params string[] arguments) => Process.Start(
        new ProcessStartInfo(program, arguments) { WorkingDirectory = _folder, RedirectStandardInput = true, RedirectStandardOutput = true })!;

    [GeneratedRegex("""(?:src|href)="(/[^"]+\.(?:js|css)[^"]*)""")]
    private static partial Regex Asset();
}
