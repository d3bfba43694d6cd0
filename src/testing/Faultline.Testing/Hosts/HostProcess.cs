using Faultline.Testing.Driving;
using Faultline.Testing.Files;
using Faultline.Testing.Networks;
using Faultline.Testing.Programs;

namespace Faultline.Testing.Hosts;

/// <summary>One process on a host: ordinary code on the pool thread, and beneath it a node of the simulated world.</summary>
/// <remarks>
/// The code runs between the node's steps. Its effects are recorded in the node's context, and performed when none of it can continue, at
/// the same moment of virtual time. A process that has died gets no more events, so that its code never runs again.
/// </remarks>
internal sealed class HostProcess : Node
{
    /// <summary>Sockets have changed while the process was paused or busy.</summary>
    public static readonly TimerKind NetworkNews = new("network");

    /// <summary>A timer of the host's code; the id is its number.</summary>
    public static readonly TimerKind Alarm = new("alarm");

    private readonly Dictionary<long, IAlarm> _timers = [];
    private readonly List<object> _owned = [];
    private bool _isTouched;
    private long _lastTimer;

    public HostProcess(Simulation simulation, SimulatedHost host)
    {
        (Simulation, Host) = (simulation, host);
        Time = new HostTimeProvider(this);
        Network = new ProcessNetwork(this, simulation.Options.Streams);
        Files = new HostFiles(this);
        Applications = new Applications(this);
    }

    public Simulation Simulation { get; }

    public SimulatedHost Host { get; }

    public HostTimeProvider Time { get; }

    public ProcessNetwork Network { get; }

    public HostFiles Files { get; }

    /// <summary>The applications that its code has built.</summary>
    public Applications Applications { get; }

    /// <summary>The files that its code has open, databases among them.</summary>
    public ProcessFiles OpenFiles => field ??= new ProcessFiles(Simulation, this);

    /// <summary>The ports for the paths of its Unix sockets.</summary>
    public Dictionary<string, int> UnixPorts { get; } = [];

    public NodeContext Context { get; private set; } = null!;

    /// <summary>Whether it has begun and has not died, and the run is not over.</summary>
    public bool IsRunning { get => field && !Simulation.IsOver; private set; }

    /// <summary>The task of the code's entry point; null if there is none or it has not started.</summary>
    public Task? Main { get; set; }

    /// <summary>The environment variables that it has changed; null on a client, whose code is the test's.</summary>
    public Dictionary<string, string?>? Variables => Host.Id.IsClient ? null : field ??= [];

    /// <summary>The existing program that it runs; null for code of the test's.</summary>
    public RunningProgram? Program { get; set; }

    /// <summary>Describes where the code is waiting.</summary>
    public IEnumerable<string> Waits
    {
        get
        {
            if (Main is { IsCompleted: false }) yield return $"{Host.Name}{Environment.NewLine}{AsyncPlace.WaitsOf(Main)}";
            foreach (var wait in Network.Waits) yield return $"{Host.Name} {wait}";
        }
    }

    public override void OnStart(NodeContext context)
    {
        Simulation.Turn = this;
        Context = context;
        IsRunning = true;
        Host.Begin(this);
    }

    public override void OnTimer(NodeContext context, TimerKey timer)
    {
        Simulation.Turn = this;
        if (timer.Kind == NetworkNews) Network.CatchUp();
        else if (_timers.TryGetValue(timer.Id, out var alarm)) alarm.Ring();
    }

    public override void OnStorage(NodeContext context, in StorageCompletion completion)
    {
        Simulation.Turn = this;
        Files.Complete(completion);
    }

    public override void OnLeave(NodeContext context)
    {
        Simulation.Turn = this;

        // Code that has no application gets no signal, and no time.
        if (Applications.Patience == TimeSpan.Zero) return;
        ThreadPool.UnsafeQueueUserWorkItem(static process => _ = process.LeaveAsync(), this, preferLocal: false);
    }

    /// <summary>Throws if the process has not started or has died: objects created for it then are of no use.</summary>
    public void MustRun()
    {
        Driver.MustBeHere();
        if (!IsRunning) throw new InvalidOperationException($"this belongs to a process of {Host.Name} that has ended");
    }

    /// <summary>Remembers that its code has recorded something.</summary>
    public void Touch()
    {
        if (_isTouched) return;
        _isTouched = true;
        Simulation.Touched.Add(this);
    }

    /// <summary>Performs all recorded effects.</summary>
    public void Flush()
    {
        _isTouched = false;
        if (IsRunning) Simulation.World.Wake(Host.Id);
    }

    /// <summary>Disposes an object at the end of the run, if the process lives that long.</summary>
    /// <remarks>Objects that are left to finalizers queue work at any time, even in a later run.</remarks>
    public void Own(object one) => _owned.Add(one);

    /// <summary>Stops its program gracefully, and then disposes its objects, the newest first.</summary>
    public async Task CloseAsync()
    {
        if (Host is { RunsProgram: true, IsLinux: false }) await Applications.StopAsync().ConfigureAwait(false);
        while (_owned.Count > 0)
        {
            var one = _owned[^1];
            _owned.RemoveAt(_owned.Count - 1);
            if (one is IAsyncDisposable slow) await slow.DisposeAsync().ConfigureAwait(false);
            else ((IDisposable)one).Dispose();
        }
    }

    /// <summary>Ends the process.</summary>
    public void Die()
    {
        if (Applications.AreStopping && Main is { IsCompleted: false })
            Simulation.Log.AddError(Host.Name, "killed: the process had not ended in the time that it has to shut down", null);
        IsRunning = false;
        Network.CloseAll();
        Host.End(this);
    }

    private async Task LeaveAsync()
    {
        await Applications.StopAsync().ConfigureAwait(false);
        Simulation.End(this);
    }

    internal long Add(IAlarm timer)
    {
        _timers.Add(++_lastTimer, timer);
        return _lastTimer;
    }

    internal void Forget(long timer) => _timers.Remove(timer);
}
