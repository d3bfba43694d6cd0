using Faultline.Programs.Machines;
using Faultline.Simulation.Faults;

namespace Faultline.Programs.Points;

/// <summary>Holds threads for a moment between two system calls, so that others overtake them.</summary>
/// <remarks>
/// A free lock needs no system call, so threads would never switch there. Now and then a process is armed: it gets
/// breakpoints, and the thread that comes to the n-th of them is held. Only the seed and the instructions of the
/// program decide that, so the run repeats. The basic blocks are sampled as in Erickson et al., "Effective Data-Race
/// Detection for the Kernel" (2010).
/// </remarks>
/// <param name="machine">The simulation.</param>
/// <param name="schedule">Says where threads are held.</param>
internal sealed class ThreadHolds(Machine machine, ThreadSchedule schedule)
{
    /// <summary>A hold is no longer than a busy Linux keeps a thread waiting: 20 µs, doubled up to 7 times.</summary>
    private const long ShortestHold = 20 * Machine.Microsecond;

    private const int Doublings = 8;

    /// <summary>The longest time between two holds in a process.</summary>
    private const long LongestGap = Machine.Second / 20;

    /// <summary>A gap also ends after at most this part of the turns so far, so short programs get holds too.</summary>
    private const int GapShare = 32;

    private const int MaxBlocks = 1_000, MaxBlocksInATurn = 8;

    private readonly Prng _random = machine.World.Random("held threads");

    /// <summary>Arms the process of a thread, if it is time.</summary>
    public void BeforeTurn(ProgramThread thread, CodeImage image)
    {
        if (thread.Process.Threads.Count < 2 || thread.Process.Host.Host.Id.IsClient) return;
        var state = image.Holds ??= new HoldState();
        if (++state.Turns < state.ArmedFrom.Turn && machine.Now < state.ArmedFrom.Time) return;
        var isNew = state.Left == 0;
        if (isNew) state.Left = 1 + _random.Below(1 << _random.Below(schedule == ThreadSchedule.Locks ? 5 : 3));
        if (schedule == ThreadSchedule.Blocks) PlantBlocks(thread, image, state);
        else if (isNew) PlantLocks(thread, image, state);
    }

    /// <summary>Gets whether a breakpoint has to stay.</summary>
    public static bool Wants(CodeImage image, ulong address) => image.Holds?.Places.Contains(address) == true;

    /// <summary>A thread has come to a breakpoint.</summary>
    /// <returns>Whether it is held there.</returns>
    public bool TryHold(ProgramThread thread, CodeImage image, ulong address)
    {
        if (image.Holds is not { } state || !state.Places.Contains(address)) return false;

        // A block counts once, or those of a hot loop would be the only ones.
        if (schedule == ThreadSchedule.Blocks) state.Places.Remove(address);
        if (state.Left == 0 || --state.Left > 0) return false;
        if (schedule == ThreadSchedule.Locks) state.Places.Clear();
        var end = machine.Now + (ShortestHold << _random.Below(Doublings));
        state.ArmedFrom =
            (end + _random.Below(LongestGap), state.Turns + _random.Below(1 + (state.Turns / GapShare)));
        machine.At(end, thread.Pause(new FaultEffect()));
        machine.HasYielded = true;
        return true;
    }

    private static void PlantLocks(ProgramThread thread, CodeImage image, HoldState state)
    {
        image.Refresh(thread);
        foreach (var code in image.Code)
            foreach (var address in code.AddressesOf(code.Functions.Locks))
                Plant(thread, code, address, state);
    }

    /// <summary>Most blocks of a large program never run, so each turn adds some until a thread is held.</summary>
    private void PlantBlocks(ProgramThread thread, CodeImage image, HoldState state)
    {
        if (state.Places.Count >= MaxBlocks) state.Places.Clear();
        state.Program ??= [.. image.OfProgram(thread)];
        foreach (var code in state.Program)
        {
            var all = ProgramBlocks.Of(thread.Process.Host, code).Places;
            var count = Math.Min(Math.Clamp(all.Length / MaxBlocks, 1, MaxBlocksInATurn), all.Length);
            foreach (var address in code.AddressesOf([.. Enumerable.Range(0, count).Select(_ => _random.Pick(all))]))
                Plant(thread, code, address, state);
        }
    }

    private static void Plant(ProgramThread thread, MappedCode code, ulong address, HoldState state)
    {
        if (code.Breakpoints.Plant(thread.Tracee, address)) state.Places.Add(address);
    }
}

/// <summary>What <see cref="ThreadHolds"/> knows of one process.</summary>
internal sealed class HoldState
{
    /// <summary>Gets the breakpoints that count.</summary>
    public HashSet<ulong> Places { get; } = [];

    /// <summary>Gets or sets how many of them threads reach until one is held; 0 while it is not armed.</summary>
    public int Left { get; set; }

    /// <summary>Gets or sets the number of turns that its threads have had.</summary>
    public long Turns { get; set; }

    /// <summary>Gets or sets the time and the turn at the earlier of which it is armed again.</summary>
    public (long Time, long Turn) ArmedFrom { get; set; }

    /// <summary>Gets or sets the code of its program; null until it is needed.</summary>
    public MappedCode[]? Program { get; set; }
}
