using Faultline.Programs.Assertions;
using Faultline.Programs.Calls;
using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Simulation.Faults;

namespace Faultline.Programs.Supervision;

/// <summary>Starts, probes, restarts and stops the programs of a host, as systemd or a container engine does.</summary>
/// <remarks>
/// <see cref="HostState"/> has its transitions, and its <see cref="Policy"/> all that differs between hosts. To exit is
/// a correct response to an error of the disk, as etcd and PostgreSQL do, so the programs of such a host restart under
/// any policy. If they fail without a new error, that counts.
/// </remarks>
internal sealed class Supervisor
{
    /// <summary>The time between two looks at whether a program is ready.</summary>
    private const long Glance = Machine.Second / 4;

    /// <summary>The times that Docker needs to clean up after a container, and to start one.</summary>
    /// <remarks><c>bench/docker-timing.py</c> measures them.</remarks>
    private const long CleanUp = 15 * Machine.Second / 100, StartUp = 3 * Machine.Second / 10;

    private readonly Machine _machine;
    private readonly IRunner _runner;
    private readonly List<Service> _services = [];

    /// <summary>The places of the programs that have served before a fault ended them.</summary>
    private readonly HashSet<int> _servers = [];

    /// <summary>What is planned until a fault takes the host down.</summary>
    private Timers _life;

    private HostState _state;
    private Action? _stopped;
    private long _startedAt, _nameUntil;
    private int _restarts, _shortLives;
    private long? _firstStartedAt, _firstReadyAt;

    /// <summary>The program that has ended last, who handles that, and whether it had to go on.</summary>
    private (ProgramProcess Process, CrashHandler Handler, bool MustServe)? _ended;

    /// <summary>Whether all its programs take their commands for later starts, even if they never ran.</summary>
    private bool _isLate;

    /// <summary>The number of its programs that have had their first start.</summary>
    private int _everStarted;

    /// <summary>Takes over a host, on which nothing runs yet.</summary>
    public Supervisor(IRunner runner, ProgramHost host, Action<ProgramOutput> log)
    {
        (_machine, _runner, Host, Version) = (host.Machine, runner, host, host.Program);
        (Commands, Health, _life, Turn) = (new(host, log), new(this), new(_machine), new(_machine));
        (Crashes, Ports, host.ProcessEnded) = (new(_machine), new(host), OnProcessEnded);
        host.Say = Commands.Say;
    }

    public ProgramHost Host { get; }

    public NodeId Id => Host.Host.Id;

    public HostCommands Commands { get; }

    public HealthMonitor Health { get; }

    public CrashWatch Crashes { get; }

    public PortWatch Ports { get; }

    /// <summary>Gets what is planned until the next start or end of a program.</summary>
    public Timers Turn { get; private set; }

    /// <summary>Gets or sets the programs of its next start.</summary>
    public ProgramOptions Version { get; set; }

    /// <summary>Gets or sets what is called before each start of all its programs.</summary>
    public Action? Starting { get; set; }

    public ContainerOptions Policy { get; set; } = ContainerOptions.Plain;

    /// <summary>Gets the exit code with which it has finished; null if it has not. No fault changes it.</summary>
    public int? Result { get; private set; }

    /// <summary>Gets the start and the end of the program that has restarted last, if it had failed.</summary>
    public (TimeSpan From, TimeSpan To)? LastFailure { get; private set; }

    /// <summary>
    /// Gets the time from its first start until it was ready, healthy and listening, as far as it was.
    /// </summary>
    public TimeSpan FirstStart => new(
        (new[] { _firstReadyAt, Health.PassedAt, Ports.FirstOpened }.Max() - _firstStartedAt ?? 0) / Machine.Tick);

    /// <summary>Gets or sets whether it never got ready for a node that has then started without it.</summary>
    public bool IsGivenUp { get; set; }

    /// <summary>Gets or sets whether the pause before a restart doubles, also outside an engine's policy.</summary>
    public bool BacksOff { get; set; }

    /// <summary>Gets or sets whether a program without a restart policy restarts anyway, unless it is done.</summary>
    public bool AssumesRestartPolicy { get; set; }

    /// <summary>Gets the first exit after which only <see cref="AssumesRestartPolicy"/> has restarted it.</summary>
    public ProgramExit? ExitWithoutPolicy { get; private set; }

    /// <summary>Gets or sets what is told of each process that ends while the program that began it runs.</summary>
    public Action<ProgramProcess>? ChildEnded { get; set; }

