using System.Diagnostics;

namespace Faultline.Workbench.Clusters;

/// <summary>The process of a node on this machine, known by a file that says which process was started.</summary>
internal sealed class NodeProcess(string path)
{
    private static readonly TimeSpan LookAgain = TimeSpan.FromMilliseconds(20);

    /// <summary>The process's number; null while there is none.</summary>
    public int? Id => Find()?.Id;

    /// <summary>The last line that a process printed which is no frame of a stack.</summary>
    public static string LastWords(string log)
    {
        // After a crash, the message is followed by the frames of the stack trace.
        var line = File.Exists(log)
            ? File.ReadLines(log).LastOrDefault(static line => line.Length > 0 && line[0] != ' ')
            : null;
        return line ?? "it said nothing";
    }

    /// <summary>Starts a command, cut off from this one's terminal.</summary>
    /// <param name="command">The program and its arguments.</param>
    /// <param name="log">The file for its output.</param>
    /// <exception cref="BadInputException">It cannot be started here.</exception>
    public void Start(IReadOnlyList<string> command, string log)
    {
        if (!OperatingSystem.IsLinux()) throw new BadInputException("real clusters need Linux: run this command there, or in a container");

        // The shell leads all that is printed into the log, and then is the program: a parent that ends takes nothing along.
        var start = new ProcessStartInfo("/bin/sh") { UseShellExecute = false };
        foreach (var argument in (string[])["-c", "log=$1; shift; exec setsid \"$@\" >>\"$log\" 2>&1 </dev/null", "sh", log, .. command])
            start.ArgumentList.Add(argument);

        // The caller's own settings stay. A generation 0 of 64 MiB: what an operation allocates is gone before it is collected. See
        // docs/benchmarks.md.
        start.Environment.TryAdd("DOTNET_GCgen0size", "0x4000000");

        // The command itself collects in one go; a node with a large state would stand still for a second each time.
        start.Environment.TryAdd("DOTNET_gcConcurrent", "1");

        // A snapshot's arrays of a few MiB stay out of the large object heap, where each of them comes on memory that was never touched.
        start.Environment.TryAdd("DOTNET_GCLOHThreshold", "0x1000000");
        start.Environment.TryAdd("DOTNET_GCRegionSize", "0x2000000");
        using var process = Process.Start(start) ?? throw new BadInputException($"{command[0]} cannot be started");
        File.WriteAllText(path, $"{ProcessIdentity.From(process.Id)}\n");
    }

    /// <summary>Sends a signal.</summary>
    /// <returns>Whether there was a process to send it to.</returns>
    public bool Send(UnixSignal signal) => Id is { } id && UnixSignals.Send(id, signal);

    /// <summary>Waits until the process has ended.</summary>
    /// <returns>Whether it has within this time.</returns>
    public bool WaitForEnd(TimeSpan longest)
    {
        var since = Stopwatch.GetTimestamp();
        while (Find() is not null)
        {
            if (Stopwatch.GetElapsedTime(since) > longest) return false;
            Thread.Sleep(LookAgain);
        }

        return true;
    }

    private ProcessIdentity? Find() =>
        File.Exists(path) && ProcessIdentity.Parse(File.ReadAllText(path)) is { } started && ProcessIdentity.From(started.Id) == started
            ? started
            : null;
}
