using Faultline.Model.Operations;
using Faultline.Simulation.Disks;
using Faultline.Simulation.Faults;
using Faultline.Simulation.Networks;
using Faultline.Simulation.Tracing;
using Faultline.Simulation.Transport;

namespace Faultline.Simulation.Worlds;

/// <summary>Performs a host's steps: the node handles an event, and then its effects take place in order.</summary>
internal sealed class HostSteps
{
    private readonly World _world;
    private readonly WorldOptions _options;
    private readonly ObserverList _observers;
    private readonly EventQueue _events;
    private readonly Trace _trace;
    private readonly MessagePath _messages;
    private readonly bool _carriesPackets;
    private long _timerSettings;
    private long _floodRequests;

    public HostSteps(World world, WorldOptions options, ObserverList observers)
    {
        (_world, _options, _observers) = (world, options, observers);
        (_events, _trace, _messages) = (world.Events, world.Trace, world.Messages);
        _carriesPackets = options.Codec == IpPacket.Codec;
        if (options.Service is null) return;
        foreach (var place in world.Hosts.NodePlaces) ProcessorOf(world.Hosts[place]);
    }

    /// <summary>Asks a process to shut down gracefully. A process that is paused or busy does not notice it.</summary>
    public void RequestShutdown(Host host)
    {
        if (host.PausedUntil > _events.Now || host.Processor is { IsBusy: true }) return;
        Take(host, new WorldEvent { Kind = WorldEventKind.Leave, Target = host.Index });
    }

    /// <summary>
    /// Makes a host's clocks gain or lose the given number of parts per million from now on. Its timers follow its clocks.
    /// </summary>
    public void Drift(Host host, int perMillion)
    {
        host.Clock.Drift(_events.Now, perMillion);
        var shown = host.Clock.Timestamp(_events.Now);
        foreach (var (timer, setting) in host.Timers.OrderBy(static entry => entry.Value.Number))
            SetTimer(host, timer, Math.Max(0, setting.Due - shown));
    }

    /// <summary>Sends a request of a flood from the host at a place to a node; false if that host does nothing at the moment.</summary>
    public bool Flood(int sender, NodeId node)
    {
        var host = _world.Hosts[sender];
        if (host.Context is not { } context || host.PausedUntil > _events.Now) return false;
        context.Send(node, _options.Flood!(++_floodRequests));
        Perform(host, context);
        return true;
    }

    /// <summary>The processor of a host, which it has from now on.</summary>
    public Processor ProcessorOf(Host host) => host.Processor ??= host.IsTwin || host.Id.IsClient
        ? new Processor(null, int.MaxValue, Prng.Stream(_options.Seed, "service", host.Index))
        : new Processor(_options.Service, _options.Inbox, Prng.Stream(_options.Seed, "service", host.Index));

    /// <summary>Handles an event of a host; false if it was put off and nothing has happened.</summary>
    public bool Handle(Host host, in WorldEvent item)
    {
        if (_carriesPackets && item.Kind == WorldEventKind.Message) return TakePacket(host, item);
        if (host.PausedUntil > _events.Now)
        {
            Invariant.Holds(host.IsUp, $"a pause ends with its process: {host.Id} is down and paused");
            host.PauseEffect!.Add(EffectUnit.StepsDelayed, 1);
            var waitsForOthers = host.TimersComeLast && item.Kind == WorldEventKind.Timer;
            _events.Push(host.PausedUntil + (waitsForOthers ? 1 : 0)) = item;
            return false;
        }

        if (host.Processor is { } processor && host.IsUp) return Process(host, processor, item);
        return Take(host, item);
    }

    /// <summary>Gives a packet to the host's kernel, which needs power and no process.</summary>
    private bool TakePacket(Host host, in WorldEvent item)
    {
        _trace.BeginEvent(_events.Now, item, item.Digest);
        if (host.BlackOuts > 0)
        {
            _world.Outages.Miss(host, item);
        }
        else if (Arrive(host, item) is IpPacket packet)
        {
            if (host.OutageEffects is [var outage, ..] && packet is not Segment { IsBare: true })
                outage.Add(EffectUnit.MessagesDropped, 1);
            NetworkStack.Of(_world, host.Id).Receive(_world.Hosts[item.Source].Id, packet);
        }

        return true;
    }

    /// <summary>Counts and reports the message of an event; null if its receiver drops it.</summary>
    private Message? Arrive(Host host, in WorldEvent item)
    {
        if (_messages.Read(item) is not { } message) return null;
        _messages.Counters.Delivered++;
        _observers.Tell(TraceKind.Arrived, host.Id, _world.Hosts[item.Source].Id, item.Number, message);
        return message;
    }

