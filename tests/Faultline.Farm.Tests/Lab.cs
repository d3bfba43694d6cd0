using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json.Nodes;

namespace Faultline.Farm.Tests;

/// <summary>A folder with keys, and the processes that a test starts in it.</summary>
internal sealed class Lab : IDisposable
{
    private readonly List<Started> _started = [];

    public Lab() => Run("keys", "init", "keys", "--nodes", "1").Succeeds();

    /// <summary>The command of the tool.</summary>
    public static string[] Tool { get; } = ["dotnet", Built("Faultline.Cli", "faultline.dll")];

    public static string Checkout { get; } = Path.GetFullPath(Path.Combine(AppContext.BaseDirectory, "../../../.."));

    public string Folder { get; } = Directory.CreateTempSubdirectory("faultline-").FullName;

    /// <summary>The address of the coordinator.</summary>
    public string Host { get; init; } = $"127.0.0.1:{FreePort()}";

    /// <summary>The words before each command, such as those that enter a namespace.</summary>
    public string[] Prefix { get; set; } = [];

    public static string Built(string project, string file) =>
        Path.GetFullPath(Path.Combine(AppContext.BaseDirectory, "../..", project, new DirectoryInfo(AppContext.BaseDirectory).Name, file));

    public static int FreePort()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return ((IPEndPoint)listener.LocalEndpoint).Port;
    }

    public static string Need(string program) => Environment.GetEnvironmentVariable("PATH")!.Split(Path.PathSeparator)
        .Concat(Directory.Exists("/usr/lib/postgresql") ? Directory.GetDirectories("/usr/lib/postgresql").Select(static version => version + "/bin") : [])
        .Select(folder => Path.Combine(folder, program)).FirstOrDefault(File.Exists) ?? throw Xunit.Sdk.SkipException.ForSkip($"{program} is not installed");

    public static void Until(Func<bool> condition, Func<string> what)
    {
        for (var watch = Stopwatch.StartNew(); !condition(); Thread.Sleep(100))
            if (watch.Elapsed > Started.Patience) Assert.Fail(what());
    }

    public string PathOf(string name) => Path.Combine(Folder, name);

    public Started Start(params string[] command)
    {
        _started.Add(new Started([.. Prefix, .. command], Folder));
        return _started[^1];
    }

    /// <summary>Runs a command of the tool to its end.</summary>
    public Started Run(params string[] arguments) => Start([.. Tool, .. arguments]).End();

    public Started Coordinator(params string[] options) => Start([.. Tool, "coordinator", "--listen", Host, .. options]).Says("listens on");

    public Started Worker(params string[] before) => Start([.. before, .. Tool, "worker", "--join", Host, "--threads", "1", "--data", "data"]);

    /// <summary>Starts Redis, which keeps its files in the folder, and returns the value of <c>--store</c>.</summary>
    public string Redis(params string[] options)
    {
        var port = FreePort();
        Start([Need("redis-server"), "--bind", "127.0.0.1", "--port", $"{port}", "--save", "", .. options]).Says("Ready to accept");
        return $"redis://127.0.0.1:{port}";
    }

    public void Dispose()
    {
        foreach (var process in _started) process.Dispose();
        Directory.Delete(Folder, recursive: true);
    }
}

/// <summary>A process, and what it has printed.</summary>
internal sealed class Started : IDisposable
{
    public static readonly TimeSpan Patience = TimeSpan.FromMinutes(5);

    private readonly Process _process;
    private readonly StringBuilder _output = new();
    private readonly StringBuilder _errors = new();

    public Started(string[] command, string folder)
    {
        _process = Process.Start(new ProcessStartInfo(command[0], command[1..]) { WorkingDirectory = folder, RedirectStandardOutput = true, RedirectStandardError = true })!;
        _process.OutputDataReceived += (_, line) => Add(_output, line.Data);
        _process.ErrorDataReceived += (_, line) => Add(_errors, line.Data);
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
    }

    public int Id => _process.Id;

    public bool HasEnded => _process.HasExited;

    public int ExitCode => _process.ExitCode;

    public string Output => Read(_output);

    public string Errors => Read(_errors);

    /// <summary>The JSON output, without the real times.</summary>
    public string Json
    {
        get
        {
            Assert.True(Output.StartsWith('{'), Errors);
            var json = JsonNode.Parse(Output)!.AsObject();
            json.Remove("wallSeconds");
            json.Remove("cpuSeconds");
            return json.ToString();
        }
    }

    /// <summary>Waits until it has printed a text.</summary>
    public Started Says(string text)
    {
        bool HasSaid() => (Output + Errors).Contains(text, StringComparison.Ordinal);
        Lab.Until(() => HasSaid() || HasEnded, () => $"it has not said \"{text}\": {Output}{Errors}");
        if (!HasSaid()) Assert.Contains(text, End().Output + Errors, StringComparison.Ordinal);
        return this;
    }

    public Started End()
    {
        Assert.True(_process.WaitForExit(Patience), $"it does not end: {Output}{Errors}");
        _process.WaitForExit();
        return this;
    }

    public string Succeeds()
    {
        Assert.True(End().ExitCode == 0, Output + Errors);
        return Output;
    }

    /// <summary>Checks that it has ended with exit code 2 and one sentence, apart from notes and progress.</summary>
    public void IsRefused(string expected)
    {
        Assert.True(End().ExitCode == 2, Output + Errors);
        Assert.Contains(expected, Assert.Single(Errors.TrimEnd().Split('\n'), static line => !line.StartsWith("note: ", StringComparison.Ordinal)), StringComparison.Ordinal);
    }

    /// <summary>Kills it alone, so that its children must notice.</summary>
    public void Kill()
    {
        _process.Kill();
        _process.WaitForExit(Patience);
    }

    public void Dispose()
    {
        _process.Kill(entireProcessTree: true);
        _process.WaitForExit(Patience);
        _process.Dispose();
    }

    private static void Add(StringBuilder text, string? line)
    {
        if (line is null) return;
        lock (text) text.Append(line).Append('\n');
    }

    private static string Read(StringBuilder text)
    {
        lock (text) return text.ToString();
    }
}