    /// <summary>Gets the processes of its programs.</summary>
    public IEnumerable<ProgramProcess> Processes => _services.SelectMany(static service => service.Processes);

    public bool IsUp => _state is HostState.Running or HostState.Stopping;

    /// <summary>Gets whether its name resolves. A client that reconnects at once still gets the address.</summary>
    /// <remarks>A service that waits for a job starts only when the engine has cleaned up after it.</remarks>
    public bool HasName => IsUp || (_state != HostState.Finished && _machine.Now < _nameUntil);

    /// <summary>Gets whether its programs have been asked to end.</summary>
    public bool IsToEnd => _state is HostState.Stopping or HostState.Stopped;

    /// <summary>Gets the time since the last start of a program.</summary>
    public TimeSpan Uptime => new((_machine.Now - _startedAt) / Machine.Tick);

    /// <summary>
    /// Gets the end of the program that has failed, or else of the last; null while they run, and after a fault.
    /// </summary>
    public ProgramExit? Exit =>
        _services.Find(static service => service.Process is { HasEnded: true, ExitCode: not 0 })?.Exit
        ?? (HasAll && _services.TrueForAll(static service => service.Process is { HasEnded: true })
            ? _services[^1].Exit
            : null);

    /// <summary>Gets that end, unless it was asked for or its policy accepts it.</summary>
    public ProgramExit? OwnExit =>
        !IsToEnd && Exit is { } exit && !Policy.AcceptedExitCodes.Contains(exit.ExitCode) ? exit : null;

    /// <summary>Gets whether a program has failed by itself, and does not start again.</summary>
    public bool HasFailed => OwnExit is { ExitCode: not 0 };

    /// <summary>Gets the end of a command after its start that has failed; null for none.</summary>
    public ProgramExit? FailedHook { get; private set; }

    /// <summary>Gets whether its programs run again, and are ready if others wait for that.</summary>
    public bool IsReadyAgain => _state is HostState.Running or HostState.Restarting && HasAll
        && (Policy.Needed != ContainerState.Ready || _services.TrueForAll(IsReadyOrExcused));

    /// <summary>Gets whether its programs still run, although their disk has refused a call.</summary>
    public bool RunsOnAfterDiskError => _state == HostState.Running && Host.DiskError is not null;

    private bool HasAll => _services.Count > Version.Beside.Count;

    private bool HasProcesses => Processes.Any();

    /// <summary>Forgets that it was healthy and ready, and asks again.</summary>
    public void CheckAgain()
    {
        Health.CheckAgain();
        AskWhetherReady();
    }

    /// <summary>Forgets that its programs were ready, as far as a command tells that, and asks again.</summary>
    public void AskWhetherReady()
    {
        foreach (var service in _services)
            if (service is { WasReady: true, Options.ReadyCommand: not null } && service.Processes.Any())
                AskWhetherReady(service, Machine.Second);
    }

    /// <summary>Gets whether it has reached a state for which others wait.</summary>
    public bool Is(ContainerState state) => state switch
    {
        ContainerState.Started => _everStarted > 0,
        ContainerState.Ready => HasAll && _services.TrueForAll(static service => service.IsReady),
        ContainerState.Healthy => Health.IsHealthy,
        _ => Result == 0,
    };

    /// <summary>
    /// Starts its programs: the next version after a deploy, and after an absence when it has joined.
    /// </summary>
    /// <param name="reason">The fault for which they have ended; null for none.</param>
    /// <param name="started">Is called when the first one has started.</param>
    public void Boot(Fault? reason, Action started)
    {
        if (Policy.EndsWithProgram && Result is not null) return;
        if (reason is DeployFault && Version.Upgrade is { } upgrade)
        {
            (Version, Policy) = (upgrade, Policy.Upgrade ?? Policy);
            Ports.OnUpgrade();
            Commands.Say($"the host now runs {CommandWords.Join([upgrade.Name, .. upgrade.Arguments])}");
        }

        Host.BeginContainer(Version, isNew: reason is DeployFault);
        if (reason is DeployFault && Host.Container is not null)
            Commands.Say("the host has a new container, and keeps only its volumes");
        _isLate |= reason is AbsentFault;
        if (Policy.EndsWithProgram) (_restarts, _shortLives) = (0, 0);
        if (reason is AbsentFault && Version.Join is { } join)
        {
            Enter(HostState.Joining);
            Run(join, exitCode =>
            {
                if (exitCode == 0) Boot(null, started);
                else _life.After(Machine.Second, () => Boot(reason, started));
            });
            return;
        }

        Start();
        started();
    }

