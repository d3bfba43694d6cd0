using System.Net;
using System.Net.Sockets;
using Faultline.Fuzzer.Engine;
using Faultline.Serving;

namespace Faultline.Fuzzer.Served;

/// <summary>
/// A server as its command starts it, reached through real sockets. It takes many inputs in a row. It must not end, must report no input
/// that it failed to handle, and must go on answering.
/// </summary>
internal abstract class ServerTarget : Target, IDisposable
{
    private const int InputsInALife = 2000;
    private const int MaxDatagram = 65_507;

    /// <summary>A user, the first node, and a node that does not exist.</summary>
    private static readonly IPAddress[] Senders = [IPAddress.Loopback, IPAddress.Parse("127.0.1.1"), IPAddress.Loopback, IPAddress.Parse("127.0.1.200")];

    private (IAsyncDisposable Server, Task Failed)? _running;
    private Exception? _unobserved;
    private int _causes = Guard.Causes.Count();
    private int _inputs;

    protected ServerTarget() => TaskScheduler.UnobservedTaskException += OnUnobserved;

    public override bool IsRepeatable => false;

    public override int MaxPackets => 8;

    /// <summary>The addresses of the server.</summary>
    protected IPEndPoint[] Addresses { get; set; } = [];

    public override void Run(Packet[] input)
    {
        if (++_inputs % InputsInALife == 0 || _running is { Failed.IsCompleted: true }) Stop();
        var (_, failed) = _running ??= Start();
        try
        {
            Send(input);
        }
        finally
        {
            if (failed.IsCompleted) failed.GetAwaiter().GetResult();
        }

        if (Interlocked.Exchange(ref _unobserved, null) is { } lost) throw new InvalidOperationException("a task of the server has failed, perhaps after an earlier input", lost);
        var known = _causes;
        Require((_causes = Guard.Causes.Count()) == known, "the server has failed to handle an input: see above");
    }

    public virtual void Dispose()
    {
        Stop();
        TaskScheduler.UnobservedTaskException -= OnUnobserved;
    }

    protected abstract (IAsyncDisposable Server, Task Failed) Start();

    protected abstract void Send(Packet[] input);

    protected (IAsyncDisposable Server, Task Failed) Serve(string name, int? nodes, string[] files, params (string Name, string Value)[] options)
    {
        var running = ServedSystem.All.Single(system => system.Name == name).Start(new ServeRequest(0, IPAddress.Loopback, nodes, options.ToDictionary(), files));
        Addresses = [.. running.Addresses.Select(static served => served.Address)];
        return (running, running.Failed);
    }

    /// <summary>The first packet chooses for all: even senders use datagrams where a server has both.</summary>
    protected static bool IsStream(Packet[] input) => input[0].From % 2 == 1;

    protected static byte[] Call(Packet[] input, IPEndPoint server) =>
        Wire.Call(Packet.Choose(Senders, input[0].From / 2), server, input.Select(static packet => packet.Bytes));

    /// <summary>Sends datagrams. If there is a question, another client asks it then, and waits for the answer.</summary>
    protected static void Post(Packet[] input, IPEndPoint server, byte[]? question = null)
    {
        using var sender = Wire.Open(SocketType.Dgram, Packet.Choose(Senders, input[0].From / 2));
        foreach (var packet in input) sender.SendTo(packet.Bytes.AsSpan(0, Math.Min(packet.Bytes.Length, MaxDatagram)), server);
        if (question is null) return;
        using var other = Wire.Open(SocketType.Dgram, IPAddress.Loopback);
        other.SendTo(question, server);
        other.Receive(new byte[2048]);
    }

    private void Stop()
    {
        _running?.Server.DisposeAsync().AsTask().GetAwaiter().GetResult();
        _running = null;
    }

    private void OnUnobserved(object? sender, UnobservedTaskExceptionEventArgs args) => _unobserved = args.Exception;
}
