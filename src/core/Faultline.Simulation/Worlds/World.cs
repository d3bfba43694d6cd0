using Faultline.Model.Operations;
using Faultline.Simulation.Clocks;
using Faultline.Simulation.Disks;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Moments;
using Faultline.Simulation.Networks;
using Faultline.Simulation.Tracing;

namespace Faultline.Simulation.Worlds;

/// <summary>A simulated world: hosts, network, disks and clocks in virtual time, determined by one seed.</summary>
/// <remarks>
/// The same build, options and requests give the same trace hash on any machine. A world is not thread-safe; different worlds are
/// independent. Events are processed one by one from a queue: see <see cref="Step"/>. <see cref="HostSteps"/> executes events on hosts,
/// and <see cref="MessagePath"/> transports messages.
/// </remarks>
public sealed class World
{
    /// <summary>
    /// The number of events within <see cref="AtOnce"/> after which a run with few hosts stops: time hardly moves, because events cause
    /// ever more events.
    /// </summary>
    private const int MaxEventsAtOnce = 1_000_000;

    private const long AtOnce = 10 * TimeSpan.TicksPerMillisecond;

    /// <summary>So many faults more than its own can another plan have that takes the place of the first.</summary>
    private const int SpareTurns = 1 << 16;

    private readonly WorldOptions _options;
    private readonly int _maxAtOnce;

    /// <summary>The actions that heal the present faults of the plan.</summary>
    private readonly List<WorldAction> _ends = [];

    /// <summary>The turns in which faults begin, and their delay; null while they are held back.</summary>
    private (Turns Turns, TimeSpan Delay)? _released;

    private TimeSpan _faultsStoppedUntil;
    private long _momentEnds;
    private int _eventsAtOnce;

    /// <summary>Creates a world at time zero, in which all hosts are about to start.</summary>
    /// <param name="options">The options, including the seed.</param>
    /// <param name="keepFingerprints">Whether to keep a fingerprint for each event, for a later replay.</param>
    /// <param name="expected">The fingerprints of an earlier run to compare with, or null.</param>
    public World(WorldOptions options, bool keepFingerprints = false, ushort[]? expected = null)
    {
        (_options, Plan, Seed) = (options, options.Plan, options.Seed);
        Trace = new Trace(keepFingerprints, expected);
        Observers = new ObserverList(Events, Trace);
        Hosts = new HostTable(options, Events);
        _maxAtOnce = MaxEventsAtOnce + (100 * Hosts.Count);
        Network = new Network(options with { Cluster = Hosts.Ends });
        Punctuality = options.Plan.Timetable is { } timetable ? new Punctuality(timetable) : null;
        Messages = new MessagePath(Punctuality, options, Network, Hosts, Events, Trace, Observers);
        Outages = new Outages(options.Kernel, Events, Hosts, Messages, Observers);
        Steps = new HostSteps(this, options, Observers);
        var notYetThere = options.Plan.Faults.SelectMany(static fault => fault.NotYetThere).ToHashSet();
        for (var place = 0; place < Hosts.Count; place++)
            if (Hosts[place] is { IsTwin: false } host && !notYetThere.Contains(host.Id))
                Events.Start(host);
        Effects = [.. options.Plan.Faults.Select(static _ => new FaultEffect())];
        var turns = Events.Reserve(Effects.Count + SpareTurns);
        Schedule(turns, TimeSpan.Zero, fault => !options.HoldsPlan || fault.NotYetThere.Count > 0);
        if (!options.HoldsPlan) _released = (turns, TimeSpan.Zero);
    }

    /// <summary>The virtual time since the start.</summary>
    public TimeSpan Now => new(Events.Now);

    /// <summary>The running hash of all events.</summary>
    public Trace Trace { get; }

    /// <summary>The message counts of the network.</summary>
    public NetworkCounters NetworkCounters => Network.Counters;

    /// <summary>The total number of bytes that nodes have written to their disks.</summary>
    public long DiskBytesWritten => Hosts.NodePlaces.Sum(place => Hosts[place].Disk.Written);