    /// <summary>Starts its programs with the log as their output, each when the one before it is ready.</summary>
    public void Start()
    {
        Reset();
        StartNext();
    }

    /// <summary>Starts its first program with other standard files. It does not start again by itself.</summary>
    public ProgramProcess Start(OpenFile input, Action<ReadOnlyMemory<byte>> output, Action<ReadOnlyMemory<byte>> error)
    {
        Reset();
        _services.Add(new Service(Version));
        return _services[0].Process = Commands.Start(Version, input, output, error);
    }

    /// <summary>Runs a command once, with the log as its output.</summary>
    /// <param name="command">The command.</param>
    /// <param name="ended">Takes its exit code, unless a fault has ended it.</param>
    public void Run(ProgramOptions command, Action<int> ended) => Await(Commands.Start(command), ended);

    /// <summary>Runs an action of an operator, if the host has it and is up. It may well fail under faults.</summary>
    /// <param name="name">The name of the action.</param>
    /// <param name="effect">Counts it if it succeeds.</param>
    public void Act(string name, FaultEffect effect)
    {
        const int notExecutable = 126, notFound = 127;
        var command = Version.Actions.FirstOrDefault(action => action.Name == name).Command;
        if (command is null || _state != HostState.Running) return;
        Run(command, exitCode =>
        {
            if (exitCode is notExecutable or notFound)
                throw new ProgramException($"the action {name} cannot run on {Host.Name}: check its command");
            Commands.Say($"the action {name} ended with exit code {exitCode}");
            if (exitCode == 0) effect.Add(EffectUnit.ActionsDone, 1);
        });
    }

    /// <summary>Runs a command again and again, without its output, while the host is up.</summary>
    /// <param name="command">The command.</param>
    /// <param name="pause">The time between two runs.</param>
    /// <param name="goOn">Takes whether it has succeeded, and says whether to run it again.</param>
    public void Poll(ProgramOptions command, long pause, Func<bool, bool> goOn)
    {
        if (IsToEnd) return;
        Await(Commands.StartProbe(command), exitCode =>
        {
            if (goOn(exitCode == 0)) _life.After(pause, () => Poll(command, pause, goOn));
        });
    }

    /// <summary>Watches a command that counts only as long as the programs beside it keep running.</summary>
    /// <param name="process">The command.</param>
    /// <param name="ended">Takes its exit code, or null if it was killed or has outlived them.</param>
    /// <returns>An action that kills it.</returns>
    public Action Watch(ProgramProcess process, Action<int?> ended)
    {
        var (turn, isKilled) = (Turn, false);
        process.Ended = () =>
        {
            int? exitCode = isKilled || turn.AreCancelled ? null : process.ExitCode;
            _machine.After(0, () => ended(exitCode));
        };
        return () =>
        {
            isKilled = true;
            if (!process.HasEnded) Commands.Kill(process);
        };
    }

    /// <summary>Asks its programs to end.</summary>
    /// <param name="stopped">Is called when none of their processes is left.</param>
    /// <param name="first">A command that runs before they are asked; null for none.</param>
    public void Stop(Action? stopped = null, ProgramOptions? first = null)
    {
        Enter(IsUp ? HostState.Stopping : HostState.Stopped);
        _stopped = stopped;
        if (first is not null)
        {
            Run(first, _ => Stop(stopped));
            return;
        }

        foreach (var service in _services)
        {
            // A shell does not pass the signal on, and a daemon has left its first process.
            var isDirect = service is { Options.IsShellLine: false, Process.HasEnded: false };
            foreach (var process in isDirect ? [service.Process!] : service.Processes.ToList())
                SignalCalls.Send(process, Policy.StopSignal);
        }

        NoticeStop();
    }

    /// <summary>Restarts programs that have <see cref="RunsOnAfterDiskError">run on after a disk error</see>.</summary>
    public void RestartAsOperator()
    {
        Commands.Say("the program has had an error of its disk, so it is killed and starts again");
        KillAndStart(Host.DiskError!);
    }

    /// <summary>Ends its programs and all that they have started.</summary>
    public void Kill()
    {
        (_stopped, _life) = (null, _life.Renew());
        Crashes.Excuse();
        Enter(HostState.Down);
        foreach (var (place, service) in _services.Index())
            if (service is { HasServed: true, Exit: null })
                _servers.Add(place);
        _services.Clear();
        _runner.Kill(Host);
    }

