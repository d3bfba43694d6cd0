using System.Text;
using Faultline.Programs.Exchanges;
using Faultline.Programs.Machines;
using Faultline.Programs.Protocols;
using Faultline.Programs.Sessions;
using Faultline.Programs.Sockets;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Stacks;

/// <summary>Stops the thread that sends one call, and asks its runtime for the stack.</summary>
internal sealed class StackTrap
{
    private const int MaxWrite = 1 << 20;

    private static readonly byte[] Marker = Encoding.ASCII.GetBytes(StackHook.Marker);

    private readonly ProgramHost _host;
    private readonly CallPoint _point;
    private readonly bool _hasHooks;
    private readonly Dictionary<ProgramProcess, List<byte>> _outputs = [];

    /// <summary>The connections that have had a call, or may have.</summary>
    private readonly HashSet<ulong> _usedConnections;

    private (ProgramThread? Thread, int Waits) _lastSend;
    private RemoteCall? _call;
    private Sender? _sender;
    private int _seen;

    /// <param name="machine">The simulation.</param>
    /// <param name="point">The call, counted from now on.</param>
    /// <param name="hooked">The caller's runtime, if it has loaded its hook; otherwise null.</param>
    public StackTrap(Machine machine, CallPoint point, IStackReader? hooked)
    {
        _host = machine.Hosts.First(host => host.Host.Id == point.Caller);
        _point = point;
        _hasHooks = hooked is not null;
        machine.Calls.Called += OnCalled;
        _host.Writes = OnWrite;
        _usedConnections = [.. _host.Stack.Ends.Select(static end => end.Id)];
        hooked?.Prepare(_host, point);
    }

    /// <summary>Gets whether the call has been made.</summary>
    public bool HasCaught => _call is not null;

    /// <summary>Gets the runtime of the sender, after <see cref="Ask"/>; null if it is unknown.</summary>
    public IStackReader? Reader { get; private set; }

    /// <summary>Asks the runtime.</summary>
    /// <returns>The result; null if the programs must run until <see cref="Read"/> has one.</returns>
    public StackReading? Ask()
    {
        if (_sender is null) return StackReading.Missing(HasCaught ? StackGap.Deferred : StackGap.OtherCourse);
        Reader = IStackReader.All.FirstOrDefault(reader => reader.Runs(_sender.Code));
        if (Reader is null) return StackReading.Missing(StackGap.UnknownRuntime);
        if (Reader.Hook is not null && !_hasHooks) return StackReading.Missing(StackGap.NeedsHook);
        Reader.Ask(_sender);
        return Read();
    }

    /// <inheritdoc cref="IStackReader.Read"/>
    public StackReading? Read() => Reader!.Read(_sender!);

    /// <summary>The kernel can also send by itself, as after a cork.</summary>
    private static bool IsSending(ProgramThread thread, RemoteCall call) =>
        thread.Call is SystemCall.write or SystemCall.writev or SystemCall.sendto or SystemCall.sendmsg
        && thread.Process.Files[thread.Int(0)] is InternetStream { Tcp.Connection: { } connection }
        && connection.Id == call.Connection && thread.State == RunState.Ready;

    private void OnCalled(TrackedCall tracked)
    {
        var (call, site, _) = tracked;
        if (site.Caller != _point.Caller || call.IsSetup) return;
        if (_call is not null)
        {
            if (!_point.Fits(site) || call.Text != _call.Text) _sender?.MoveOn();
            return;
        }

        var isFirstOnConnection = _usedConnections.Add(call.Connection);
        var send = (Thread: _host.Running, Waits: _host.Running?.Waits ?? 0);
        var isInBatch = send == _lastSend;
        _lastSend = send;
        if (!_point.Fits(site) || ++_seen < _point.Occurrence) return;

        _call = call;
        if (send.Thread is not { } thread || !IsSending(thread, call)) return;
        var earlier = Encoding.UTF8.GetString([.. _outputs.GetValueOrDefault(thread.Process) ?? []]);
        _sender = new Sender(thread, earlier) { IsFirstOnConnection = isFirstOnConnection, IsInBatch = isInBatch };
        _host.Machine.HasYielded = true;
    }

    /// <summary>The standard output may lead to a file or another process, so it listens at the system call.</summary>
    private void OnWrite(ProgramThread thread, Block[] memory)
    {
        if (!thread.IsFirstTry) return;
        var content = new byte[Math.Min(Files.OpenFile.Length(memory), MaxWrite)];
        if (thread.Tracee.Gather(memory, content) < 0) return;
        if (thread.Int(0) is not (1 or 2) && !content.AsSpan().StartsWith(Marker)) return;
        if (_sender?.Thread.Process == thread.Process) _sender.Hear(content);
        else if (!_outputs.TryAdd(thread.Process, [.. content])) _outputs[thread.Process].AddRange(content);
    }
}
