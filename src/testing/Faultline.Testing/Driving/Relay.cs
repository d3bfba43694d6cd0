using Faultline.Testing.Hosts;

namespace Faultline.Testing.Driving;

/// <summary>The threads that run simulated code, one at a time: if one blocks, another continues in its place.</summary>
/// <remarks>
/// Each of them, except for those that the code has started, runs the loop of the <see cref="Driver"/>, which runs work and advances time.
/// Which one continues depends on what the code has done, never on the speed of a thread: parked threads do not wake by themselves.
/// </remarks>
/// <param name="driver">The loop.</param>
/// <param name="turns">The owner of the running code.</param>
#pragma warning disable CA1001 // A thread may wait for it as long as the process lives.
internal sealed class Relay(Driver driver, HostTurns turns)
#pragma warning restore CA1001
{
    /// <summary>The time in milliseconds that real threads may take to complete a wait.</summary>
    private const int MaxForeign = 250;

    /// <summary>The framework's own, which outlive a simulation.</summary>
    private static readonly List<SimulatedThread> Systems = [];

    /// <summary>
    /// All threads that wait in the middle of code, including those that never continue: only these can hold a lock while another runs.
    /// </summary>
    private static readonly List<SimulatedThread> Waiting = [];

    private readonly List<SimulatedThread> _blocked = [.. Systems];
    private readonly Stack<SimulatedThread> _spare = new();
    private readonly ManualResetEvent _isOver = new(false);
    private int _own;

    /// <summary>Whether threads that the code has started are left.</summary>
    public bool HasOwn => _own > 0;

    /// <summary>The waits for handles that block no thread.</summary>
    public RegisteredWaits Registered { get; } = new(turns);

    /// <summary>Whether the run has ended.</summary>
    public bool IsOver => driver.IsOver;

    /// <summary>Whether some thread waits.</summary>
    public bool HasBlocked => _blocked.Count > 0;

    /// <summary>Runs the loop on a first thread of its own. The pool's only worker is kept busy meanwhile, and takes no work.</summary>
    public void Start(Action first)
    {
        foreach (var system in Systems) system.Relay = this;
        ThreadPool.UnsafeQueueUserWorkItem(
            static state =>
            {
                state.relay.Hand(state.relay.CreateRunner(state.first));
                state.relay._isOver.WaitOne();
            },
            (relay: this, first),
            preferLocal: false);
    }

    /// <summary>Ends the spare threads after the run. Waiting threads wait forever.</summary>
    public void Finish()
    {
        foreach (var spare in _spare) spare.GoOn();
        _spare.Clear();
        Registered.Finish();
        _isOver.Set();
    }

    /// <summary>Lets others continue until the current thread can.</summary>
    /// <param name="me">The current thread.</param>
    /// <param name="canGoOn">Whether it can. Called on other threads, and so without side effects.</param>
    /// <returns>Whether it can; false if its time is over.</returns>
    /// <exception cref="WokenException">Somebody wants it to go on at once.</exception>
    public bool Block(SimulatedThread me, Func<bool> canGoOn)
    {
        (me.CanGoOn, me.Turn, me.Yields) = (canGoOn, turns.Turn, 0);
        driver.Collect();
        _blocked.Add(me);
        Waiting.Add(me);
        Hand(_spare.TryPop(out var next) ? next : CreateRunner());
        me.Park();
        Waiting.Remove(me);
        if (!me.IsInterrupted) return !me.IsTimedOut || canGoOn();
        me.IsInterrupted = false;
        throw new WokenException();
    }

    /// <summary>Whether simulated code has a lock, and not a thread in real time.</summary>
    public static bool IsHeld(object one) => Waiting.Exists(thread => thread.Holds(one));

    /// <summary>Ends the current thread's waits after a time.</summary>
    public IDisposable? SetAlarm(SimulatedThread me, int milliseconds)
    {
        me.IsTimedOut = false;
        return milliseconds == Timeout.Infinite
            ? null
            : turns.SetAlarm(TimeSpan.FromMilliseconds(milliseconds), () => me.IsTimedOut = true);
    }

    /// <summary>Finds the threads that can continue, and resumes the framework's own at once.</summary>
    /// <param name="ready">Called for each of the others.</param>
    public void Wake(Action<SimulatedThread> ready)
    {
        for (var i = 0; i < _blocked.Count; i++)
        {
            var thread = _blocked[i];
            var isAlive = thread.IsSystem || HostTurns.IsAlive(thread.Turn);
            if (isAlive && !thread.IsTimedOut && !thread.IsInterrupted && !thread.CanGoOn()) continue;
            _blocked.RemoveAt(i--);

            // No more code runs of a process that has died.
            if (!isAlive) continue;
            if (!thread.IsSystem) ready(thread);
            else GoOn(thread);
            if (driver.IsOver) return;
        }
    }

    /// <summary>Resumes a thread in place of the current one, which becomes a spare.</summary>
    public void GoOn(SimulatedThread thread)
    {
        var me = SimulatedThread.Current!;
        var turn = turns.Turn;
        if (!thread.IsSystem) turns.Turn = thread.Turn;
        _spare.Push(me);
        Hand(thread);
        me.Park();
        if (thread.IsSystem && !driver.IsOver) turns.Turn = turn;
    }

    /// <summary>Waits for a short real time if nothing more can happen unless a thread ends a wait outside the simulation.</summary>
    /// <returns>Whether such a wait has ended.</returns>
    public bool WaitForForeign()
    {
        if (!_blocked.Exists(static thread => !thread.IsSystem)) return false;
        using (SimulatedThread.Current?.Enter())
        using (Watchdog.Rest())
        {
            return OwnTime.Wait(
                milliseconds =>
                {
                    for (; milliseconds > 0 && !_blocked.Exists(static thread => thread.CanGoOn()); milliseconds--) Thread.Sleep(1);
                    return milliseconds > 0;
                },
                MaxForeign);
        }
    }

    /// <summary>Makes the run fail.</summary>
    public void Fail(Exception error) => driver.Found(error);

    /// <summary>Describes where threads are blocked.</summary>
    public IEnumerable<string> Waits() => _blocked.Where(thread => !thread.IsSystem && HostTurns.IsAlive(thread.Turn)).Select(thread =>
        $"{HostTurns.NameOf(thread.Turn)}, blocked in {Name(thread)}{Environment.NewLine}{thread.Tell()}");

    /// <summary>A thread that the code starts: it runs when it is its turn.</summary>
    public void Add(SimulatedThread own)
    {
        own.Turn = turns.Turn;
        if (own.IsSystem)
        {
            Systems.Add(own);
            own.CanGoOn = static () => true;
            _blocked.Add(own);
            return;
        }

        _own++;
        driver.Add(own);
    }

    /// <summary>The current thread, which the code has started, has run to its end.</summary>
    public void Leave(SimulatedThread own)
    {
        using (own.Enter())
        {
            own.IsDone = true;
            _own--;
            driver.Collect();
            Hand(_spare.TryPop(out var next) ? next : CreateRunner());
        }

        SimulatedThread.End();
    }

    private static string Name(SimulatedThread thread) => thread.Thread.Name is { } name ? $"the thread \"{name}\"" : "a thread";

    private void Hand(SimulatedThread thread)
    {
        driver.RunsOn(thread);
        thread.GoOn();
    }

    private SimulatedThread CreateRunner(Action? first = null)
    {
        SimulatedThread? runner = null;
        var thread = new Thread(() =>
        {
            PoolQueue.Enlist();
            runner!.Begin();
            driver.Drive(runner, first);
            SimulatedThread.End();
        })
        {
            IsBackground = true,
        };
        runner = new SimulatedThread(this) { Thread = thread };
        thread.UnsafeStart();
        return runner;
    }
}

/// <summary>A blocked thread was interrupted.</summary>
internal sealed class WokenException : Exception;
