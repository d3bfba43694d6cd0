using Faultline.Model.Operations;

namespace Faultline.Internet.Offload.Devices;

/// <summary>
/// A thin client. It sends its user's recordings to a server, or recognizes them itself if that is faster or no server answers in time.
/// </summary>
internal sealed class DeviceNode(OffloadSettings settings, IReadOnlyList<NodeId> servers) : Node
{
    /// <summary>One recording in this many may go to a second server.</summary>
    private const int HedgeShare = 20;

    /// <summary>The number of consecutive answered measurements after which an unstable network is used again.</summary>
    private const int GoodInARow = 3;

    /// <summary>Time for the user to see a text that was recognized just before the deadline.</summary>
    private static readonly TimeSpan Reserve = TimeSpan.FromMilliseconds(100);

    private static readonly TimerKind Deadline = new("deadline");
    private static readonly TimerKind LastMoment = new("last moment to begin on the device");
    private static readonly TimerKind Silence = new("no word from the server");
    private static readonly TimerKind Slow = new("slower than usual");
    private static readonly TimerKind Extracted = new("features extracted");
    private static readonly TimerKind NextProbe = new("measure the network");

    private readonly Recognizer _recognizer = new(settings.IsReal);
    private readonly LinkMeter _link = new(servers, settings.PartLength, settings.HasHysteresis ? GoodInARow : 1);
    private readonly PlaceChoice _choice = new(settings);
    private readonly AnswerTimes _times = new();
    private readonly List<Upload> _uploads = [];
    private readonly List<NodeId> _refused = [];
    private Clip? _open;
    private long _clips;
    private long _hedges;
    private bool _isAtWork;
    private long _workBegun;

    /// <summary>The time spent on processing and sending this recording.</summary>
    private TimeSpan _worked;
    private TimeSpan _sent;

    public override void CheckInvariants() => Invariant.Holds(
        _open is not null || (_uploads.Count == 0 && !_isAtWork),
        $"a device works only for a user who waits: {_uploads.Count} uploads without one");

    public override void OnStart(NodeContext context)
    {
        if (settings.Place == OffloadSettings.Measured)
            context.SetTimer(NextProbe, context.Random.Between(TimeSpan.Zero, settings.ProbeEvery));
    }

    public override void OnRequest(NodeContext context, in ClientRequest request)
    {
        var sound = request.Operation is RecognizeSound real ? real.Sound : Sound.Record(((RecognizeSpeech)request.Operation).Words);
        _open = new Clip(++_clips, request.Id, sound, context.Clock.GetTimestamp());
        OffloadEvents.Tell(context, OffloadEvents.Clip);
        if (settings.Mistake != OffloadSettings.NoDeadline) context.SetTimer(Deadline, settings.Deadline);
        if (settings.FallsBack && settings.Deadline - settings.DeviceTime - Reserve is { Ticks: > 0 } last)
            context.SetTimer(LastMoment, last);

        var server = NextServer(context);
        var upload = (double)sound.Length / settings.PartLength * _link.PartTime;
        switch (_choice.Choose(upload, _link.RoundTrip, _link.WaitOf(server), _link.IsDown))
        {
            case Place.Server:
                Begin(context, server);
                break;
            case Place.Both:
                _worked += settings.FeatureTime;
                context.SetTimer(Extracted, settings.FeatureTime);
                break;
            default:
                Work(context);
                break;
        }
    }

    public override void OnMessage(NodeContext context, NodeId from, Message message)
    {
        switch (message)
        {
            case BatchTexts texts when _recognizer.Take(texts) is [var own]:
                EndHere(context, own);
                break;
            case ProbeReply reply:
                _link.OnReply(context, from, reply);
                break;
            case PartsTaken taken when taken.Clip == _open?.Number && Find(from) is { } upload:
                upload.OnTaken(context, taken, Left(context, _open));
                WaitForWord(context, from);
                break;
            case Refused refused when refused.Clip == _open?.Number && Find(from) is { } upload:
                _link.SetWait(from, TimeSpan.FromMilliseconds(refused.Wait));
                GiveUp(context, upload);
                break;
            case FirstWords { Text: not null } words when words.Clip == _open?.Number:
                OffloadEvents.Tell(context, OffloadEvents.Words + words.Text);
                break;
            case SpeechText { Text: not null } text
                when _open is not null && (text.Clip == _open.Number || settings.Mistake == OffloadSettings.OldTexts):
                _times.Add(context.Clock.GetElapsedTime(_open.Begun));
                End(context, new RecognizedSpeech(text.Text, from.ToString()));
                break;
        }
    }

    public override void OnTimer(NodeContext context, TimerKey timer)
    {
        if (timer.Kind == NextProbe)
        {
            _link.Measure(context);
            context.SetTimer(NextProbe, settings.ProbeEvery);
        }
        else if (_open is not { } open)
        {
            return;
        }
        else if (timer.Kind == Deadline)
        {
            if (_uploads.Count > 0) _link.Lose();
            End(context, text: null);
        }
        else if (timer.Kind == LastMoment)
        {
            Work(context);
        }
        else if (timer.Kind == Extracted)
        {
            _open = new Clip(open.Number, open.Request, Sound.FeaturesOf(open.Sound), open.Begun);
            Begin(context, NextServer(context));
        }
        else if (_recognizer.Take(timer) is [var own])
        {
            EndHere(context, own);
        }
        else if (timer.Kind == Slow)
        {
            Hedge(context);
        }
        else if (timer.Kind == Silence && _uploads.Find(upload => upload.Server.Number == timer.Id) is { } upload)
        {
            if (upload.Ask(context, Left(context, open))) WaitForWord(context, upload.Server);
            else Lose(context, upload);
        }
    }