    /// <summary>The effects of the plan's faults so far, in the plan's order.</summary>
    public IReadOnlyList<FaultEffect> Effects { get; private set; }

    /// <summary>The error that stopped the world, or null.</summary>
    public Finding? Finding { get; private set; }

    /// <summary>Whether <see cref="Stop"/> was called.</summary>
    public bool IsStopped { get; private set; }

    /// <summary>A description of the event at which this run diverges from the run it is compared with; null if there is none.</summary>
    public string? Divergence { get; private set; }

    /// <summary>The time of that event; zero if there is none.</summary>
    public TimeSpan DivergedAt { get; private set; }

    /// <summary>The time of the next event; null if no events are pending.</summary>
    public TimeSpan? NextTime => Events.Count > 0 ? new TimeSpan(Events.NextTime) : null;

    /// <summary>The time of the next event; null if no events are pending.</summary>
    public TimeSpan? NextEvent => NextTime;

    /// <summary>The current reading of a correct clock.</summary>
    public LocalClock TrueClock => SimulatedClock.True(Events.Now);

    /// <summary>What each clock shows when a run begins.</summary>
    public static LocalClock FirstClock => SimulatedClock.True(0);

    /// <summary>The seed of the streams that are created from now on.</summary>
    internal ulong Seed { get; set; }

    internal Cluster Cluster => _options.Cluster;

    internal FaultPlan Plan { get; private set; }

    /// <summary>The threads of Linux programs; null if there are none.</summary>
    internal IProgramThreads? Threads { get; set; }

    /// <summary>Runs the action with a name on a host of Linux programs; null if there are none.</summary>
    internal Action<NodeId, string, FaultEffect>? Act { get; set; }

    /// <summary>Those that wait for a line. Each change replaces the array.</summary>
    internal MomentWatch[] LineWatches { get; private set; } = [];

    /// <summary>Those that wait for what programs do. Each change replaces the array.</summary>
    internal MomentWatch[] ProgramWatches { get; private set; } = [];

    /// <summary>Whether <see cref="Finding"/> is a broken assertion of the simulator itself.</summary>
    internal bool HasBrokenOwnRule { get; private set; }

    /// <summary>Whether <see cref="StopFaults"/> keeps faults from beginning now.</summary>
    internal bool AreFaultsStopped => Now < _faultsStoppedUntil;

    internal bool SignsMessages => _options.SignsMessages;

    internal EventQueue Events { get; } = new();

    internal HostTable Hosts { get; }

    internal Network Network { get; }

    /// <summary>The exact times of events; null if latencies and clocks decide.</summary>
    internal Punctuality? Punctuality { get; }

    internal MessagePath Messages { get; }

    internal ObserverList Observers { get; }

    internal Outages Outages { get; }

    internal HostSteps Steps { get; }

    /// <summary>Adds an observer, which is notified of all events from now on.</summary>
    /// <param name="observer">The observer.</param>
    public void Observe(WorldObserver observer) => Observers.Add(observer);

    /// <summary>Whether a host has a running process, which may be paused.</summary>
    /// <param name="id">The host.</param>
    /// <returns>True if it does.</returns>
    public bool IsUp(NodeId id) => Hosts[id].IsUp;

    /// <summary>Gets the node object of a host, for tests that inspect it.</summary>
    /// <param name="id">The host.</param>
    /// <returns>The node; null while the host is down.</returns>
    public Node? NodeOn(NodeId id) => Hosts[id].Node;

    /// <summary>Gets the files on a host's disk.</summary>
    /// <param name="id">The host.</param>
    /// <returns>The files, ordered by name.</returns>
    public IReadOnlyList<DiskFileView> DiskOf(NodeId id) => Hosts[id].Disk.View();

    /// <summary>Gets a host's disk itself, for programs that have files open.</summary>
    public SimulatedDisk DiskOn(NodeId id) => Hosts[id].Disk;

