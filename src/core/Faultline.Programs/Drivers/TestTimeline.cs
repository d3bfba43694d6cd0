namespace Faultline.Programs.Drivers;

/// <summary>What a <see cref="TestTimeline"/> needs of a run.</summary>
internal interface ITestHosts
{
    TimeSpan Now { get; }

    void At(TimeSpan time, Action action);

    /// <summary>Starts a command.</summary>
    /// <param name="command">The command.</param>
    /// <param name="ended">
    /// Is called later with its exit code, or with null if it was killed, and with its last output if it has failed.
    /// </param>
    /// <returns>An action that kills it; null if its container is down.</returns>
    Action? Start(TestCommand command, Action<int?, string> ended);

    /// <summary>Ends all faults for the rest of the run.</summary>
    void StopFaults();
}

/// <summary>Performs the steps of a test, by the rules of each <see cref="TestCommandKind"/>.</summary>
/// <remarks>
/// Drivers wait in one queue and <c>anytime_</c> commands in another, until their kind lets them start. A step whose
/// container is down is left out; only the first command and the ending wait for it.
/// </remarks>
internal sealed class TestTimeline
{
    /// <summary>The most commands of one queue that run at once.</summary>
    public const int MaxRunning = 32;

    private static readonly TimeSpan Retry = TimeSpan.FromSeconds(1);

    private readonly ITestHosts _hosts;
    private readonly Prng _random;
    private readonly IReadOnlyList<TestStep>? _script;
    private readonly TestCommand[] _template;
    private readonly Queue<TestCommand> _drivers = [], _others = [];
    private readonly List<TestCommandRun> _runs = [];
    private readonly List<(int Place, Action Kill)> _running = [];
    private TestCommand[] _endings = [];
    private Stage _stage;

    /// <param name="commands">The commands of all templates.</param>
    /// <param name="script">The steps, of one template; null to draw them.</param>
    /// <param name="random">The random numbers for that.</param>
    /// <param name="hosts">The run.</param>
    public TestTimeline(
        IReadOnlyList<TestCommand> commands, IReadOnlyList<TestStep>? script, Prng random, ITestHosts hosts)
    {
        (_script, _random, _hosts) = (script, random, hosts);
        _template = script is null ? TestSteps.DrawTemplate(commands, random)
            : script is [var step, ..]
                ? [.. script.Select(static one => one.Command)
                    .Concat(commands.Where(one => one.Template == step.Command.Template))]
                : [];
    }

    private enum Stage
    {
        Driving,

        /// <summary>No more commands start, and those that run may complete.</summary>
        Draining,

        /// <summary>The commands that still ran are being killed.</summary>
        Killing,
        Ending,
        Over,
    }

    /// <summary>Gets the commands that have started, in that order.</summary>
    public IReadOnlyList<TestCommandRun> Runs => _runs;

    /// <summary>Gets whether a command has ended with an exit code other than 0.</summary>
    public bool HasFailed { get; private set; }

    /// <summary>Gets whether the ending has run, or none will.</summary>
    public bool IsOver => _stage == Stage.Over;

    /// <summary>Gets the ending that could not run, if no other one did; otherwise null.</summary>
    public TestCommand? MissedEnding =>
        _runs.Exists(static run => run.Command.IsEnding) ? null : _endings.FirstOrDefault();

    /// <summary>Runs the first command, if there is one.</summary>
    public void Prepare(Action succeeded)
    {
        if (Array.Find(_template, static one => one.Kind == TestCommandKind.First) is { } first)
            Insist(first, succeeded);
        else succeeded();
    }

    /// <summary>Schedules the other steps.</summary>
    /// <param name="limit">The time of the ending, at the latest.</param>
    /// <param name="patience">The time that commands then have to complete, unless the ending kills them.</param>
    public void Begin(TimeSpan limit, TimeSpan patience)
    {
        var steps = _script ?? TestSteps.Draw(_template, _random, _hosts.Now, limit);
        foreach (var (time, command) in steps.Where(static step => step.Command.Kind != TestCommandKind.First))
        {
            if (command.IsEnding) (_endings, limit) = ([.. _endings, command], time < limit ? time : limit);
            else _hosts.At(time, () => Enqueue(command));
        }

        _hosts.At(limit, () =>
        {
            _stage = Stage.Draining;
            _hosts.StopFaults();
            _hosts.At(_hosts.Now + patience, KillAll);
            if (PossibleEnding() is { Kind: TestCommandKind.Eventually }) KillAll();
            else GoOn();
        });
    }

    private void Enqueue(TestCommand command)
    {
        (command.IsDriver ? _drivers : _others).Enqueue(command);
        GoOn();
    }

    private void GoOn()
    {
        if (HasFailed) return;
        if (_stage == Stage.Driving)
        {
            foreach (var queue in new[] { _drivers, _others })
                while (queue.TryPeek(out var next) && MayStart(next))
                    Start(queue.Dequeue(), GoOn);
        }
        else if (_stage is Stage.Draining or Stage.Killing && _running.Count == 0)
        {
            var ending = PossibleEnding();
            _stage = ending is null ? Stage.Over : Stage.Ending;
            if (ending is not null) Insist(ending, () => _stage = Stage.Over);
        }
    }

    private bool MayStart(TestCommand next)
    {
        var beside =
            _running.Select(one => _runs[one.Place].Command).Where(one => one.IsDriver == next.IsDriver).ToList();
        return beside.Count == 0 || (beside.Count < MaxRunning && beside.Append(next)
            .All(static one => one.Kind is TestCommandKind.ParallelDriver or TestCommandKind.Anytime));
    }

    private void KillAll()
    {
        if (_stage != Stage.Draining) return;
        _stage = Stage.Killing;
        foreach (var (_, kill) in _running.ToList()) kill();
        GoOn();
    }

    /// <summary>A driver that still runs counts as one that will complete.</summary>
    private TestCommand? PossibleEnding() => !_runs.Exists(static run => run.Command.IsDriver)
        ? null
        : Array.Find(_endings, ending => ending.Kind == TestCommandKind.Eventually
            || !_runs.Exists(static run => run is { End: not null, ExitCode: null }));

    /// <summary>Starts a command as soon as its container is up.</summary>
    private void Insist(TestCommand command, Action succeeded)
    {
        if (!Start(command, succeeded)) _hosts.At(_hosts.Now + Retry, () => Insist(command, succeeded));
    }

    private bool Start(TestCommand command, Action next)
    {
        var place = _runs.Count;
        var kill = _hosts.Start(command, (exitCode, output) =>
        {
            _runs[place] = _runs[place] with { End = _hosts.Now, ExitCode = exitCode, Output = output };
            _running.RemoveAll(one => one.Place == place);
            HasFailed |= exitCode is not (null or 0);
            if (exitCode == 0 || !(command.IsEnding || command.Kind == TestCommandKind.First)) next();
        });
        if (kill is null) return false;
        _runs.Add(new TestCommandRun(command, _hosts.Now));
        _running.Add((place, kill));
        return true;
    }
}
