using Faultline.Programs.Code;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Machines;

/// <summary>Lets virtual time pass, and others run, while a thread is in a loop without system calls.</summary>
/// <remarks>
/// <para>
/// Such a thread is interrupted by real time, so anywhere in its loop. If a round changes nothing, the thread waits: it
/// is taken to the same instruction each time and held until something else has happened on its host. The moment of the
/// interruption does not matter, and the run repeats.
/// </para>
/// <para>
/// Otherwise it computes, and nobody can tell whether that ends. After some seconds it has to give way, and from then
/// on it computes in slices that take virtual time. If its instructions repeat, each slice ends at the same one. So
/// only the number of rounds is chance, which most programs never show. The result says that the run may not repeat.
/// </para>
/// <para>
/// A loop beside a paused thread most likely waits for that, as Go's scheduler does. It is held until the pause ends:
/// each look at it costs up to half a second of real time, and would gain almost no virtual time.
/// </para>
/// </remarks>
internal sealed class LoopDetector(Machine machine)
{
    /// <summary>The most instructions in a round of a loop that waits, and of one that computes.</summary>
    private const int LongestWait = 600, LongestComputation = 8_000;

    /// <summary>The virtual time of a slice, which is about as long in real time.</summary>
    private const long Slice = 20_000 * Machine.Microsecond;

    /// <summary>A thread that waits looks again soon after each change, and later the longer it has waited.</summary>
    private const long MinPause = 100 * Machine.Microsecond, MaxPause = 10_000 * Machine.Microsecond;

    /// <summary>It also looks without a change: its loop may ask the kernel with calls that do not stop.</summary>
    private const long QuietPause = Machine.Second;

    /// <summary>
    /// For how long a thread may compute: in a loop, in any way, and after it has had to give way once.
    /// </summary>
    private static readonly TimeSpan MaxInLoop = TimeSpan.FromSeconds(3), MaxComputing = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan MaxAgain = TimeSpan.FromSeconds(0.1);

    private readonly List<ProgramThread> _waiting = [];

    /// <summary>The instructions at which slices end.</summary>
    private readonly List<(string Program, ulong Address, int Length)> _places = [];

    /// <summary>Gets the threads that had to be interrupted at a moment which chance decided.</summary>
    public List<(string Program, string Words)> Interrupted { get; } = [];

    /// <summary>Looks at an interrupted thread, and holds it if it has to give way.</summary>
    /// <param name="thread">The thread.</param>
    /// <param name="computed">Its real processor time since its turn began.</param>
    /// <returns>Why it stopped, if it did so meanwhile.</returns>
    public WaitStatus? Examine(ProgramThread thread, TimeSpan computed)
    {
        var steps = new LoopSteps(thread.Tracee);
        var places = _places.FindAll(place => place.Program == thread.Process.Name);
        var limit = places.Select(static place => place.Length).Append(LongestWait).Max();
        var length = steps.FindReturn(limit, address => places.Exists(place => place.Address == address));
        if (length == 0) Compute(thread);
        else if (length > 0 && steps.FindIdleRound(length) is { } round) Wait(thread, new Spin(machine.Now, round));
        else if (steps.Stop is null && machine.CanOthersRun(thread)) LimitComputation(thread, steps, computed);
        return steps.Stop;
    }

    /// <summary>A thread that has given way has its turn again. If it still waits, it is held once more.</summary>
    /// <returns>Why it stopped, if it did so meanwhile.</returns>
    public WaitStatus? LookAgain(ProgramThread thread, Spin spin)
    {
        // It may have been held with a lock. If its next call wakes a waiter, that must have a chance to get it.
        machine.HasYielded = true;
        thread.Spend(machine.Now - spin.HeldAt);
        if (spin.Round is not { } round) return null;
        var steps = new LoopSteps(thread.Tracee);
        if (steps.Walk(round.Length) == round) Wait(thread, spin);
        else thread.Spin = null;
        return steps.Stop;
    }

