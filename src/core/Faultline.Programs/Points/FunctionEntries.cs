using Faultline.Programs.Debugging;
using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;
using Faultline.Simulation.Moments;

namespace Faultline.Programs.Points;

/// <summary>
/// Stops threads at a function for which a fault waits, at code that a survey counts, and where
/// <see cref="ThreadHolds"/> may hold them.
/// </summary>
/// <remarks>
/// Breakpoints are planted before a thread's turn, and removed by the first thread that finds one unwanted. Unless a
/// fault strikes, a stop takes no virtual time and leaves no trace.
/// </remarks>
/// <param name="machine">The simulation.</param>
/// <param name="survey">Takes what is seen.</param>
internal sealed class FunctionEntries(Machine machine, PointSurvey survey)
{
    /// <summary>A survey leaves out the start of a program, in which thousands of functions run once.</summary>
    private const long Starting = Machine.Second / 2;

    /// <summary>By the number of each memory.</summary>
    private readonly Dictionary<ulong, CodeImage> _images = [];

    /// <summary>Gets or sets what holds threads; null if they switch only at calls.</summary>
    public ThreadHolds? Holds { get; set; }

    /// <summary>Plants the breakpoints that the process of a thread lacks.</summary>
    public void BeforeTurn(ProgramThread thread)
    {
        var (image, host, watches) = (ImageOf(thread), thread.Process.Host.Host.Id, machine.World.ProgramWatches);
        if (!image.IsCovered && survey.Coverage is { } coverage && !host.IsClient) Cover(thread, image, coverage);
        Holds?.BeforeTurn(thread, image);
        if (image.PlantedFor != watches)
        {
            image.PlantedFor = watches;
            foreach (var watch in watches)
                if (watch.Moment is { Event: Moment.Function, Type: { } name } && watch.Watches(host))
                    Plant(thread, image, name);
        }

        if (image.IsSurveyed || !survey.CountsFunctions || !survey.Counts(thread)
            || machine.Now < image.Began + Starting)
            return;
        image.IsSurveyed = true;
        foreach (var code in image.OfProgram(thread))
            code.Plant(thread.Tracee,
                code.Functions.Own.Where(place => survey.Wants(code.Functions.NamesAt(place)[0])));
    }

    /// <summary>A thread is about to map code.</summary>
    public void OnCode(ProgramThread thread) => (ImageOf(thread).IsOutdated, ImageOf(thread).PlantedFor) = (true, null);

    /// <summary>A thread has been created. A new process has the breakpoints of its parent.</summary>
    public void OnCreated(ProgramThread creator, ProgramThread thread) =>
        _images.TryAdd(thread.Process.Memory, ImageOf(creator) with { Holds = null });

    /// <summary>Deals with a <c>SIGTRAP</c>.</summary>
    /// <param name="thread">The thread that it has stopped.</param>
    /// <param name="stop">Why the thread has stopped again meanwhile; null if it has not.</param>
    public TrapOutcome Take(ProgramThread thread, out WaitStatus? stop)
    {
        var (tracee, image) = (thread.Tracee, ImageOf(thread));
        stop = null;
        tracee.ReadRegisters();
        var address = tracee.Registers.Next - DebugRegisters.Own.AfterTrap;
        var code = Array.Find(image.Code, one => one.Region.Contains(address));
        if (code?.Breakpoints.TryTake(thread, isWatched: false) != true) return TrapOutcome.Foreign;
        code.Covered?.Reach(code.PlaceOf(address), survey.Coverage!.Reach);
        if (Holds?.TryHold(thread, image, address) == true)
        {
            // All others that want this breakpoint see the thread when it comes again.
            image.Handler = image.Handler.Keep(tracee);
            code.Breakpoints.Plant(tracee, address);
            return TrapOutcome.Struck;
        }

        var names = code.Functions.NamesAt(code.PlaceOf(address));
        var awaited = Awaited(thread, names);
        var strikes = awaited is not null && PointStop.Reach(thread, awaited);
        var isAwaited = awaited is not null && Awaited(thread, names) is not null;
        if (strikes && !isAwaited) thread.StoppedAt = null;
        var isWanted = (names is [var name, ..] && survey.Counts(thread) && survey.Enter(name, machine.Now))
            || isAwaited || ThreadHolds.Wants(image, address);
        if (isWanted && !strikes) stop = StepOver(tracee);
        if (stop is { HasEnded: true }) return TrapOutcome.Passed;
        if (stop is null) image.Handler = image.Handler.Keep(tracee);
        if (isWanted) code.Breakpoints.Plant(tracee, address);
        return strikes ? TrapOutcome.Struck : TrapOutcome.Passed;
    }

    private static void Cover(ProgramThread thread, CodeImage image, CodeCoverage coverage)
    {
        image.IsCovered = true;
        foreach (var code in image.OfProgram(thread))
        {
            code.Covered = coverage.Of(thread.Process, code);
            code.Breakpoints.PlantAll(thread.Tracee, [.. code.AddressesOf(code.Covered.Unreached)]);
        }
    }

    /// <returns>Why the thread has stopped, if not because of the step.</returns>
    private static WaitStatus? StepOver(Tracee thread)
    {
        WaitStatus status;
        do status = thread.RunInstruction();
        while (status is { Event: PTRACE_EVENT_STOP, Signal: SIGTRAP });
        return status is { HasEnded: false, Event: TraceEvent.None, Signal: SIGTRAP } ? null : status;
    }

    private void Plant(ProgramThread thread, CodeImage image, string name)
    {
        image.Refresh(thread);
        foreach (var code in image.Code)
        {
            long[] places = [.. code.Functions.Find(name)];
            survey.LookFor(name, code.Functions, isFound: places.Length > 0);
            code.Plant(thread.Tracee, places);
        }
    }

    /// <summary>Gets the point for which a fault waits at a function; null if none does.</summary>
    private ProgramPoint? Awaited(ProgramThread thread, string[] names) =>
        names.Select(static name => new ProgramPoint(Moment.Function, name)).FirstOrDefault(point => Array.Exists(
            machine.World.ProgramWatches,
            watch => point.IsMeantBy(watch.Moment) && watch.Watches(thread.Process.Host.Host.Id)));

    private CodeImage ImageOf(ProgramThread thread)
    {
        if (_images.TryGetValue(thread.Process.Memory, out var image)) return image;
        if (_images.Count > 2 * machine.Threads.Count)
            foreach (var gone in _images.Keys.Except(machine.Threads.Select(static one => one.Process.Memory)).ToList())
                _images.Remove(gone);
        return _images[thread.Process.Memory] = new CodeImage(machine.Now);
    }
}

/// <summary>What a <c>SIGTRAP</c> has turned out to be.</summary>
internal enum TrapOutcome
{
    /// <summary>It is the program's own, or gdb's.</summary>
    Foreign,

    /// <summary>The thread has entered a function, and goes on.</summary>
    Passed,

    /// <summary>The thread stands before its instruction, because it is held or a fault strikes now.</summary>
    Struck,
}
