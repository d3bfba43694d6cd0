using System.Diagnostics;
using System.Globalization;
using System.Net.Sockets;
using Faultline.App.Screens;
using Faultline.Programs;
using Faultline.Workbench;

namespace Faultline.App.Debugging;

/// <summary>The user's gdb in this terminal, connected to a process of a run.</summary>
internal sealed class GdbSession : IDisposable
{
    private readonly string _gdb;
    private readonly string[] _arguments;

    /// <summary>Only this user can reach the socket in it.</summary>
    private readonly DirectoryInfo _folder;

    private Task<int> _ended = Task.FromResult(ExitCode.Held);
    private Socket? _connection;

    /// <param name="arguments">The user's arguments for gdb, which come after those that attach it.</param>
    /// <exception cref="BadInputException">gdb is not installed.</exception>
    public GdbSession(string[] arguments)
    {
        try
        {
            _gdb = new ProgramOptions("gdb") { Environment = ProgramOptions.ShellVariables }.FindFile();
        }
        catch (ProgramException error)
        {
            throw new BadInputException("--gdb needs gdb: run `apt-get install gdb`", error);
        }

        (_arguments, _folder) = (arguments, Directory.CreateTempSubdirectory("faultline-gdb-"));
    }

    /// <summary>Starts gdb, and answers it until it lets the run go on.</summary>
    /// <param name="host">The host.</param>
    /// <param name="wanted">The name or number of the process; null for the most likely one.</param>
    /// <exception cref="BadInputException">There is no such process.</exception>
    public void Attach(VisitedHost host, string? wanted)
    {
        var all = host.Processes;
        var list = string.Join(", ", all.Select(static one => $"{one.Id} ({one.Name})"));
        var process = all.FirstOrDefault(
            one => wanted is null || wanted == one.Name || wanted == one.Id.ToString(CultureInfo.InvariantCulture))
            ?? throw new BadInputException(all.Count == 0
                ? $"{host.Name} has no process then: give an earlier --at, or another --host"
                : $"--process cannot be \"{wanted}\": write one of {list}");
        if (all.Count > 1 && wanted is null)
            Terminal.Error($"gdb gets the first of these processes; --process chooses another: {list}");
        var address = Path.Combine(_folder.FullName, "socket");
        using var listener = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        listener.Bind(new UnixDomainSocketEndPoint(address));
        listener.Listen();

        // Ctrl+C reaches gdb too, which then asks the run to stop.
        StoppableCommand.IgnoresInterrupts = true;
        string[] settings = ["-q", "-iex", "set sysroot /", "-iex", "set remotetimeout 600"];

        // This thread is the tracer, which waits for all its children, and would take the end of gdb from .NET.
        _ended = Task.Factory.StartNew(
            () => Run([.. settings, process.File, "-ex", $"target remote {address}", .. _arguments]),
            CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        while (!listener.Poll(TimeSpan.FromSeconds(0.1), SelectMode.SelectRead))
        {
            if (_ended.IsCompleted) return;
        }

        host.Debug(process, _connection = listener.Accept());
    }

    /// <summary>Waits until the user leaves gdb.</summary>
    /// <returns>Its exit code.</returns>
    public int AwaitEnd()
    {
        _connection?.Dispose();
        return _ended.GetAwaiter().GetResult();
    }

    public void Dispose()
    {
        _connection?.Dispose();
        _folder.Delete(recursive: true);
    }

    private int Run(string[] arguments)
    {
        using var gdb = Process.Start(_gdb, arguments);
        gdb.WaitForExit();
        return gdb.ExitCode;
    }
}
