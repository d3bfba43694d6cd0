using Faultline.Programs.Sessions;
using Faultline.Programs.Supervision;

namespace Faultline.Programs.Probing;

/// <summary>Runs the program of a client, such as a team's own tests.</summary>
/// <remarks>It must exit with 0, and its requests must succeed as in the baseline.</remarks>
/// <param name="client">Its host.</param>
/// <param name="survey">Is told of its passes.</param>
/// <param name="watcher">Is shown its requests; null for nobody.</param>
/// <param name="mayHaveTls">Says whether a node seems to serve HTTPS.</param>
internal sealed class CommandProbe(
    Supervisor client, CallSurvey survey, Action<SeenExchange>? watcher, Func<bool> mayHaveTls)
    : Probe(client, ProbeKind.Command, "command")
{
    /// <summary>The time in which it must end if nobody knows how long it takes.</summary>
    private static readonly TimeSpan FirstLimit = TimeSpan.FromMinutes(10);

    private readonly CommandRequests _requests = new(client.Id, client.Host.Machine);
    private TimeSpan? _longest;
    private long _workBefore;
    private Stage _stage;
    private TimeSpan _begun, _restarted;

    /// <summary>Null while there is no sign of TLS.</summary>
    private KeyLogTrial? _keyLog;

    /// <summary>Whether TLS has hidden calls of its last pass that a key log may show in the next.</summary>
    private bool _lastPassLacksKeyLog;

    private enum Stage { Baseline, Faults, Recovery }

    /// <summary>Gets whether it has passed twice in a row, which shows that it can be repeated.</summary>
    public bool IsRepeatable { get; private set; }

    /// <summary>Gets whether it has passed, and then failed again and again.</summary>
    public bool HasPassedOnlyOnce => Passes == 1 && Failure is not null && KeepsFailing && Attempts > 3;

    /// <summary>Gets whether its last attempt was killed.</summary>
    public bool IsEndless { get; private set; }

    /// <summary>
    /// Gets its first failure during the faults in which each request had a usual status; null for none.
    /// </summary>
    public ProbeFailure? SilentFailure { get; private set; }

    /// <inheritdoc cref="ProbeResult.Passes"/>
    public IReadOnlyList<CommandPass> LastPasses { get; private set; } = [];

    /// <summary>Gets or sets the recorded requests that take the place of the command; null to run it.</summary>
    public IRequestLoop? Replay { get; set; }

    public bool HasFailedUnderFaults { get; private set; }

    protected override bool IsCostly => true;

    /// <summary>On the real kernel, nobody would read one.</summary>
    private bool CanHaveKeyLog => Host.Host.Live is null;

    private bool HasFaults => _stage != Stage.Baseline;

    private TimeSpan Limit => HasFaults && _longest is { } usual ? (3 * usual) + TimeSpan.FromMinutes(1) : FirstLimit;

    public override bool IsSteady(TimeSpan window, TimeSpan after) => HasFaults ? HasPassedAfter(after) : IsRepeatable;

    public override void Restart(TimeSpan now)
    {
        base.Restart(now);
        (_stage, _restarted) = (_stage + 1, now);
    }

    /// <summary>Shows the watcher the requests of the present attempt, before they are forgotten.</summary>
    public void ShowRequests()
    {
        foreach (var exchange in _requests.Calls.Select(static call => call.Http).OfType<SeenExchange>())
            watcher?.Invoke(exchange);
    }

    protected override void Begin(TimeSpan now)
    {
        _begun = now;
        if (HasFaults && Replay is not null)
        {
            Replay.Begin(Host.Host.Machine);
            return;
        }

        _workBefore = Host.Host.Work;
        ChooseKeyLog();
        ShowRequests();
        _requests.Clear();
        Host.Kill();
        Host.Start();
    }

    protected override bool HasEnded(TimeSpan waited, out ProbeFailure? failure)
    {
        if (HasFaults && Replay is not null) return HasReplayEnded(Replay, out failure);
        failure = Host.Exit switch
        {
            { ExitCode: 0 } => null,
            { ExitCode: var code } => new(Symptom.Command, $"fails with exit code {code}"),
            null => new(Symptom.Command, $"does not end within {Duration.Format(Limit)}"),
        };

        // A fault can hold it up for as long as it lasts.
        var hasTime = _stage == Stage.Faults || waited < Limit || _begun + waited < _restarted + Limit;
        if (Host.Exit is null && hasTime) return false;
        IsEndless = Host.Exit is null;
        if (IsEndless) Host.Kill();
        if (!HasFaults)
        {
            if (failure is null) Learn(waited);
            _keyLog?.OnEnded(hasPassed: failure is null);
            return true;
        }

        if (failure is not null) NoteFailure(failure with { Time = (_begun, _begun + waited) });
        else if (_requests.FindFailure() is { } words) failure = new(Symptom.Command, words);
        if (failure is not null) failure = failure with { HasBrokenPage = _requests.HasBrokenPage };
        return true;
    }

    private void ChooseKeyLog()
    {
        if (!HasFaults && CanHaveKeyLog && (_lastPassLacksKeyLog || mayHaveTls())) _keyLog ??= new();
        var asked = Host.Host.Machine.Conversations.KeyLog.Asked;
        if (_keyLog is { IsOn: true }) asked.Add(Host.Id);
        else asked.Remove(Host.Id);
    }

    private bool HasReplayEnded(IRequestLoop replay, out ProbeFailure? failure)
    {
        failure = replay.Failure is { } words ? new(Symptom.Command, words) : null;
        if (replay is { HasEnded: true, HasWrongContent: true }) SilentFailure ??= failure;
        return replay.HasEnded;
    }

    private void Learn(TimeSpan duration)
    {
        LastPasses = [.. LastPasses.TakeLast(1), new(Host.Id, [.. _requests.Calls], Host.Host.Work - _workBefore)];
        survey.OnPassed(Host.Id, _begun);
        ShowRequests();
        IsRepeatable = PassingSince is not null && !_lastPassLacksKeyLog;
        _lastPassLacksKeyLog = _requests.HasHiddenCalls && CanHaveKeyLog
            && _keyLog is null or { IsOn: false, IsDecided: false };
        _requests.Learn();
        if (!(_longest > duration)) _longest = duration;
    }

    private void NoteFailure(ProbeFailure failure)
    {
        var hasMetFaults = _stage == Stage.Faults || _begun < _restarted;
        if (hasMetFaults && !IsEndless && !HasFailedUnderFaults && _requests.HadUsualStatuses) SilentFailure = failure;
        HasFailedUnderFaults = true;
    }
}
