using System.Globalization;
using Faultline.Checking.Verdicts;
using Faultline.Internet.Shared;
using Faultline.Model.Operations;

namespace Faultline.Internet.Offload.Checks;

/// <summary>The guarantees for users.</summary>
internal static class SpeechChecks
{
    /// <summary>Checks that every text is what the user said, never that of a part or of another user.</summary>
    public static CheckResult RightTexts(History history)
    {
        var (violations, looked) = (new Violations(), 0);
        foreach (var entry in history.Entries)
        {
            if (entry.Operation is not RecognizeSpeech speech || entry.Result is not RecognizedSpeech got) continue;
            looked++;
            if (got.Text == speech.Words) continue;
            violations.Add(entry.Completed.Time, () => $"a user said \"{speech.Words}\" and got \"{got.Text}\" from {got.Place}", entry);
        }

        return violations.Conclude(looked, "texts");
    }
}

/// <summary>
/// Checks that users get a text or an error before the deadline. Also reports the latency, and where recordings were recognized.
/// </summary>
internal sealed class AnswersInTime(TimeSpan deadline, FaultTimes times) : RunCheck
{
    /// <summary>Clocks of devices may run slow by so much.</summary>
    private const double Drift = 1.01;

    /// <summary>The time of each device's last recording, until its user has seen the first words of the text.</summary>
    private readonly Dictionary<NodeId, TimeSpan> _begun = [];

    private readonly List<TimeSpan> _firstWords = [];
    private long _energy;
    private int _ended;

    protected override void OnCounted(NodeId node, TimeSpan time, string text, in NodeEvent nodeEvent)
    {
        if (text == OffloadEvents.Clip) _begun[node] = time;
        else if (text == OffloadEvents.Energy) (_energy, _ended) = (_energy + nodeEvent.Index, _ended + 1);
        else if (text.StartsWith(OffloadEvents.Words, StringComparison.Ordinal) && _begun.Remove(node, out var begun))
            _firstWords.Add(time - begun);
    }

    public override CheckResult Conclude(History history)
    {
        var (looked, onDevice) = (0, 0);
        var delays = new List<TimeSpan>();
        foreach (var entry in history.Entries)
        {
            var time = (entry.HasEnded ? entry.Completed.Time : times.End) - entry.Invoked.Time;
            if (!entry.HasEnded && time < deadline) continue;
            looked++;
            if (time > Drift * deadline)
                Violations.Add(entry.Invoked.Time + deadline, static () => "a user had neither a text nor an error at the deadline", entry);
            if (entry.Result is not RecognizedSpeech text) continue;
            delays.Add(time);
            if (text.Place == RecognizedSpeech.Device) onDevice++;
        }

        delays.Sort();
        var sli = delays.Count == 0 ? "" : string.Create(
            CultureInfo.InvariantCulture,
            $"; {100.0 * delays.Count / looked:0.#}% got a text, after p50 {At(0.5):0.##} s and p99 {At(0.99):0.##} s; "
                + $"devices recognized {100.0 * onDevice / delays.Count:0.#}% of them");
        if (_ended > 0) sli += FormattableString.Invariant($"; a recording took its device {_energy / _ended:N0} mJ on average");
        _firstWords.Sort();
        if (_firstWords.Count > 0)
        {
            var middle = _firstWords[_firstWords.Count / 2].TotalSeconds;
            sli += FormattableString.Invariant($"; {_firstWords.Count:N0} users saw the first words after p50 {middle:0.##} s");
        }

        return Violations.Conclude(looked, "recordings" + sli);

        double At(double share) => delays[(int)(share * (delays.Count - 1))].TotalSeconds;
    }
}

/// <summary>Few recordings go to a second server.</summary>
internal sealed class FewHedges : RunCheck
{
    /// <summary>Besides the first one of each device, one recording in this many may be sent twice.</summary>
    private const int Share = 20;

    private readonly Dictionary<NodeId, (long Clips, long Hedges)> _counts = [];
    private long _looked;

    protected override void OnCounted(NodeId node, TimeSpan time, string text, in NodeEvent nodeEvent)
    {
        var (clips, hedges) = _counts.GetValueOrDefault(node);
        if (text == OffloadEvents.Clip) (clips, _looked) = (clips + 1, _looked + 1);
        else if (text == OffloadEvents.Hedge) hedges++;
        _counts[node] = (clips, hedges);
        if (hedges * Share > clips + Share)
            Violations.Add(time, () => $"{node} has sent {hedges} of {clips} recordings to a second server");
    }

    public override CheckResult Conclude(History history) => Violations.Conclude(_looked, "recordings");
}