    private void Enter(HostState next)
    {
        var wasUp = IsUp;
        _state = next;
        if (next == HostState.Running || (wasUp && !IsUp)) Turn = Turn.Renew();
        if (wasUp && !IsUp) _nameUntil = _machine.Now + CleanUp;
        if (wasUp && !IsUp && Policy.EndsWithProgram) Turn.After(0, () => Commands.Kill(root: null));
    }

    private void Reset()
    {
        Starting?.Invoke();
        Enter(HostState.Running);
        (Host.DiskError, Result) = (null, null);
        _services.Clear();
    }

    private void StartNext()
    {
        if (HasAll || IsToEnd) return;
        if (_services is [] || _services[^1].IsReady)
        {
            var options = _services.Count == 0 ? Version : Version.Beside[_services.Count - 1];
            _services.Add(StartService(options, _isLate || _services.Count < _everStarted));
            _everStarted = Math.Max(_everStarted, _services.Count);
        }

        if (!HasAll) _life.After(Glance, StartNext);
    }

    private Service StartService(ProgramOptions options, bool isLate)
    {
        var service = new Service(options) { Started = _machine.World.Now, BecameReady = () => OnReady(options) };
        var process = service.Process = Commands.Start(isLate ? options.Later ?? options : options, Hear);
        process.Ended = () =>
        {
            if (Policy.EndsWithProgram || process.ExitCode != 0) OnProgramEnded(service, process);
        };
        Enter(HostState.Running);
        (_startedAt, _firstStartedAt) = (_machine.Now, _firstStartedAt ?? _machine.Now);
        RunHooks(0);
        Health.OnStarted();
        if (options.ReadyCommand is not null) AskWhetherReady(service, Glance);
        return service;

        void Hear(ReadOnlyMemory<byte> content, bool isError)
        {
            service.Hear(content.Span);
            if (isError && Host.Running is { } writer) Crashes.Hear(writer.Process, content.Span);
        }
    }

    /// <summary>
    /// The end of the set-up is announced only once. A command for later starts need not print the text of the first,
    /// if it has joined or listens again.
    /// </summary>
    private bool IsReadyOrExcused(Service service) => service.IsReady || (service.Process is not null
        && (service.Options.IsReadyAtSetup
            || (service.Options is { ReadyText: not null, Later: not null } && (_isLate || Ports.Open.Any()))));

    private void AskWhetherReady(Service service, long pause)
    {
        service.WasReady = false;
        Poll(service.Options.ReadyCommand!, pause, isReady => !(service.WasReady = isReady) && service.Processes.Any());
    }

    private void OnReady(ProgramOptions options)
    {
        if (options == (Version.Beside is [.., var last] ? last : Version)) _firstReadyAt ??= _machine.Now;
    }

    private void RunHooks(int next)
    {
        if (next == Policy.PostStart.Count || !IsUp) return;
        Watch(Commands.Start(Policy.PostStart[next]), exitCode =>
        {
            if (exitCode == 0) RunHooks(next + 1);
            else if (exitCode is { } code) FailedHook = new(Id, code, _machine.World.Now);
        });
    }

    private void Await(ProgramProcess process, Action<int> ended)
    {
        var life = _life;
        process.Ended = () => life.After(0, () => ended(process.ExitCode));
    }

    private void OnProcessEnded(ProgramProcess process)
    {
        // A program that has forked a daemon ends with its last process.
        if (!Policy.EndsWithProgram && _services.Find(one => one.Process == process.Root) is { Exit.ExitCode: 0 } own
            && !own.Processes.Any())
            OnProgramEnded(own, process);

        // The exit code of a probe or another command is for whoever has run it. A daemon has nobody.
        var isCommand = process.Root == process && !_services.Exists(one => one.Process == process);
        if (_ended is var (last, handler, mustServe) && last == process) Crashes.OnEnded(process, handler, mustServe);
        else Crashes.OnEnded(process, isCommand ? CrashHandler.Parent : CrashHandler.Nobody, mustServe: false);
        if (_state == HostState.Running && _services.Exists(service => service.Process == process.Root))
            ChildEnded?.Invoke(process);
        StopFaultsProgram.Obey(process);
        NoticeStop();
    }

