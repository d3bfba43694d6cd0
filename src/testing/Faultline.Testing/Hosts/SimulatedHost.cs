using System.Net;
using Faultline.Programs;
using Faultline.Testing.Files;
using Faultline.Testing.Networks;
using Faultline.Testing.Web;
using Microsoft.Extensions.Logging;

namespace Faultline.Testing.Hosts;

/// <summary>A simulated machine: a name, an address, clocks, a disk, and a process that runs ordinary async code.</summary>
/// <remarks>
/// Its clocks, files, connections and clients belong to the current process. When the process dies, all of them stop at once: its code
/// never runs again, not even a <c>finally</c> block, and the kernel closes its connections. Its files remain; after a
/// power loss only what was synced. Static fields survive a restart, so do not keep state in them.
/// </remarks>
public sealed class SimulatedHost
{
    private readonly Func<SimulatedHost, Task>? _main;
    private HostProcess? _process;

    internal SimulatedHost(Simulation simulation, NodeId id, string name, Func<SimulatedHost, Task>? main) =>
        (Simulation, Id, Name, Address, _main) = (simulation, id, name, ProgramCluster.AddressOf(id), main);

    /// <summary>Gets the simulation that the host belongs to.</summary>
    public Simulation Simulation { get; }

    /// <summary>Gets the host's id in fault plans and reports.</summary>
    public NodeId Id { get; }

    /// <summary>Gets the host's name in the network.</summary>
    public string Name { get; }

    /// <summary>Gets the host's IP address. A fault can change it, and host names are easier to read.</summary>
    public IPAddress Address { get; internal set; }

    /// <summary>Gets whether the host's process is running.</summary>
    public bool IsUp => _process is not null;

    /// <summary>Gets how often the host's process was started.</summary>
    public int Starts { get; private set; }

    /// <summary>Gets the host's clocks and timers. Inject it wherever code waits or reads the time.</summary>
    public TimeProvider Time => Process.Time;

    /// <summary>Gets the host's files.</summary>
    public IDurableFiles Files => Process.Files;

    /// <summary>Gets random numbers that follow from the seed; each start has its own.</summary>
    public Prng Random => Process.Context.Random;

    /// <summary>Gets loggers for the host's code. They write to <see cref="Simulation.Log"/>, with virtual time.</summary>
    /// <remarks>The minimum level is Information.</remarks>
    public ILoggerFactory LoggerFactory => field ??=
        new LoggerFactory([new HostLoggerProvider(this)], new LoggerFilterOptions { MinLevel = LogLevel.Information });

    /// <summary>Whether it runs a program or an application, whose end is that of the process. Otherwise the test's own code goes on with
    /// the machine.</summary>
    internal bool RunsProgram { get; init; }

    /// <summary>Whether this is a Linux program.</summary>
    internal bool IsLinux { get; set; }

    /// <summary>Its process; null while it is down.</summary>
    internal HostProcess? Running => _process;

    /// <summary>Its files as ordinary code sees them.</summary>
    internal FileTree Tree => field ??= new FileTree(this);

    /// <summary>The keys of its applications, which a restart finds again.</summary>
    internal HostKeys Keys { get; } = new();

    internal HostProcess Process
    {
        get
        {
            Driving.Driver.MustBeHere();
            Simulation.Begin();
            return _process ?? throw new InvalidOperationException($"{Name} is down");
        }
    }

    /// <summary>Connects to another host.</summary>
    /// <param name="host">Name of the other host.</param>
    /// <param name="port">Port of the other host.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <returns>The stream.</returns>
    /// <exception cref="System.Net.Sockets.SocketException">The host is unknown, refuses the connection or does not answer.</exception>
    public Task<SimulatedStream> ConnectAsync(string host, int port, CancellationToken cancellation = default) =>
        Process.Network.ConnectAsync(host, port, cancellation);

    /// <summary>Listens for connections.</summary>
    /// <param name="port">Port; 0 for any free port.</param>
    /// <returns>The listener.</returns>
    /// <exception cref="System.Net.Sockets.SocketException">The port is in use.</exception>
    public StreamListener Listen(int port = 0) => Process.Network.Listen(port);

    /// <summary>Opens a socket for datagrams.</summary>
    /// <param name="port">Port; 0 for any free port.</param>
    /// <returns>The socket.</returns>
    /// <exception cref="System.Net.Sockets.SocketException">The port is in use.</exception>
    public DatagramSocket Bind(int port = 0) => Process.Network.Bind(port);

    /// <summary>Creates an HTTP handler with its own connections to other hosts.</summary>
    /// <returns>The handler. The simulation disposes it.</returns>
    public SocketsHttpHandler CreateHandler() => SimulatedHttp.Create(this);

    /// <summary>Creates an HTTP client: <c>host.CreateHttpClient().GetAsync("http://other/path")</c>.</summary>
    /// <returns>The client. The simulation disposes it.</returns>
    public HttpClient CreateHttpClient() => new(CreateHandler());

    public override string ToString() => Name;

    /// <summary>Adds something about this host to the result of the test, whether that passes or fails.</summary>
    internal void Note(string words) => Simulation.Notes.Add($"{Name}: {words}");

    internal void Begin(HostProcess process)
    {
        _process = process;
        Tree.Watches.Clear();
        Starts++;
        if (_main is null) return;

        // Not here, in the middle of a step of the world; and each host in its own turn, so that everything it sets is attributed to it.
        Simulation.World.At(Simulation.Now, $"the code of {Name} begins", () =>
        {
            if (_process != process) return;
            Simulation.Turn = process;
            ThreadPool.UnsafeQueueUserWorkItem(
                static process => process.Main = process.Host.RunAsync(process), process, preferLocal: false);
        });
    }

    internal void End(HostProcess process)
    {
        if (_process == process) _process = null;
    }

    private async Task RunAsync(HostProcess process)
    {
#pragma warning disable CA1031 // Whatever the host's code throws ends the run, with the host's name.
        try
        {
            await _main!(this).ConfigureAwait(false);
            if (RunsProgram) Simulation.End(process);
        }
        catch (OperationCanceledException) when (process.Applications.AreStopping)
        {
            // It was asked to stop before it had started.
        }
        catch (Exception error)
        {
            Simulation.Fail(new HostFailedException(Name, error));
        }
#pragma warning restore CA1031
    }
}

/// <summary>A host's code threw an exception.</summary>
/// <param name="host">The host's name.</param>
/// <param name="error">The exception.</param>
public sealed class HostFailedException(string host, Exception error)
    : Exception($"the code of {host} threw {error?.GetType().Name}: {error?.Message}", error);
