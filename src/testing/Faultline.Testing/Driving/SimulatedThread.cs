using Faultline.Testing.Hosts;
using Faultline.Testing.Interposition;

namespace Faultline.Testing.Driving;

/// <summary>A thread on which simulated code runs. Of all of them one runs at a time, and the others are parked.</summary>
/// <param name="relay">The order in which they run.</param>
#pragma warning disable CA1001 // The thread may be parked as long as the process lives.
internal sealed class SimulatedThread(Relay relay)
#pragma warning restore CA1001
{
    [ThreadStatic]
    private static SimulatedThread? _current;

    private readonly AutoResetEvent _turn = new(false);
    private readonly AutoResetEvent _told = new(false);
    private volatile Action? _question;
    private bool _isInside;

    /// <summary>The current one, while it runs simulated code; null on others, and while the simulator itself is at work on it.</summary>
    /// <remarks>
    /// A thread that ends with its run may do so slowly, when the next run has already started. It must not let others continue in its
    /// place then.
    /// </remarks>
    public static SimulatedThread? Current =>
        _current is { _isInside: false } current && (current.IsSystem || !current.Relay.IsOver) ? current : null;

    /// <summary>The order in which it runs.</summary>
    public Relay Relay { get; set; } = relay;

    public required Thread Thread { get; init; }

    /// <summary>Stops the thread in the middle of its work.</summary>
    public CancellationTokenSource Stop { get; } = new();

    /// <summary>The owner of the code that it runs.</summary>
    public HostProcess? Turn { get; set; }

    /// <summary>Checks whether the thread's wait is over; called on other threads.</summary>
    public Func<bool> CanGoOn { get; set; } = static () => false;

    /// <summary>Whether it has waited as long as it wanted to.</summary>
    public bool IsTimedOut { get; set; }

    /// <summary>Whether it is to be woken by <see cref="Thread.Interrupt"/>.</summary>
    public bool IsInterrupted { get; set; }

    /// <summary>Whether it has run to its end.</summary>
    public bool IsDone { get; set; }

    /// <summary>Whether it is one of the framework's own, which lives as long as the process and runs before all others.</summary>
    public bool IsSystem { get; init; }

    /// <summary>The number of times that the thread has yielded since it last waited.</summary>
    public int Yields { get; set; }

    /// <summary>Makes the current thread this one, and waits for its first turn.</summary>
    public void Begin()
    {
        _current = this;
        ObjectHashes.BeginThread();
        Park();
    }

    /// <summary>Makes the current thread an ordinary one again.</summary>
    public static void End()
    {
        ObjectHashes.EndThread();
        _current = null;
    }

    /// <summary>Resumes the thread; the caller may then only call <see cref="Park"/>.</summary>
    public void GoOn() => _turn.Set();

    /// <summary>Waits for its turn; on the thread itself.</summary>
    public void Park()
    {
        using (Enter())
        {
            while (true)
            {
                _turn.WaitOne();
                if (_question is not { } question) return;
                question();
                _question = null;
                _told.Set();
            }
        }
    }

    /// <summary>Describes where the thread is parked.</summary>
    public string Tell()
    {
        var place = "";
        Ask(() => place = Place.Here());
        return place;
    }

    /// <summary>Whether it is parked with a lock in its hands.</summary>
    public bool Holds(object one)
    {
        var holds = false;
        Ask(() => holds = Monitor.IsEntered(one));
        return holds;
    }

    /// <summary>Marks the thread as busy with the simulator's own work, whose waits are real, until the result is disposed.</summary>
    public Simulator Enter()
    {
        var was = _isInside;
        _isInside = true;
        return new Simulator(this, was);
    }

    /// <summary>Runs an action on the parked thread.</summary>
    private void Ask(Action question)
    {
        _question = question;
        _turn.Set();
        using (_current?.Enter()) _told.WaitOne();
    }

    /// <summary>Work of the simulator on a simulated thread.</summary>
    internal readonly struct Simulator(SimulatedThread thread, bool was) : IDisposable
    {
        public void Dispose() => thread._isInside = was;
    }
}