    /// <summary>Gets the current reading of a host's clocks.</summary>
    /// <param name="id">The host.</param>
    /// <returns>The reading.</returns>
    public LocalClock ClockOf(NodeId id) => Hosts[id].Clock.Read(Events.Now);

    /// <summary>Gets the pending events: messages in transit, timers, disk requests, client requests and faults.</summary>
    /// <returns>The events, ordered by time.</returns>
    public IEnumerable<PendingEvent> Pending()
    {
        foreach (var (time, item) in Events.InOrder())
        {
            var host = item.Kind == WorldEventKind.Action ? null : Hosts[item.Target];
            if (item.Kind == WorldEventKind.Timer && !host!.HasSet(item)) continue;
            yield return new PendingEvent(
                new TimeSpan(time), host?.Id ?? default, item.Kind == WorldEventKind.Message, Describe(item));
        }
    }

    /// <summary>Creates a stream of random numbers that depends only on the seed and a name.</summary>
    /// <param name="name">The purpose of the numbers.</param>
    /// <returns>The stream.</returns>
    public Prng Random(string name) => Prng.Stream(Seed, name);

    /// <summary>Adds a value to the trace hash, for state that the world does not see.</summary>
    /// <param name="value">A digest of the state.</param>
    public void Mark(ulong value) => Trace.Mix(value);

    /// <summary>Schedules an action, after all events that are already due at that time.</summary>
    /// <param name="time">The time; not in the past.</param>
    /// <param name="name">A name for the trace, which is part of the hash.</param>
    /// <param name="action">The action.</param>
    public void At(TimeSpan time, string name, Action action) => Events.At(time.Ticks, new WorldAction(name, action));

    /// <summary>Sends an operation to a host, now.</summary>
    /// <param name="id">The host.</param>
    /// <param name="request">The operation, with a number that is unique in this world.</param>
    public void Request(NodeId id, ClientRequest request)
    {
        ref var item = ref Events.Push(Events.Now);
        item.Kind = WorldEventKind.Request;
        item.Target = Hosts.PlaceOf(id);
        item.Number = request.Id;
        item.Payload = request.Operation;
    }

    /// <summary>Performs the effects that a host's code has recorded in its context since its last step, as a separate step.</summary>
    /// <param name="id">The host. If it is down, nothing happens; if it is paused or busy, the step waits.</param>
    public void Wake(NodeId id)
    {
        var host = Hosts[id];
        if (!host.IsUp) return;
        var wake = new WorldEvent { Kind = WorldEventKind.Wake, Target = host.Index };
        if (host.PausedUntil > Events.Now || host.Processor is not null) Events.Push(Events.Now) = wake;
        else if (Steps.Take(host, wake)) EndEvent(wake);
    }

    /// <summary>Ends the process of a host, which has run to its end. Call it in an action of this world.</summary>
    /// <param name="id">The host, which is up.</param>
    /// <returns>An action that starts the next process; null if the fault does so that has asked this one to end.</returns>
    public Action? End(NodeId id) => Outages.TakeDownAfterItsEnd(Hosts[id]);

    /// <summary>Starts a fault after all events that are already due now, whatever its own times.</summary>
    /// <param name="fault">The fault.</param>
    /// <param name="effect">Receives the measured effect; null if it is not needed.</param>
    /// <returns>An action that heals the fault. Call it once.</returns>
    /// <exception cref="ArgumentException">The fault is not possible in this world.</exception>
    public Action Begin(Fault fault, FaultEffect? effect = null)
    {
        ArgumentNullException.ThrowIfNull(fault);
        if (fault.Validate(Cluster) is { } objection)
            throw new ArgumentException($"{fault.Kind} cannot happen: {objection}", nameof(fault));
        Action? heal = null;
        Events.At(Events.Now, BeginningOf(fault, effect ?? new FaultEffect(), begun => heal = begun));
        return () => Events.At(Events.Now, EndOf(fault, () => heal!()));
    }

