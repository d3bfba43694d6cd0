using Faultline.Testing.Hosts;
using Faultline.Testing.Interposition;

namespace Faultline.Testing.Driving;

/// <summary>Runs ordinary async code on the only pool thread, and advances time whenever none of it can continue.</summary>
/// <remarks>
/// The driver is itself a work item, behind all others. When its turn comes and no work is pending, the only worker is here and all queues
/// are empty: nothing more can happen by itself, so the driver lets the next event happen. The pool must have one thread.
/// </remarks>
/// <param name="advance">Makes one event happen; false at the end of the run.</param>
/// <param name="order">Decides which work item runs next.</param>
#pragma warning disable CA1001 // A source of cancellation without a timer or a handle has nothing to dispose of.
internal sealed class Driver(Func<bool> advance, ReadyOrder order) : IThreadPoolWorkItem
#pragma warning restore CA1001
{
    /// <summary>The number of turns without progress of virtual time that counts as a livelock.</summary>
    private const int MaxTurns = 10_000_000;

    /// <summary>The maximum number of ready work items to describe.</summary>
    private const int MaxShown = 10;

    private static int _thread;
    private static Action<Exception>? _found;

    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly List<Ready> _ready = [];
    private readonly ForeignWork _foreign = new();
    private CancellationTokenSource _stop = new();
    private long _turns;
    private volatile bool _isStuck;

    /// <summary>The number of checks for code that can continue.</summary>
    public long Checks { get; set; }

    /// <summary>The number of work items run; 0 if they run in the thread pool's own order.</summary>
    public long Works { get; private set; }

    /// <summary>Called with the error if another thread does something that only simulated code may do, on that thread.</summary>
    public Action<Exception> Found { get; init; } = static _ => { };

    /// <summary>The source of work items; null if they run in the thread pool's own order.</summary>
    public PoolQueue? Queue { get; init; }

    /// <summary>Whether the run has ended; threads that stood by only end as well then.</summary>
    public bool IsOver { get; private set; }

    /// <summary>The threads that take over from blocked ones; null if there is only one thread.</summary>
    public HostTurns? Turns { get; init; }

    /// <summary>The threads; null if there is only one.</summary>
    public Relay? Relay { get; private set; }

    /// <summary>The thread on which the code runs at the moment; null before it has begun.</summary>
    public Thread? Worker { get; private set; }

    /// <summary>Describes the last event.</summary>
    public Func<string> Last { get; init; } = static () => "the beginning";

    /// <summary>Reads the virtual time; also on other threads.</summary>
    public Func<TimeSpan> Now { get; init; } = static () => TimeSpan.Zero;

    /// <summary>Whether the code has worked for too long without letting virtual time pass. The run fails in its next turn then.</summary>
    public bool IsStuck { get => _isStuck; set => _isStuck = value; }

    /// <summary>Ends when the run has.</summary>
    public Task Ended => _ended.Task;

    /// <summary>Complains where this is not the thread on which all simulated code runs.</summary>
    /// <exception cref="ForeignThreadException">It is not; the run fails with it too, whoever catches it.</exception>
    public static void MustBeHere()
    {
        if (IsHere) return;
        var error = new ForeignThreadException(Place.Here());
        _found?.Invoke(error);
        throw error;
    }

    /// <summary>Whether this is the thread on which all simulated code runs.</summary>
    public static bool IsHere => Environment.CurrentManagedThreadId == _thread;

    /// <summary>Begins, with some first work.</summary>
    public void Start(Action first)
    {
        if (Turns is { } turns && Queue is not null && BlockingCalls.AreTaken)
        {
            _found = Found;
            Relay = new Relay(this, turns);
            Relay.Start(first);
            return;
        }

        ThreadPool.UnsafeQueueUserWorkItem(
            static state =>
            {
                _thread = Environment.CurrentManagedThreadId;
                _found = state.driver.Found;
                state.driver.Worker = Thread.CurrentThread;
                state.first();
                ThreadPool.UnsafeQueueUserWorkItem(state.driver, preferLocal: false);
            },
            (driver: this, first),
            preferLocal: false);
    }

    /// <summary>Stops the thread in the middle of its work, for good. Returns when it has stopped.</summary>
    public void Stop() => _stop.Cancel();

    /// <summary>Sets the thread that runs simulated code.</summary>
    public void RunsOn(SimulatedThread thread)
    {
        (_thread, Worker, _stop) = (thread.Thread.ManagedThreadId, thread.Thread, thread.Stop);
        Checks++;
    }

    /// <summary>Lets a new thread run simulated code while the current one waits.</summary>
    /// <param name="thread">The thread.</param>
    /// <param name="end">Completes when the thread stops running simulated code, once it has reached its next wait.</param>
    public void Lend(Thread thread, Task end)
    {
        const System.Threading.ThreadState AtRest = System.Threading.ThreadState.WaitSleepJoin | System.Threading.ThreadState.Stopped;
        var own = Thread.CurrentThread;
        (_thread, Worker) = (thread.ManagedThreadId, thread);
        thread.Start();
        end.Wait();
        while ((thread.ThreadState & AtRest) == 0) Thread.Sleep(1);
        (_thread, Worker) = (own.ManagedThreadId, own);
        Checks++;
    }

    public void Execute() => Drive(Go, _stop.Token);

    /// <summary>Drives on a thread of its own, until the run ends.</summary>
    public void Drive(SimulatedThread runner, Action? first)
    {
        // The thread's own queue is there before anything is put into it.
        if (first is not null) _ = Queue!.Take();
        Drive(
            () =>
            {
                first?.Invoke();
                Go();
            },
            runner.Stop.Token);
    }

    /// <summary>Records the work that is ready now, with its owner: the next thread may run the code of another one.</summary>
    public void Collect()
    {
        for (var item = Queue!.Take(); item is not null; item = Queue.Take()) Add(item);
    }

    /// <summary>Adds something that can run: work, or a thread.</summary>
    public void Add(object item) => Add(item, order.SeedOf(item));

    private void Add(object item, ulong seed) => _ready.Add(new Ready(item, Turns?.Turn, seed));

    private void Drive(Action go, CancellationToken stop)
    {
#pragma warning disable CA1031 // Whatever happens here ends the run, whose owner is told.
        try
        {
            if (Queue is null)
            {
                go();
            }
            else
            {
#pragma warning disable SYSLIB0046 // Only a thread whose process is given up is stopped by it, to learn where it was.
                System.Runtime.ControlledExecution.Run(go, stop);
#pragma warning restore SYSLIB0046
            }
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // The watchdog reports the problem and ends the process; the run itself does not end.
        }
        catch (Exception error)
        {
            End(error);
        }
#pragma warning restore CA1031
    }

    private void Go()
    {
        while (!IsOver)
        {
            Checks++;
            if (Queue is { } queue ? TryRunOne(queue) : ThreadPool.PendingWorkItemCount != 0)
            {
                if (++_turns > MaxTurns || _isStuck) throw new LivelockException(Last(), Ripe());
                if (Queue is not null) continue;
                ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
                return;
            }

            _turns = 0;
            if (!Advance()) End(null);
        }
    }

    private bool Advance()
    {
        // The simulator's own waits are real.
        using (SimulatedThread.Current?.Enter()) return advance();
    }

    private void End(Exception? error)
    {
        IsOver = true;
        if (error is null) _ended.SetResult();
        else _ended.SetException(error);
        Relay?.Finish();
    }

    /// <summary>Runs one of the items that are ready: which, the seed says.</summary>
    /// <returns>Whether there was one.</returns>
    private bool TryRunOne(PoolQueue queue)
    {
        if (Relay is { HasBlocked: true } relay) relay.Wake(Add);
        if (IsOver) return true;
        var item = queue.Take();
        var seed = item is null ? 0 : order.SeedOf(item);
        var next = item is null ? null : queue.Take();
        if (item is not null && next is null && _ready.Count == 0)
        {
            // Mostly there is one, and nothing to choose.
            Run(queue, item, seed);
            return true;
        }

        if (item is not null) Add(item, seed);
        for (; next is not null; next = queue.Take()) Add(next);
        if (_ready.Count == 0) return false;
        (var chosen, var turn, seed) = TakeNext();
        if (Turns is not null && Turns.Turn != turn) Turns.Turn = turn;
        if (chosen is SimulatedThread thread) Relay!.GoOn(thread);
        else Run(queue, chosen, seed);
        return true;
    }

    private Ready TakeNext()
    {
        if (order.IsDrawn && _ready.Count > 1) SeedUse.Note();
        var next = 0;
        for (var i = 1; order.IsDrawn && i < _ready.Count; i++)
            if (_ready[i].Seed < _ready[next].Seed) next = i;
        var ready = _ready[next];
        _ready.RemoveAt(next);
        return ready;
    }

    private void Run(PoolQueue queue, object item, ulong seed)
    {
        ProcessRandomness.Go(seed);
        if (_foreign.Validate(item) is { } objection) Found(objection);
        Works++;
        queue.Run(item);
    }

    /// <summary>Describes the work that is ready.</summary>
    private string Ripe()
    {
        if (Queue is not null) Collect();
        return string.Join(
            Environment.NewLine,
            _ready.Select(static ready => ready.Item).Where(static item => item is not SimulatedThread).Select(AsyncPlace.Of).Distinct()
                .Take(MaxShown));
    }

    /// <summary>A work item or a thread that is ready to run.</summary>
    /// <param name="Item">Work, or a thread.</param>
    /// <param name="Turn">The owner of its code.</param>
    /// <param name="Seed">What it draws follows from this.</param>
    private readonly record struct Ready(object Item, HostProcess? Turn, ulong Seed);
}