    /// <summary>
    /// Processes an event of a host whose steps take time, or lets it wait. Returns true if the host has taken a step or the event is lost.
    /// A step takes effect when its work ends.
    /// </summary>
    private bool Process(Host host, Processor processor, in WorldEvent item)
    {
        if (item.Kind == WorldEventKind.Work)
        {
            if (!processor.TryEnd(item.Number, out var done)) return false;
            Take(host, done);

            // Waiting events are processed one by one even if they take no time, so that each step is an event of its own.
            if (processor.TryTakeNext(out var next)) Work(host, processor, next, processor.TimeFor(host, next));
            return true;
        }

        if (processor.IsBusy)
        {
            if (processor.TryQueue(item)) return false;
            _trace.BeginEvent(_events.Now, item, item.Digest);
            if (item.Kind == WorldEventKind.Message)
                _messages.Lose(item.Source, item.Target, item.Number, LossReason.InboxFull, item.Target);
            else
                _observers.Completed(item.Number, OperationOutcome.Fail, null, $"the inbox of {host.Id} is full");
            return true;
        }

        Invariant.Holds(processor.Waiting == 0, $"no event overtakes the inbox: {processor.Waiting} wait at {host.Id}");
        var time = processor.TimeFor(host, item);
        if (time == 0) return Take(host, item);
        Work(host, processor, item, time);
        return false;
    }

    private void Work(Host host, Processor processor, in WorldEvent item, long time)
    {
        var number = processor.Begin(item);
        ref var end = ref _events.Push(_events.Now + time);
        end.Kind = WorldEventKind.Work;
        end.Target = host.Index;
        end.Number = number;
    }

    /// <summary>Makes a host take a step, or handles the event if the host is down.</summary>
    public bool Take(Host host, in WorldEvent item)
    {
        Invariant.Holds(host.PausedUntil <= _events.Now, $"a paused process takes no step: {host.Id} does");
        _trace.BeginEvent(_events.Now, item, item.Digest);
        if (item.Kind == WorldEventKind.Start && !TryStart(host)) return true;
        if (host.Context is not { } context || host.Node is not { } node)
        {
            _world.Outages.Miss(host, item);
            return true;
        }

        context.Clock = host.Clock.Read(_events.Now);
        if (_world.Punctuality is { } punctuality) context.Random = punctuality.RandomOf(host, _events.Now);
        if (host.HasClockEffects)
            foreach (var effect in host.ClockEffects) effect.Add(EffectUnit.StepsWithWrongClock, 1);
#pragma warning disable CA1031 // Whatever a node throws is a finding of the run, not a failure of the simulator.
        try
        {
            Call(node, context, host, item);
            node.CheckInvariants();

            // The effects of a node can be invalid as well: a write that leaves a hole, an unknown receiver.
            Perform(host, context);
            if (host.HasMemoryLimits && host.IsUp) _world.Outages.GuardMemory(host, node);
        }
        catch (InvariantViolationException violation)
        {
            _world.Fail(host.Id, item, violation.Message);
        }
        catch (Exception error)
        {
            _world.Fail(host.Id, item, Describe(error));
        }
#pragma warning restore CA1031

        return true;
    }

    private static string Describe(Exception error) => $"{error.GetType().Name}: {error.Message}{Environment.NewLine}{error.StackTrace}";

    /// <summary>Creates a process, unless the host is down again, or two outages have ended at once and it has one already.</summary>
    private bool TryStart(Host host)
    {
        if (host.OutageEffects.Count > 0 || host.IsUp) return false;
        Invariant.Holds(host.BlackOuts == 0, $"a process needs power: {host.Id} starts during {host.BlackOuts} power failures");
        Invariant.Holds(host.Timers.Count == 0, $"timers end with their process: {host.Id} starts with {host.Timers.Count}");
        host.Incarnation++;
        host.Node = host.IsOfCrowd ? new CrowdMember() : _options.CreateNode(host.Id);
        var stream = ((long)host.Index << 32) | (uint)host.Incarnation;
        host.Context = new NodeContext(host.Id, Prng.Stream(_options.Seed, "node", stream)) { HasFirstDisk = !host.Disk.WasLost };
        host.ShowMemoryBudget();
        _observers.TellOfStep(TraceKind.Started, host, number: host.Incarnation);
        return true;
    }

    private void Call(Node node, NodeContext context, Host host, in WorldEvent item)
    {
        switch (item.Kind)
        {
            case WorldEventKind.Start:
                node.OnStart(context);
                break;
            case WorldEventKind.Message:
                if (Arrive(host, item) is { } message) node.OnMessage(context, _world.Hosts[item.Source].Id, message);
                break;
            case WorldEventKind.Leave:
                node.OnLeave(context);
                break;
            case WorldEventKind.Wake:
                host.Stack?.Flush();
                break;
            case WorldEventKind.Timer:
                if (!host.HasSet(item)) break;
                host.Timers.Remove(item.Timer, out var setting);
                Invariant.Holds(
                    context.Clock.GetTimestamp() >= setting.Due || _world.Punctuality is not null,
                    $"no timer fires early by its host's clock: at {context.Clock.GetTimestamp()}, before {setting.Due}");
                if (_observers.Want(TraceKind.Timer)) _observers.TellOfStep(TraceKind.Timer, host, what: item.Timer);
                node.OnTimer(context, item.Timer);
                break;
            case WorldEventKind.Storage:
                var request = (DiskRequest)item.Payload!;
                Invariant.Holds(_events.Now >= request.DoneAt || _world.Punctuality is not null, $"no disk request ends early: {request}");
                var completion = host.Disk.Finish(request);
                if (_observers.Want(TraceKind.DiskDone)) _observers.TellOfStep(TraceKind.DiskDone, host, completion.Token, completion);
                if (host.Incarnation == item.Incarnation) node.OnStorage(context, completion);
                break;
            case WorldEventKind.Request:
                _observers.Tell(TraceKind.Requested, host.Id, number: item.Number, what: item.Payload);
                node.OnRequest(context, new ClientRequest(item.Number, (Operation)item.Payload!));
                break;
            default:
                throw new InvalidOperationException("a host does not handle " + item.Kind);
        }
    }

