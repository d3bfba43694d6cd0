using Faultline.Programs.Assertions;
using Faultline.Programs.Http;
using Faultline.Programs.Live.Disks;
using Faultline.Programs.Live.Networks;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Simulation.Disks;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Transport;

namespace Faultline.Programs.Live;

/// <summary>What a host has on the real kernel: a network device, perhaps a disk, and pipes.</summary>
internal sealed class LiveHost : IRealFiles, IDisposable
{
    private const long Glance = Machine.Second / 10;

    private readonly LiveRunner _runner;
    private readonly ProgramHost _host;
    private readonly MessageLines _messages = new(hasOtherLines: false);
    private RecordedDisk? _disk;
    private Wire? _wire;
    private HostServices? _services;
    private long _messagesRead, _glances;
    private int _generation;

    public LiveHost(LiveRunner runner, ProgramHost host)
    {
        (_runner, _host, Ports) = (runner, host, new ListeningPorts(host));
        Listeners = new LiveListeners(host, runner.Bell);
        host.Host.Disk.RealFiles = this;
    }

    public ListeningPorts Ports { get; }

    public LiveListeners Listeners { get; }

    /// <summary>Gets the standard files of its programs.</summary>
    public List<LiveOutput> Outputs { get; } = [];

    /// <summary>Gets what its next sandbox needs.</summary>
    public LiveSandbox Sandbox => new(LiveCalls.FilterFor(_host), _runner.Threads.Postpone)
    {
        Device = _disk?.Device,
        Generation = _generation,
    };

    private bool WillLosePower => _host.Machine.World.Plan.Faults.OfType<PowerLossFault>()
        .Any(fault => fault.MayStrike(_host.Host.Id));

    /// <summary>The run begins. Only now is it known which volumes other hosts share.</summary>
    public void Begin()
    {
        var engineSockets = _host.Container?.Mounts.FindAll(static mount => mount.Volume.Mount.IsEngineSocket) ?? [];
        foreach (var mount in engineSockets)
            Listeners.Listen(mount.Volume.Real, socket => _host.Machine.Outside.ServeEngine(_host, socket));
        if (WillLosePower) Use(RecordedDisk.Format(_host.Host.Disk.Model), _host.RenewSandbox);
        else if (engineSockets.Count > 0) _host.RenewSandbox();
        else Connect();
        Look();
    }

    /// <summary>Gives its sandbox, which is new, a network.</summary>
    public void Connect()
    {
        Disconnect();
        _host.Stack.Wire = _wire = new Wire(_host, _runner.Bell);
        _services = new HostServices(_host, _runner.Bell);
    }

    /// <summary>The host has another address.</summary>
    public void TakeAddress() => _wire!.TakeAddress();

    /// <summary>Its next sandbox is a new container.</summary>
    public void RenewContainer() => _generation++;

    public IRequestSocket CreateSocket() => new LiveSocket(_host, _runner.Bell);

    /// <summary>Gets the end of a connection whose socket has an inode number; null if there is none.</summary>
    public IConnectionEnd? EndOf(ulong inode) => KernelSocket.AllOf(_host).Find(row => row.Inode == inode) is { } socket
        ? _wire!.Ends.FirstOrDefault(socket.Is)
        : null;

    /// <summary>Takes what its programs have printed.</summary>
    public void ReadOutputs()
    {
        foreach (var output in Outputs.ToArray()) output.Read();
        Outputs.RemoveAll(static output => output.IsOver);
    }

    /// <summary>Makes all its files durable.</summary>
    /// <returns>The result of the call.</returns>
    public long SyncAll() => _disk?.Sync() ?? 0;

    /// <summary>Other hosts that lose their power with it have to end first: this takes a while.</summary>
    public void LosePower(PowerLossFault fault, FaultEffect effect)
    {
        if (_disk is not { IsCut: false } disk) return;
        disk.Cut();
        _host.Machine.After(0, () =>
        {
            var run = _runner.Options;
            var states = disk.States(commitsFirst: run.Number / Math.Max(1, run.DiskStates) % 2 == 0);
            var chosen = run.Number % states.Count;
            run.DiskStates = Math.Max(run.DiskStates, states.Count);
            effect.Describe(FormattableString.Invariant(
                $"{_host.Host.Id}: the disk came back in state {chosen + 1} of {states.Count}"));
            foreach (var loss in states[chosen].LossesAgainst(states[^1], NameOf))
                effect.Describe($"{_host.Host.Id}: {loss}");
            Use(states[chosen].Restore(), _host.RenewSandbox);
        });
    }

    public void Damage(DiskCorruptionFault fault, FaultEffect effect) =>
        throw new ProgramException($"{fault.Kind} cannot be injected on the real kernel");

    public void Lose(DiskLossFault fault, FaultEffect effect) =>
        Use(_disk is null ? null : RecordedDisk.Format(_host.Host.Disk.Model), _host.ReplaceSandbox);

    /// <summary>Its sandbox has ended.</summary>
    public void Dispose()
    {
        Disconnect();
        Listeners.Dispose();
        Outputs.ForEach(static output => output.Dispose());
        _disk?.Dispose();
    }

    /// <summary>The files of a new sandbox are older than any fault.</summary>
    private void Use(RecordedDisk? disk, Action renewSandbox)
    {
        using var former = _disk;
        _disk = disk;
        renewSandbox();
        disk?.Sync();
    }

    private string NameOf(string path) => Programs.Disks.RealFile.NameOf(_host, _host.Paths.Seen(path));

    private void Disconnect()
    {
        _wire?.Dispose();
        _services?.Dispose();
    }

    private void Look()
    {
        if (++_glances % 10 == 0) Ports.Look();
        ReadMessages();
        _host.Machine.After(Glance, Look);
    }

    /// <summary>Reads the assertions of Antithesis's SDKs. Most of these empty the file when they start.</summary>
    private void ReadMessages()
    {
        using var file = _host.Sandbox.Files.Open(SdkCalls.OutputFile, O_RDONLY | O_NONBLOCK);
        if (file is null || _host.Running is not { Process: var writer }
            || SandboxFiles.StateOf(file) is not { IsFile: true, Size: var size })
            return;
        if (size < _messagesRead) _messagesRead = 0;
        var content = new byte[Math.Min(size - _messagesRead, InputLimits.PrintedLineBytes)];
        var count = RandomAccess.Read(file, content, _messagesRead);
        _messagesRead += count;
        SdkCalls.Take(writer, _messages.Add(content.AsSpan(0, count)));
    }
}