    /// <summary>Recognizes the recording on the device itself, which takes long.</summary>
    private void Work(NodeContext context)
    {
        Invariant.Holds(_open is not null, $"a device works only for a user who waits: recording {_clips} is over");
        if (_isAtWork) return;
        (_isAtWork, _workBegun) = (true, context.Clock.GetTimestamp());
        _recognizer.Begin(context, [_open.Sound], settings.DeviceTime);
    }

    private void Begin(NodeContext context, NodeId server)
    {
        Invariant.Holds(_open is not null, $"a device uploads only for a user who waits: recording {_clips} is over");
        var upload = new Upload(server, _open, settings.PartLength);
        _uploads.Add(upload);
        upload.Send(context, Left(context, _open));
        WaitForWord(context, server);
        if (settings.Hedges && _times.Usual is { } usual) context.SetTimer(Slow, usual);
    }

    /// <summary>Asks a second server as well, unless that happens too often: then all would only have more work.</summary>
    private void Hedge(NodeContext context)
    {
        if (settings.Mistake != OffloadSettings.EndlessHedges && (_hedges + 1) * HedgeShare > _clips) return;
        if (_uploads is not [var first] || servers.Count == 1) return;
        var server = NextServer(context);
        if (server == first.Server) return;
        _hedges++;
        OffloadEvents.Tell(context, OffloadEvents.Hedge);
        Begin(context, server);
    }

    private void WaitForWord(NodeContext context, NodeId server) => context.SetTimer(
        Silence, (2 * (_link.RoundTrip + (Upload.Window * _link.PartTime))) + settings.ServerTime(settings.Batch), server.Number);

    private void Lose(NodeContext context, Upload upload)
    {
        _link.Lose();
        GiveUp(context, upload);
    }

    /// <summary>Tries another server, or the device itself if there is none left.</summary>
    private void GiveUp(NodeContext context, Upload upload)
    {
        _uploads.Remove(upload);
        _sent += upload.Parts * _link.PartTime;
        _refused.Add(upload.Server);
        context.CancelTimer(Silence, upload.Server.Number);
        if (_uploads.Count > 0) return;
        if (_refused.Count < servers.Count && !_link.IsDown) Begin(context, NextServer(context));
        else if (settings.FallsBack) Work(context);
        else End(context, text: null);
    }

    /// <summary>The server with the shortest queue that has not refused yet; at random if several have the same.</summary>
    private NodeId NextServer(NodeContext context)
    {
        NodeId[] left = [.. servers.Where(server => !_refused.Contains(server) && Find(server) is null)];
        if (left.Length == 0) return servers[0];
        var least = left.Min(_link.WaitOf);
        return context.Random.Pick([.. left.Where(server => _link.WaitOf(server) == least)]);
    }

    private void EndHere(NodeContext context, string text) => End(context, new RecognizedSpeech(text, RecognizedSpeech.Device));

    private void End(NodeContext context, RecognizedSpeech? text)
    {
        Invariant.Holds(_open is not null, $"a user gets one answer: recording {_clips} gets a second");
        var open = _open;
        _open = null;
        if (_isAtWork) _worked += context.Clock.GetElapsedTime(_workBegun);
        _isAtWork = false;
        _recognizer.Stop();
        foreach (var upload in _uploads)
        {
            _sent += upload.Parts * _link.PartTime;
            context.CancelTimer(Silence, upload.Server.Number);
            context.Send(upload.Server, new Forget(open.Number));
        }

        var idle = context.Clock.GetElapsedTime(open.Begun) - _worked - _sent;
        OffloadEvents.Tell(context, OffloadEvents.Energy, DevicePower.Energy(_worked, _sent, idle > TimeSpan.Zero ? idle : TimeSpan.Zero));
        (_worked, _sent) = (TimeSpan.Zero, TimeSpan.Zero);

        _uploads.Clear();
        _refused.Clear();
        foreach (var timer in (TimerKind[])[Deadline, LastMoment, Slow, Extracted]) context.CancelTimer(timer);
        if (text is not null) context.Complete(open.Request, text);
        else context.Abandon(open.Request, OperationOutcome.Fail, "no text before the deadline");
    }

    private TimeSpan Left(NodeContext context, Clip open)
    {
        var left = settings.Deadline - context.Clock.GetElapsedTime(open.Begun);
        return left > TimeSpan.Zero ? left : TimeSpan.Zero;
    }

    private Upload? Find(NodeId server) => _uploads.Find(upload => upload.Server == server);
}

/// <summary>Recognizes a real recording; its result is a <see cref="RecognizedSpeech"/>.</summary>
/// <param name="Sound">16,000 samples a second of 16 bits, without a header.</param>
internal sealed record RecognizeSound(byte[] Sound) : Operation;