    /// <summary>Performs the effects of a node's step, in their order.</summary>
    private void Perform(Host host, NodeContext context)
    {
        foreach (ref readonly var effect in context.Effects)
        {
            switch (effect.Kind)
            {
                case EffectKind.Send:
                    _messages.Say(host, effect.To, (Message)effect.Payload!);
                    break;
                case EffectKind.SetTimer:
                    SetTimer(host, effect.Timer, effect.Number);
                    break;
                case EffectKind.CancelTimer:
                    host.Timers.Remove(effect.Timer);
                    break;
                case EffectKind.Write:
                    Write(host, effect.File, effect.Number, effect.Bytes);
                    break;
                case EffectKind.Sync:
                case EffectKind.Read:
                case EffectKind.Replace:
                    AskDisk(host, effect);
                    break;
                case EffectKind.Complete:
                    Answer(host, effect);
                    break;
                case EffectKind.Emit:
                    Emit(host, effect.Event);
                    break;
                case EffectKind.Members:
                    // Here every host reaches every other, member or not.
                    break;
                default:
                    throw new InvalidOperationException("unknown effect " + effect.Kind);
            }
        }

        context.Clear();
        if (host.WaitsForUnsyncedWrite && host.Disk.HasUnsyncedWrites) LosePowerAtWrite(host);
    }

    private void SetTimer(Host host, in TimerKey timer, long localTicks)
    {
        ref var setting = ref System.Runtime.InteropServices.CollectionsMarshal.GetValueRefOrAddDefault(host.Timers, timer, out _);
        setting = new TimerSetting(++_timerSettings, host.Clock.Timestamp(_events.Now) + localTicks);
        var due = _events.Now + host.Clock.ToTrue(localTicks);
        if (_world.Punctuality is { } punctuality)
        {
            if (punctuality.NextTimer(host) is not { } exact) return;
            due = Math.Max(_events.Now, exact);
        }

        ref var item = ref _events.Push(due);
        item.Kind = WorldEventKind.Timer;
        item.Target = host.Index;
        item.Incarnation = host.Incarnation;
        item.Number = setting.Number;
        item.Timer = timer;
        item.Digest = timer.Kind.Digest;
    }

    private void Write(Host host, StorageFile file, long offset, ReadOnlyMemory<byte> bytes)
    {
        _trace.Mix(file.Digest);
        _trace.Mix(offset);
        _trace.Mix(StableHash.Of(bytes.Span));
        host.Disk.Write(file, offset, bytes);
    }

    private void AskDisk(Host host, in Effect effect)
    {
        _trace.Mix(effect.File.Digest);
        _trace.Mix(effect.Number);
        var request = host.Disk.Begin(effect, _events.Now);
        _observers.TellOfStep(TraceKind.DiskAsked, host, number: effect.Number, what: request);
        var done = request.DoneAt;
        if (_world.Punctuality is { } punctuality)
        {
            if (punctuality.NextDiskRequest(host) is not { } exact) return;
            done = Math.Max(_events.Now, exact);
        }

        ref var item = ref _events.Push(done);
        item.Kind = WorldEventKind.Storage;
        item.Target = host.Index;
        item.Incarnation = host.Incarnation;
        item.Payload = request;
        item.Digest = effect.File.Digest;
    }

    private void Answer(Host host, in Effect effect)
    {
        _trace.Mix(effect.Number);
        _trace.Mix((long)effect.Outcome);
        var result = effect.Payload as OperationResult;
        if (result is not null && host.HasLies)
            foreach (var lie in host.Lies)
                result = lie.Answer(result);
        _observers.Tell(TraceKind.Answered, host.Id, number: effect.Number, what: result ?? effect.Payload);
        _observers.Completed(effect.Number, effect.Outcome, result, effect.Payload as string);
    }

    private void Emit(Host host, in NodeEvent said)
    {
        if (said.Kind != NodeEventKind.Hint)
        {
            _trace.Mix((long)said.Kind);
            _trace.Mix(said.Index);
            _trace.Mix(said.Digest);
        }

        if (host.IsTwin) return;
        if (_observers.Want(TraceKind.Said)) _observers.Tell(TraceKind.Said, host.Id, number: said.Index, what: said);
        _observers.Said(host.Id, said);
    }

    private static void LosePowerAtWrite(Host host)
    {
        var strikes = host.AtUnsyncedWrite.ToArray();
        host.AtUnsyncedWrite.Clear();
        foreach (var strike in strikes) strike();
    }
}