    /// <summary>Holds back all messages between two hosts. Only for links of a mesh.</summary>
    /// <param name="one">One host.</param>
    /// <param name="other">The other host.</param>
    /// <returns>An action that releases all messages at once. Call it once.</returns>
    public Action Hold(NodeId one, NodeId other)
    {
        var (from, to) = (Hosts.PlaceOf(one), Hosts.PlaceOf(other));
        Link[] links = [Network[from, to], Network[to, from]];
        At(Now, $"messages between {one} and {other} are held", () =>
        {
            foreach (var link in links) link.Held ??= [];
        });
        return () => At(Now, $"messages between {one} and {other} are released", () =>
        {
            foreach (var link in links)
            {
                var held = link.Held ?? [];
                link.Held = null;
                foreach (var send in held) send();
            }
        });
    }

    /// <summary>Processes all events up to a time, unless an error stops the world.</summary>
    /// <param name="time">The time, inclusive. It is the current time afterwards.</param>
    public void RunUntil(TimeSpan time)
    {
        while (!IsStopped && Finding is null && Events.Count > 0 && Events.NextTime <= time.Ticks) Step();
        if (!IsStopped && Finding is null) Events.Now = Math.Max(Events.Now, time.Ticks);
    }

    /// <summary>Processes the next event.</summary>
    /// <param name="end">The time limit; later events are not processed.</param>
    /// <returns>True if an event was processed; false if none was due or the world has stopped.</returns>
    public bool StepOnce(TimeSpan end)
    {
        var events = Trace.Events;

        // An event that finds its host standing still is put off, and has not happened.
        while (Trace.Events == events && !IsStopped && Finding is null && Events.Count > 0 && Events.NextTime <= end.Ticks) Step();
        return Trace.Events > events;
    }

    /// <summary>Processes the next event. There must be one.</summary>
    public void TakeStep() => Step();

    /// <summary>Stops the run after the current step.</summary>
    public void Stop() => IsStopped = true;

    /// <summary>Gives a host that is down another address.</summary>
    internal void Move(NodeId id)
    {
        Invariant.Holds(_options.Move is not null, $"only a host with an address gets a new one: {id} has none");
        _options.Move!(id);
    }

    /// <summary>Does something once, within the step in which a moment comes.</summary>
    /// <param name="moment">The moment.</param>
    /// <param name="come">Takes its host.</param>
    /// <param name="counts">Says at which hosts it counts; null for all.</param>
    /// <returns>An action that ends the wait.</returns>
    internal Action Await(Moment moment, Action<NodeId> come, Func<NodeId, bool>? counts = null)
    {
        MomentWatch? watch = null;
        void GiveUp()
        {
            LineWatches = [.. LineWatches.Where(other => other != watch)];
            Observers.RemoveTracer(watch!);
            ProgramWatches = [.. ProgramWatches.Where(other => other != watch)];
        }

        watch = new MomentWatch(moment, host =>
        {
            GiveUp();
            come(host);
        }, counts);
        Observers.AddTracer(watch);
        if (moment.Event == Moment.Prints) LineWatches = [.. LineWatches, watch];
        if (watch.Wants(TraceKind.DiskAsked)) ProgramWatches = [.. ProgramWatches, watch];
        return GiveUp;
    }

    /// <summary>
    /// Tells the faults that wait for it of a <see cref="DiskStep"/> or a <see cref="ProgramPoint"/>. Traces would
    /// drown in these.
    /// </summary>
    /// <returns>Whether one of them strikes now.</returns>
    internal bool TellOfProgram(NodeId host, object step, NodeId peer = default)
    {
        var watches = ProgramWatches;
        foreach (var watch in watches)
            watch.OnTrace(new TraceEntry(Trace.Events, Now, TraceKind.DiskAsked, host, peer, 0, step));
        return Array.Exists(watches, static watch => watch is { HasCome: true, Moment.After: null });
    }

    /// <summary>Schedules the faults that were held back: all but those that keep a host away from the start.</summary>
    internal void Release(TimeSpan delay)
    {
        _released = (Events.Reserve(Effects.Count + SpareTurns), delay);
        Schedule(_released.Value.Turns, delay, static fault => fault.NotYetThere.Count == 0);
    }

