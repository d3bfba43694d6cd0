using System.Net;
using System.Net.Sockets;
using Faultline.Programs;
using Faultline.Programs.Guests;
using Faultline.Testing.Hosts;
using Faultline.Testing.Networks;

namespace Faultline.Testing.Linux;

/// <summary>The hosts of a simulation that run Linux programs, and what connects these with the simulated network.</summary>
internal sealed class LinuxHosts : GuestNetwork, IDisposable
{
    /// <summary>The number of lines of a program that failed to show.</summary>
    private const int LastLines = 3;

    private readonly Simulation _simulation;
    private readonly GuestPrograms _programs;
    private readonly Dictionary<(HostProcess Process, int Port, bool IsStream), IDisposable> _open = [];
    private readonly OutputLines _lines = new();

    public LinuxHosts(Simulation simulation)
    {
        _simulation = simulation;
        _programs = new GuestPrograms(simulation.World, this, Keep);
    }

    /// <summary>Runs a program on a host, from each start of it.</summary>
    /// <exception cref="ProgramException">The program has ended with an error.</exception>
    public static async Task RunAsync(SimulatedHost host, ProgramOptions program)
    {
        var simulation = host.Simulation;
        var ended = new TaskCompletionSource<int>(TaskCreationOptions.RunContinuationsAsynchronously);
        simulation.World.At(simulation.Now, $"{host.Name} starts {program.Name}", () =>
        {
            var programs = simulation.Linux._programs;
            programs.SetAddress(host.Id, host.Address);
            programs.Start(host.Id, program with { HostName = host.Name }, simulation.Names.ToFile(), ended.SetResult);
        });
        var applications = host.Process.Applications;
        applications.Signal = () => simulation.World.At(
            simulation.Now, $"{host.Name} is asked to stop", () => simulation.Linux._programs.Stop(host.Id));
        var code = await ended.Task.ConfigureAwait(false);
        if (code == 0 || applications.AreStopping) return;
        var words = simulation.Log.Parts.Where(line => line.Host == host.Name).TakeLast(LastLines).Select(static line => line.Text);
        throw new ProgramException($"{program.Name} ended with exit code {code}: {string.Join(Environment.NewLine, words)}");
    }

    /// <summary>Tells the programs that names lead to other hosts.</summary>
    public void Rename() => _programs.Rename(_simulation.Names.ToFile());

    public override void Run(NodeId host, TimeSpan time, Action action)
    {
        if (_simulation.HostOf(host).Running is not { } process) return;
        _simulation.World.At(time, "the network of a program", () =>
        {
            if (!process.IsRunning) return;
            _simulation.Turn = process;
            action();
        });
    }

    public override void Connect(NodeId host, IPEndPoint address, GuestRequest request) =>
        Go(ConnectAsync(_simulation.HostOf(host), address, request));

    public override void Send(NodeId host, int port, IPEndPoint address, ReadOnlyMemory<byte> content)
    {
        var process = _simulation.HostOf(host).Process;
        if (_open.GetValueOrDefault((process, port, false)) is not DatagramSocket socket) return;
        if (_simulation.Find(address.Address) is { } peer) socket.Send(peer.Id, address.Port, content.Span);
    }

    public override void Open(NodeId host, int port, bool isStream)
    {
        var own = _simulation.HostOf(host);
        Go(isStream ? AcceptAsync(own, port) : ReceiveAsync(own, port));
    }

    public override void Close(NodeId host, int port, bool isStream)
    {
        if (_open.Remove((_simulation.HostOf(host).Process, port, isStream), out var socket)) socket.Dispose();
    }

    public void Dispose()
    {
        if (_programs.Warning is { } warning) _simulation.Log.Add("simulation", warning);
        _programs.Dispose();
    }

    private static async Task ConnectAsync(SimulatedHost host, IPEndPoint address, GuestRequest request)
    {
        SimulatedStream stream;
        try
        {
            stream = await host.ConnectAsync(address.Address.ToString(), address.Port).ConfigureAwait(false);
        }
        catch (SocketException error)
        {
            request.Refuse(error.SocketErrorCode);
            return;
        }

        if (request.Accept() is { } program) await JoinAsync(program, stream).ConfigureAwait(false);
        else stream.Abort();
    }

    private async Task AcceptAsync(SimulatedHost host, int port)
    {
        var listener = host.Listen(port);
        _open.Add((host.Process, port, true), listener);
        while (await listener.AcceptAsync().ConfigureAwait(false) is { } stream)
        {
            if (_programs.Connect(host.Id, port, stream.RemoteEndPoint) is { } program) Go(JoinAsync(program, stream));
            else stream.Abort();
        }
    }

    private async Task ReceiveAsync(SimulatedHost host, int port)
    {
        var socket = host.Bind(port);
        _open.Add((host.Process, port, false), socket);
        try
        {
            while (true)
            {
                var datagram = await socket.ReceiveAsync().ConfigureAwait(false);
                var from = new IPEndPoint(_simulation.HostOf(datagram.Sender).Address, datagram.Port);
                _programs.Receive(host.Id, port, from, datagram.Bytes);
            }
        }
        catch (ObjectDisposedException)
        {
            // The program has closed it.
        }
    }

    /// <summary>Carries bytes in both directions until both are at their end, or one breaks.</summary>
    private static async Task JoinAsync(GuestStream program, SimulatedStream network)
    {
        await using (program.ConfigureAwait(false))
        await using (network.ConfigureAwait(false))
        {
            var there = CarryAsync(program, network, network.CompleteWriting);
            await CarryAsync(network, program, program.CompleteWriting).ConfigureAwait(false);
            await there.ConfigureAwait(false);
        }

        async Task CarryAsync(Stream from, Stream to, Action end)
        {
            try
            {
                await from.CopyToAsync(to).ConfigureAwait(false);
                end();
            }
            catch (IOException)
            {
                program.Abort();
                network.Abort();
            }
        }
    }

    /// <summary>Lets work go on by itself. If it fails, so does the simulation.</summary>
    private async void Go(Task work)
    {
#pragma warning disable CA1031 // Nobody else waits for it.
        try
        {
            await work.ConfigureAwait(false);
        }
        catch (Exception error)
        {
            _simulation.Fail(error);
        }
#pragma warning restore CA1031
    }

    /// <summary>Adds what a program writes to the log, line by line.</summary>
    private void Keep(ProgramOutput output)
    {
        foreach (var line in _lines.Add(output)) _simulation.Log.Add(_simulation.HostOf(output.Host).Name, line);
    }
}
