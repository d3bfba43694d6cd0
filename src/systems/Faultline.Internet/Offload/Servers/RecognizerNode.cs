namespace Faultline.Internet.Offload.Servers;

/// <summary>
/// A server that recognizes speech, several recordings at a time. It holds one recording of each device, which is a fair share.
/// </summary>
internal sealed class RecognizerNode(OffloadSettings settings, bool isSlow) : Node
{
    private static readonly TimerKind Begin = new("begin with what there is");

    private readonly Recognizer _recognizer = new(settings.IsReal);
    private readonly Dictionary<NodeId, ReceivedClip> _clips = [];
    private readonly Queue<ReceivedClip> _waiting = new();
    private List<ReceivedClip> _atWork = [];

    /// <summary>The recording whose beginning is recognized while the server is idle; null for none.</summary>
    private ReceivedClip? _beginning;
    private long _workEnds;
    private bool _isGathering;

    public override void CheckInvariants()
    {
        Invariant.Holds(_clips.Count <= settings.MaxWaiting, $"a server holds at most {settings.MaxWaiting} recordings: {_clips.Count}");
        Invariant.Holds(
            _atWork.Count <= settings.Batch, $"a server recognizes at most {settings.Batch} recordings at once: {_atWork.Count}");
        Invariant.Holds(
            _waiting.Count == 0 || _atWork.Count > 0 || _isGathering, $"no recording waits at an idle server: {_waiting.Count} do");
    }

    public override void OnMessage(NodeContext context, NodeId from, Message message)
    {
        switch (message)
        {
            case BatchTexts texts when _recognizer.Take(texts) is { } found:
                Tell(context, found);
                break;
            case SoundPart { Sound: not null, Length: <= ReceivedClip.MaxLength } part:
                Take(context, from, part);
                break;
            case Forget forget when _clips.TryGetValue(from, out var clip) && clip.Number == forget.Clip:
                _clips.Remove(from);
                break;
            case Probe probe:
                context.Send(from, new ProbeReply(probe.Number, (int)WaitOfNext(context).TotalMilliseconds));
                break;
        }
    }

    public override void OnTimer(NodeContext context, TimerKey timer)
    {
        if (timer.Kind == Begin)
        {
            _isGathering = false;
            Work(context);
        }
        else if (_recognizer.Take(timer) is { } texts)
        {
            Tell(context, texts);
        }
    }

    private void Tell(NodeContext context, IReadOnlyList<string> texts)
    {
        if (_beginning is { } beginning)
        {
            Invariant.Holds(_atWork.Count == 0, $"first words never displace a batch: {_atWork.Count} recordings are in one");
            _beginning = null;
            if (IsWanted(beginning) && texts[0].Length > 0) context.Send(beginning.Device, new FirstWords(beginning.Number, texts[0]));
            return;
        }

        Invariant.Holds(texts.Count == _atWork.Count, $"each recording gets a text: {texts.Count} for {_atWork.Count}");
        foreach (var (clip, text) in _atWork.Zip(texts))
        {
            Invariant.Holds(clip is { IsWhole: true, Text: null }, $"a recording is recognized once, when it is whole: not {clip.Number}");
            clip.Text = text;
            if (IsWanted(clip)) context.Send(clip.Device, new SpeechText(clip.Number, text));
        }

        _atWork = [];
        Work(context);
    }

    private void Take(NodeContext context, NodeId device, SoundPart part)
    {
        if (!_clips.TryGetValue(device, out var clip) || clip.Number < part.Clip)
        {
            var left = TimeSpan.FromMilliseconds(part.Left);
            var wait = WaitOfNext(context);
            if (_clips.Count >= settings.MaxWaiting && clip is null) Forget(context);
            if ((_clips.Count >= settings.MaxWaiting && clip is null)
                || (settings.RefusesEarly && wait + TimeOf(recordings: 1) > left))
            {
                context.Send(device, new Refused(part.Clip, (int)wait.TotalMilliseconds));
                return;
            }

            _clips[device] = clip = new ReceivedClip(device, part, context.Clock.GetTimestamp() + left.Ticks);
        }

        if (clip.Number != part.Clip) return;
        if (clip.Text is { } text)
        {
            context.Send(device, new SpeechText(clip.Number, text));
            return;
        }

        if (part.Sound.Length > 0 && clip.Add(part, settings.Mistake == OffloadSettings.Gaps))
        {
            _waiting.Enqueue(clip);
            Gather(context);
        }
        else if (settings.ShowsFirstWords && _atWork.Count == 0 && !_isGathering && _beginning is null
            && clip.Next - clip.Heard >= settings.PartOfWords)
        {
            // A whole recording that comes meanwhile does not wait for this.
            (_beginning, clip.Heard) = (clip, clip.Next);
            _recognizer.Begin(context, [clip.Beginning()], TimeOf(recordings: 1));
        }

        context.Send(device, new PartsTaken(clip.Number, clip.Next, part.Sound.Length == 0));
    }

    /// <summary>Waits a little for others before it begins, if it has nothing to do.</summary>
    private void Gather(NodeContext context)
    {
        if (_atWork.Count > 0 || _isGathering) return;
        _isGathering = true;
        context.SetTimer(Begin, settings.BatchWait);
    }

    private void Work(NodeContext context)
    {
        Invariant.Holds(_atWork.Count == 0, $"a server runs one batch at a time: {_atWork.Count} recordings are still in one");
        while (_atWork.Count < settings.Batch && _waiting.TryDequeue(out var clip))
            if (IsWanted(clip) && (!settings.DropsExpired || clip.Deadline > context.Clock.GetTimestamp()))
                _atWork.Add(clip);
        if (_atWork.Count == 0) return;
        _beginning = null;
        var time = TimeOf(_atWork.Count);
        _workEnds = context.Clock.GetTimestamp() + time.Ticks;
        _recognizer.Begin(context, [.. _atWork.Select(static clip => clip.Whole())], time);
    }

    /// <summary>Whether the device still waits for it.</summary>
    private bool IsWanted(ReceivedClip clip) => _clips.GetValueOrDefault(clip.Device) == clip;

    /// <summary>Forgets recordings that are past their deadline and were not cancelled by their devices.</summary>
    private void Forget(NodeContext context)
    {
        var now = context.Clock.GetTimestamp();
        foreach (var device in _clips.Values.Where(clip => clip.Deadline <= now).Select(static clip => clip.Device).Order().ToArray())
            _clips.Remove(device);
    }

    /// <summary>The estimated waiting time of a new recording.</summary>
    private TimeSpan WaitOfNext(NodeContext context)
    {
        var wait = _atWork.Count == 0 ? settings.BatchWait : new TimeSpan(Math.Max(0, _workEnds - context.Clock.GetTimestamp()));
        return wait + (_waiting.Count / settings.Batch * TimeOf(settings.Batch));
    }

    private TimeSpan TimeOf(int recordings) => (isSlow ? settings.SlowServer : 1) * settings.ServerTime(recordings);
}