    /// <summary>A thread has run, and may have changed what others wait for.</summary>
    public void AfterTurn(ProgramThread thread)
    {
        if (_waiting.Count == 0) return;
        _waiting.RemoveAll(static other => other.State != RunState.Spins);
        foreach (var other in _waiting)
        {
            if (other == thread || other.Process.Host != thread.Process.Host || other.Spin is not { } spin) continue;
            if (IsBesidePaused(other)) continue;
            ReleaseAt(other, spin, spin.HeldAt + Math.Clamp((spin.HeldAt - spin.Began) / 8, MinPause, MaxPause));
        }
    }

    private void LimitComputation(ProgramThread thread, LoopSteps steps, TimeSpan computed)
    {
        var mustGiveWay = thread.Spin is not null || computed >= (thread.IsKnownToCompute ? MaxAgain : MaxComputing);
        if (!mustGiveWay && computed < MaxInLoop) return;

        // Whoever has just had a slice without a place would only be searched in vain again.
        var length = thread.Spin is null ? steps.GoToRarestInstruction(LongestComputation) : 0;
        if (steps.Stop is not null || (length == 0 && !mustGiveWay)) return;
        if (length > 0) _places.Add((thread.Process.Name, thread.Tracee.Registers.Next, length));
        Compute(thread);
    }

    private void Compute(ProgramThread thread)
    {
        if (!thread.IsKnownToCompute) Interrupted.Add((thread.Process.Name, Describe(thread)));
        thread.IsKnownToCompute = true;
        var waits = IsBesidePaused(thread);
        Hold(thread, new Spin(machine.Now, Round: null), waits ? QuietPause : Slice);
        if (waits && !_waiting.Contains(thread)) _waiting.Add(thread);
        machine.Log.Add(machine.Now, thread.Index, LogEvent.Loop, 0);
    }

    private void Wait(ProgramThread thread, Spin spin)
    {
        var untilTimer = Math.Min(thread.ProcessorTime.UntilDue, thread.Process.ProcessorTime.UntilDue);
        Hold(thread, spin, Math.Min(QuietPause, untilTimer));
        if (!_waiting.Contains(thread)) _waiting.Add(thread);
        machine.Log.Add(machine.Now, thread.Index, LogEvent.Loop, (long)thread.Tracee.Registers.Next);
    }

    private void Hold(ProgramThread thread, Spin spin, long time)
    {
        (thread.Spin, spin.HeldAt, spin.Until) = (spin, machine.Now, long.MaxValue);
        thread.Hold(RunState.Spins);
        ReleaseAt(thread, spin, machine.Now + time);
    }

    private void ReleaseAt(ProgramThread thread, Spin spin, long time)
    {
        if (time >= spin.Until) return;
        spin.Until = time;
        machine.At(time, () =>
        {
            if (ReferenceEquals(thread.Spin, spin) && spin.Until == time) thread.Release(RunState.Spins);
        });
    }

    private static bool IsBesidePaused(ProgramThread thread) =>
        thread.Process.Threads.Any(static other => other.IsKeptBack);

    private static string Describe(ProgramThread thread)
    {
        var (process, address) = (thread.Process, thread.Tracee.Registers.Next);
        var name = File.ReadAllText(thread.Tracee.ProcessFile("comm")).TrimEnd();
        var code = MemoryRegion.Of(thread.Tracee).FirstOrDefault(one => one.Contains(address));
        var place = code is { Path: ['/', ..] }
            ? $"{Path.GetFileName(code.Path)}+0x{address - code.Memory.Address + code.Offset:x}"
            : $"0x{address:x}";
        return FormattableString.Invariant(
            $"{process.Name} on {process.Host.Host.Id} (thread {thread.OwnId}, \"{name}\", at {place})");
    }
}

/// <summary>A loop in which a thread has given way.</summary>
/// <param name="Began">When it first did.</param>
/// <param name="Round">Each round of a loop that waits; null for one that computes.</param>
internal sealed record Spin(long Began, LoopRound? Round)
{
    /// <summary>Gets or sets when the thread last gave way.</summary>
    public long HeldAt { get; set; }

    /// <summary>Gets or sets when it goes on.</summary>
    public long Until { get; set; }
}