    /// <summary>Applies the restart policy.</summary>
    private void OnProgramEnded(Service service, ProgramProcess last)
    {
        if (_services.IndexOf(service) is not (>= 0 and var place)) return;
        var (exitCode, rule) = (service.Process!.ExitCode, service.Options.Restart);
        var applies = (rule == RestartRule.Always || (rule == RestartRule.OnFailure && exitCode != 0))
            && _restarts < Policy.MaxRestarts;
        var isAssumed = AssumesRestartPolicy && rule == RestartRule.Never
            && (exitCode != 0 || MustServe(service, place));
        var (handler, mustServe) = (CrashHandler.Nobody, false);
        if (IsToEnd)
        {
            Enter(HostState.Stopped);
            if (applies || isAssumed) handler = CrashHandler.Parent;
        }
        else if (exitCode != 0 && Host.DiskError is { } error)
        {
            RestartAll(error);
            handler = applies ? CrashHandler.RestartPolicy : CrashHandler.DiskRestart;
        }
        else if (applies || isAssumed)
        {
            if (isAssumed) NoteMissingPolicy(exitCode);
            Restart(service);
            handler = CrashHandler.RestartPolicy;
        }
        else
        {
            if (exitCode != 0 || Policy.EndsWithProgram || (Exit is not null && !HasProcesses))
            {
                Result = exitCode;
                Enter(HostState.Finished);
            }

            mustServe = exitCode == 0 && MustServe(service, place);
        }

        _ended = (last, handler, mustServe);
    }

    private void NoteMissingPolicy(int exitCode)
    {
        if (ExitWithoutPolicy is not null) return;
        ExitWithoutPolicy = new ProgramExit(Id, exitCode, _machine.World.Now);
        Commands.Say("the service has no restart policy; the test restarts it anyway, to look for further problems");
    }

    /// <summary>Gets whether a program is a server, which must not exit even with 0, and no job.</summary>
    private bool MustServe(Service service, int place) => !Id.IsClient && Policy.AcceptedExitCodes switch
    {
        [0] => _machine.World.HaveFaultsBegun && Policy.Needed != ContainerState.Completed
            && (Health.PassedAt ?? Ports.FirstOpened) is not null,
        var accepted when accepted.Contains(0) => false,

        // A host that is ready by its health check, or at once, serves through its last program.
        _ => service.HasServed || _servers.Contains(place)
            || (place == Version.Beside.Count
                && (Health.PassedAt is not null || Policy.Needed == ContainerState.Started)),
    };

    private void NoticeStop()
    {
        if (_stopped is not { } stopped || HasProcesses) return;
        _stopped = null;
        _life.After(0, stopped);
    }

    private void Restart(Service service)
    {
        Enter(HostState.Restarting);
        var first = service.Process!;
        var pause = NextPause(isByEngine: Policy.EndsWithProgram && service.Options.Restart != RestartRule.Never);
        Commands.Say(FormattableString.Invariant(
            $"{first.Name} ended with exit code {first.ExitCode}, and starts again in {pause / 1e9} s"));
        var now = TimeSpan.FromTicks(_machine.Now / Machine.Tick);
        (service.Process, LastFailure) = (null, first.ExitCode == 0 ? null : (now - Uptime, now));
        _restarts++;
        _life.After(pause, () =>
        {
            if (IsToEnd || _services.IndexOf(service) is not (>= 0 and var place)) return;
            Commands.Kill(first);
            if (Version.Beside.Count == 0) Host.BeginContainer(Version, isNew: false);
            _services[place] = StartService(service.Options, isLate: true);
        });
    }

    /// <summary>Docker doubles the pause from 0.1 s to a minute, and begins again after a life of 10 s.</summary>
    private long NextPause(bool isByEngine)
    {
        var isShort = Uptime < TimeSpan.FromSeconds(10);
        if (isByEngine) _shortLives = isShort ? _shortLives + 1 : 1;
        else _shortLives = BacksOff && isShort ? _shortLives + 1 : 0;
        var shortest = isByEngine ? Machine.Second / 10 : Machine.Second;
        var backOff = Math.Min(60 * Machine.Second, shortest << Math.Clamp(_shortLives - 1, 0, 10));
        return isByEngine ? backOff + StartUp : backOff;
    }

    private void RestartAll(FaultEffect diskError)
    {
        Enter(HostState.Restarting);
        _services.Clear();
        Commands.Say("the program ended after an error of its disk, and starts again in 1 s");
        _life.After(Machine.Second, () =>
        {
            if (!IsToEnd) KillAndStart(diskError);
        });
    }

    private void KillAndStart(FaultEffect diskError)
    {
        Kill();
        diskError.Add(EffectUnit.Restarts, 1);
        Host.BeginContainer(Version, isNew: false);
        Start();
    }
}
