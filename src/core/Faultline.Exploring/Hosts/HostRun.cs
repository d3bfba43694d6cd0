using Faultline.Model.Operations;

namespace Faultline.Exploring.Hosts;

/// <summary>One step of a host with everything that follows from it within the host.</summary>
internal sealed class HostRun(
    SmallCase small, ExploredHost host, NodeContext context, ulong draw, int place, long now, bool isTimed, bool hasTimers)
{
    private readonly Queue<Message> _own = [];
    private int _diskRequests;

    /// <summary>Whether the node is starting: it reads its disk before anything else happens.</summary>
    private bool _isStarting;

    /// <summary>The messages to others, each with the place of its receiver.</summary>
    public List<(int To, Message Message)> Sent { get; } = [];

    public List<ClientEvent> Noticed { get; } = [];

    /// <summary>What has happened in the step, in its order.</summary>
    public List<Happening> Log { get; } = [];

    /// <summary>Whether it has set a timer, although none may fire.</summary>
    public bool SetsTimers { get; private set; }

    /// <summary>What the node has reported to observers.</summary>
    public List<NodeEvent> Said { get; } = [];

    /// <summary>Whether nothing can be seen of the step outside the node's memory.</summary>
    public bool IsSilent { get; private set; } = true;

    /// <summary>Whether the node has used random numbers.</summary>
    public bool HasDrawn { get; private set; }

    /// <summary>Starts the node for the first time.</summary>
    public void Begin()
    {
        Start();
        Settle(default);
    }

    /// <summary>Takes a step.</summary>
    /// <param name="step">The step.</param>
    /// <param name="packet">The message that arrives, if it is one.</param>
    public void Take(in HostStep step, Packet? packet)
    {
        switch (step.Kind)
        {
            case StepKind.Message or StepKind.Duplicate:
                host.Node.OnMessage(context, packet!.From, packet.Message);
                break;
            case StepKind.Timer:
                var timer = host.Timers[step.Number].Key;
                Log.Add(new Happening(HappeningKind.TimerFired, timer));
                host.Timers.RemoveAt(step.Number);
                host.Node.OnTimer(context, timer);
                break;
            case StepKind.Disk:
                Log.Add(new Happening(HappeningKind.DiskDone));
                host.Node.OnStorage(context, host.Disk.Finish());
                break;
            case StepKind.Request:
                Noticed.Add(new ClientEvent(ClientEventKind.Asked, step.Number));
                host.Node.OnRequest(context, new ClientRequest(step.Number + 1, small.Operations[step.Number].Operation));
                break;
            default:
                Crash(step.KeepsWrites);
                break;
        }

        Perform();
        Settle(step);
    }

    /// <summary>Lets each event begin with the same random numbers, so that a simulation can repeat it.</summary>
    public void RenewRandom()
    {
        HasDrawn |= context.Random.NextUInt64() != new Prng(draw).NextUInt64();
        context.Random = new Prng(draw);
    }

    /// <summary>Lets everything happen that takes no time: messages of the node to itself, and requests to its disk.</summary>
    private void Settle(in HostStep step)
    {
        while (true)
        {
            if (_own.TryDequeue(out var own))
            {
                Log.Add(new Happening(HappeningKind.OwnArrived, own));
                host.Node.OnMessage(context, host.Id, own);
            }
            else if (host.Disk.IsBusy && (_isStarting || !small.HasInnerDelays))
            {
                if (++_diskRequests == step.CrashAt)
                {
                    Crash(step.KeepsWrites);
                }
                else
                {
                    Log.Add(new Happening(HappeningKind.DiskDone));
                    host.Node.OnStorage(context, host.Disk.Finish());
                }
            }
            else
            {
                return;
            }

            Perform();
        }
    }

    private void Crash(bool keepsWrites)
    {
        Noticed.Add(new ClientEvent(ClientEventKind.HostLost, place));
        Log.Add(new Happening(HappeningKind.Crashed));
        _own.Clear();
        host.Disk.Crash(keepsWrites);
        host.Timers.Clear();
        Start();
    }

    private void Start()
    {
        _isStarting = true;
        host.Node = small.CreateNode(host.Id);
        host.Node.OnStart(context);
        Perform();
    }

    private void Perform()
    {
        host.Node.CheckInvariants();
        foreach (ref readonly var effect in context.Effects)
        {
            var isSilent = false;
            switch (effect.Kind)
            {
                case EffectKind.Send when effect.To == host.Id && !small.HasInnerDelays:
                    Log.Add(new Happening(HappeningKind.SentToItself));
                    _own.Enqueue((Message)effect.Payload!);
                    break;
                case EffectKind.Send when small.Receiver(place, effect.To) is { } receiver:
                    Log.Add(new Happening(HappeningKind.Sent));
                    Sent.Add((receiver, (Message)effect.Payload!));
                    break;
                case EffectKind.SetTimer when !hasTimers:
                    Log.Add(new Happening(HappeningKind.TimerSet, effect.Timer));
                    SetsTimers = isSilent = true;
                    break;
                case EffectKind.SetTimer:
                    Log.Add(new Happening(HappeningKind.TimerSet, effect.Timer));
                    host.Set(new ExploredTimer(effect.Timer, isTimed ? now + effect.Number : 0));
                    break;
                case EffectKind.CancelTimer:
                    isSilent = !host.Cancel(effect.Timer);
                    break;
                case EffectKind.Write:
                    host.Disk.Write(effect.File, effect.Number, effect.Bytes);
                    break;
                case EffectKind.Sync or EffectKind.Read or EffectKind.Replace:
                    Log.Add(new Happening(HappeningKind.DiskAsked));
                    host.Disk.Ask(effect);
                    break;
                case EffectKind.Complete when effect.Number > 0 && effect.Number <= small.Operations.Count:
                    Noticed.Add(new ClientEvent(
                        ClientEventKind.Answered, (int)effect.Number - 1, effect.Outcome, effect.Payload as OperationResult));
                    break;
                case EffectKind.Emit when small.Observes(effect.Event.Kind) && host.Id != small.Liar?.Node:
                    Said.Add(effect.Event);
                    break;
                case EffectKind.Emit:
                    isSilent = true;
                    break;
            }

            IsSilent &= isSilent;
        }

        context.Clear();
        RenewRandom();
    }
}
