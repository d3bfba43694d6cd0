using System.Globalization;
using System.Runtime.InteropServices;
using Faultline.Programs.Processors;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Machines;

/// <summary>Wakes the tracer while a thread runs for long without a system call, or waits in one that is not simulated.</summary>
/// <remarks>
/// The tracer waits for its programs in the kernel. Only a signal to it ends that, and only its own thread may interrupt them.
/// </remarks>
internal sealed unsafe class Watchdog : IDisposable
{
    private const int Tick = 10;

    private static readonly TimeSpan FirstInterruption = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan LongestInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxInCall = TimeSpan.FromSeconds(10);

    private readonly CancellationToken _cancellation;
    private readonly long _tracer = Libc.Call(SystemCall.gettid);
    private readonly Thread _thread;
    private readonly ManualResetEventSlim _end = new(initialState: false, spinCount: 0);
    private volatile bool _isWatching;
    private TimeSpan _resumed;
    private TimeSpan _next;
    private TimeSpan? _turnBegan;
    private TimeSpan? _begun;
    private ProgramThread? _watched;

    /// <summary>Begins to watch the present thread, which is the tracer.</summary>
    /// <param name="cancellation">Ends the run.</param>
    public Watchdog(CancellationToken cancellation)
    {
        _cancellation = cancellation;
        AddHandler();
        _thread = new Thread(Wake) { IsBackground = true, Name = "faultline watchdog" };
        _thread.Start();
    }

    /// <summary>
    /// Gets the real processor time of the present turn when it was last interrupted; null if it was not.
    /// </summary>
    public TimeSpan? Computed { get; private set; }

    /// <summary>Gets or sets what says why virtual time hardly passes; null if nobody listens.</summary>
    public Standstill? Standstill { get; set; }

    /// <summary>Ends the run if it was cancelled.</summary>
    public void ThrowIfCancelled() => _cancellation.ThrowIfCancellationRequested();

    /// <summary>A thread's turn begins.</summary>
    public void Begin(ProgramThread thread)
    {
        (_watched, _turnBegan, _begun, Computed) = (thread, null, null, null);
        _next = thread.Spin is null ? FirstInterruption : TimeSpan.Zero;
    }

    /// <summary>Watches the thread until the result is disposed.</summary>
    public Turn Watch()
    {
        _resumed = RealClock.SinceBoot;
        _turnBegan ??= _resumed;
        _isWatching = true;
        return new Turn(this);
    }

    public void Dispose()
    {
        _end.Set();
        _thread.Join();
        _end.Dispose();
        (_watched, Standstill) = (null, null);
    }

    /// <summary>The handler need not do anything, so any function of the C library that takes a number will do.</summary>
    private static void AddHandler()
    {
        var action = stackalloc nint[20];
        new Span<nint>(action, 20).Clear();
        action[0] = NativeLibrary.GetExport(NativeLibrary.Load("libc.so.6"), "abs");
        _ = Libc.SetHandler(Signals.Wake, action, null);
    }

    private void Wake()
    {
        while (!_end.Wait(Tick))
        {
            if (_isWatching) _ = Libc.Call(SystemCall.tgkill, Environment.ProcessId, _tracer, Signals.Wake);
            if (_watched is { } thread) Standstill?.Look(thread);
        }
    }

    private void Examine()
    {
        ThrowIfCancelled();
        var now = RealClock.SinceBoot;
        if (now - _turnBegan < FirstInterruption || _watched is not { } thread) return;
        char state;
        TimeSpan runs;
        try
        {
            (state, runs) = (thread.Tracee.ReadState(), thread.Tracee.ReadProcessorTime());
        }
        catch (IOException)
        {
            return;
        }

        // Looking for a loop is slow, so the thread's own time counts: on a busy machine it hardly runs.
        _begun ??= runs;
        if (state == 'R' && runs - _begun >= _next)
        {
            Computed = runs - _begun;
            _next += TimeSpan.FromTicks(Math.Clamp(_next.Ticks, FirstInterruption.Ticks, LongestInterval.Ticks));
            thread.Tracee.Interrupt();
        }

        if (state != 'S' || now - _resumed < MaxInCall) return;
        var number = File.ReadAllText(thread.Tracee.ProcessFile("syscall")).Split(' ')[0];
        if (!int.TryParse(number, CultureInfo.InvariantCulture, out var call)) return;
        throw new ProgramException(
            $"{Standstill.Describe(thread)} waits in the real kernel, in {Processor.Own.CallOf(call)}: "
            + "this wait is not simulated, so virtual time cannot go on");
    }

    /// <summary>The time for which a thread runs.</summary>
    /// <param name="watchdog">Who watches it.</param>
    internal readonly ref struct Turn(Watchdog watchdog)
    {
        /// <summary>Called when the wait for the thread was interrupted.</summary>
        public void Examine() => watchdog.Examine();

        public void Dispose() => watchdog._isWatching = false;
    }
}