    /// <summary>Goes on as if the world had had another plan from its start.</summary>
    /// <param name="plan">The plan. The faults that have begun must be the same in it, in the same order.</param>
    internal void Replan(FaultPlan plan)
    {
        bool HasBegun(Fault fault) => fault.NotYetThere.Count > 0 || fault.Start + _released?.Delay <= Now;
        var effects = new Queue<FaultEffect>(Effects.Where((_, place) => HasBegun(Plan.Faults[place])));
        Invariant.Holds(effects.Count == plan.Faults.Count(HasBegun), $"another plan has the same past at {Now}");
        (Plan, Effects) = (plan, [.. plan.Faults.Select(fault => HasBegun(fault) ? effects.Dequeue() : new())]);
        if (_released is not var (turns, delay)) return;
        Events.Cancel(turns);
        Schedule(turns, delay, fault => !HasBegun(fault));
    }

    /// <summary>Whether a fault of the plan has begun. A node that joins late is none.</summary>
    internal bool HaveFaultsBegun => _released is var (_, delay)
        && Plan.Faults.Any(fault => fault.NotYetThere.Count == 0 && fault.Start + delay <= Now);

    /// <summary>Heals the faults of the plan, and leaves out those that would begin before a time.</summary>
    /// <remarks>A clock that has jumped stays as it is: to set it back would be another fault.</remarks>
    internal void StopFaults(TimeSpan until)
    {
        _faultsStoppedUntil = until > _faultsStoppedUntil ? until : _faultsStoppedUntil;
        foreach (var end in _ends) Events.At(Events.Now, end);
        _ends.Clear();
        for (var place = 0; place < Hosts.Count; place++) Hosts[place].EndPause(Events.Now);
    }

    private void Schedule(Turns turns, TimeSpan delay, Func<Fault, bool> isMeant)
    {
        foreach (var (turn, fault) in (delay == TimeSpan.Zero ? Plan : Plan.Postponed(delay)).Faults.Index())
        {
            if (!isMeant(Plan.Faults[turn])) continue;
            var effect = Effects[turn];
            var action = fault.When is { } moment ? WaitingOf(fault, moment, effect) : StrikeOf(fault, effect);
            Events.At(fault.Start.Ticks, action, turns, turn);
        }
    }

    private WorldAction StrikeOf(Fault fault, FaultEffect effect) => BeginningOf(fault, effect, heal =>
    {
        var end = EndOf(fault.Aim is null ? fault : effect.Struck!, heal);
        if (fault is not ClockJumpFault) _ends.Add(end);
        if (fault.Forever) return;
        Events.At(fault.End.Ticks, new WorldAction(end.Name, () =>
        {
            if (_ends.Remove(end) || fault is ClockJumpFault) end.Run();
        }));
    });

    private WorldAction WaitingOf(Fault fault, Moment moment, FaultEffect effect) => new($"{fault.Kind} waits for {moment}", () =>
    {
        var isAimed = fault.Aim == FaultAim.Event;
        var giveUp = Await(moment, host =>
        {
            var time = Now + (moment.After ?? TimeSpan.Zero);
            if (time > Now && time >= fault.End) return;
            effect.Struck = isAimed ? fault.Struck(time).AimedAt(host) : fault.Struck(time);
            effect.HostOfEvent = host;
            Events.At(time.Ticks, StrikeOf(effect.Struck, effect));
        }, host => fault.WaitsAt(host, Observers.Leader) && !(isAimed && _options.Spares(fault, host)));
        Events.At(fault.End.Ticks, new WorldAction($"{fault.Kind} waits no more", giveUp));
    });

