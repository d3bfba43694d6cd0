using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Faultline.Runtime.Security;

namespace Faultline.Farm.Benchmarks;

/// <summary>Keys, a free port, and processes of <c>faultline-farm</c> on this Linux machine.</summary>
internal sealed class LocalFarm : IDisposable
{
    private readonly List<Process> _processes = [];

    public LocalFarm()
    {
        Keys.Create([Wire.Coordinator, Identity.Operator], DateTimeOffset.UtcNow, TimeSpan.FromDays(1));
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        Address = (IPEndPoint)listener.LocalEndpoint;
    }

    public KeyFolder Keys { get; } = new(Directory.CreateTempSubdirectory("faultline-").FullName);

    public IPEndPoint Address { get; }

    /// <summary>Starts a command of the tool after other words, and waits for its first line.</summary>
    public Process Start(string[] before, params string[] arguments)
    {
        string[] command = [.. before, "dotnet", typeof(Wire).Assembly.Location, .. arguments, "--keys", Keys.Path];
        _processes.Add(Process.Start(new ProcessStartInfo(command[0], command[1..]) { RedirectStandardOutput = true })!);
        return _processes[^1].StandardOutput.ReadLine() is null ? throw new InvalidOperationException("it has not started") : _processes[^1];
    }

    public void Dispose()
    {
        foreach (var process in _processes) process.Kill(entireProcessTree: true);
        Directory.Delete(Keys.Path, recursive: true);
    }
}