    private WorldAction BeginningOf(Fault fault, FaultEffect effect, Action<Action> begun) =>
        new($"{fault.Kind} begins: {fault.Where}", () =>
        {
            if (AreFaultsStopped) return;
            if (fault.Aim == FaultAim.Leader)
            {
                if (Observers.Leader.IsNone || _options.Spares(fault, Observers.Leader)) return;
                fault = effect.Struck = fault.AimedAt(Observers.Leader);
            }

            if (fault.Aim == FaultAim.Followers && fault is HostFault all)
            {
                NodeId[] followers = [.. all.Nodes.Where(node => node != Observers.Leader)];
                if (Observers.Leader.IsNone || followers is []) return;
                fault = effect.Struck = all with { Nodes = followers, Aim = null };
            }

            Observers.Tell(TraceKind.FaultBegan, default, what: fault);
            begun(fault.Begin(this, effect));
        });

    private WorldAction EndOf(Fault fault, Action heal) => new($"{fault.Kind} heals: {fault.Where}", () =>
    {
        heal();
        Observers.Tell(TraceKind.FaultHealed, default, what: fault);
    });

    private void Step()
    {
        var time = Events.NextTime;
        if (time > _momentEnds) (_momentEnds, _eventsAtOnce) = (time + AtOnce, 0);
        _eventsAtOnce++;
        ref readonly var item = ref Events.Pop();
        try
        {
            Invariant.Holds(time >= Events.Now, $"virtual time never goes back: {time} after {Events.Now}");
            Events.Now = time;
            if (item.Kind is WorldEventKind.Action or WorldEventKind.Hop) HandleWithoutHost(item);
            else if (!Steps.Handle(Hosts[item.Target], item)) return;

            // A sum that is wrong stays wrong, so it is enough to look now and then.
            if (Trace.Events % 64 == 0) Network.Counters.CheckInvariants();
        }
        catch (InvariantViolationException violation)
        {
            HasBrokenOwnRule = true;
            Fail(default, item, "the simulator breaks a rule of its own: " + violation.Message);
        }

        if (_eventsAtOnce > _maxAtOnce) FailWithLivelock(item);
        EndEvent(item);
    }

    /// <remarks>A method of its own: the space for formatting a text would be cleared in every step.</remarks>
    private void FailWithLivelock(in WorldEvent item) =>
        Fail(default, item, $"{_maxAtOnce:N0} events within 10 ms of virtual time: a livelock, or messages that cause more and more");

    /// <summary>Handles an event that no host handles.</summary>
    private void HandleWithoutHost(in WorldEvent item)
    {
        var action = item.Payload as WorldAction;
        Trace.BeginEvent(Events.Now, item, action?.Digest ?? item.Digest);
        if (action is null) Messages.PassOn(item);
        else action.Run();
    }

    private void EndEvent(in WorldEvent item)
    {
        if (!Trace.EndEvent()) return;
        Divergence = Describe(item);
        DivergedAt = Now;
    }

    /// <summary>Ends the run at a node that has failed.</summary>
    internal void Fail(NodeId node, in WorldEvent item, string message) => Finding = new Finding(Now, node, Describe(item), message);

    private string Describe(in WorldEvent item) => item.Kind switch
    {
        WorldEventKind.Action => ((WorldAction)item.Payload!).Name,
        WorldEventKind.Start => $"start of {Hosts[item.Target].Id}",
        WorldEventKind.Message =>
            $"message from {Hosts[item.Source].Id} to {Hosts[item.Target].Id}: {Messages.Content(item.Payload!)}",
        WorldEventKind.Hop => $"hop of a message from {Network.EndAt(item.Source)} to {Network.EndAt(item.Target)}: {item.Payload}",
        WorldEventKind.Timer => $"timer of {Hosts[item.Target].Id}: {item.Timer}",
        WorldEventKind.Leave => $"goodbye of {Hosts[item.Target].Id}",
        WorldEventKind.Wake => $"code of {Hosts[item.Target].Id}",
        WorldEventKind.Work => $"end of a step of {Hosts[item.Target].Id}",
        WorldEventKind.Storage => $"disk of {Hosts[item.Target].Id}: {item.Payload}",
        _ => $"request to {Hosts[item.Target].Id}: {item.Payload}",
    };
}
