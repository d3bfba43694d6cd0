using System.Globalization;
using Faultline.Programs.Tracing;
using static System.FormattableString;

namespace Faultline.Programs.Machines;

/// <summary>Says which thread is busy, and with what, while virtual time hardly passes.</summary>
/// <remarks>
/// It looks on from the watchdog's thread, because the tracer itself may wait. So it only reads single fields, which
/// may be a moment old, and it changes nothing.
/// </remarks>
/// <param name="notice">Takes a sentence, once for each thread and kind of work.</param>
internal sealed class Standstill(Action<string> notice)
{
    private const int EndlessCalls = 5_000, ManyCalls = 20;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100), Period = TimeSpan.FromSeconds(8);

    private readonly Queue<Sample> _samples = [];
    private readonly HashSet<(int Thread, Work Work)> _told = [];
    private Sample? _last;

    private enum Work
    {
        /// <summary>The thread is stopped for the simulator.</summary>
        None,
        Calls,
        Computes,
        Waits,
    }

    /// <summary>Names a thread with its host and program.</summary>
    public static string Describe(ProgramThread thread)
    {
        var name = Read(thread, "comm").TrimEnd();
        return Invariant($"thread {thread.OwnId}{(name == "" || name == thread.Process.Name ? "" : $" \"{name}\"")}")
            + $" of {thread.Process.Name} on {thread.Process.Host.Name}";
    }

    /// <summary>Looks at the thread that has the turn.</summary>
    public void Look(ProgramThread thread)
    {
        var now = RealClock.SinceBoot;
        if (now - _last?.Real < Interval) return;
        var used = Read(thread.Tracee.ReadProcessorTime, TimeSpan.Zero);
        var sample = new Sample(now, thread.Machine.Now, thread, used, thread.Waits, thread.Call, WorkOf(thread));
        _samples.Enqueue(_last = sample);
        if (now - _samples.Peek().Real < Period) return;
        var passed = sample.Virtual - _samples.Dequeue().Virtual;

        // Many threads that share the time only make a run slow.
        var busiest = _samples.GroupBy(static one => one.Thread).MaxBy(static same => same.Count());
        if (busiest is null || busiest.Count() * 8 < _samples.Count) return;

        // Each call takes a microsecond, so on a fast machine endless calls alone let more than a second pass.
        var calls = busiest.Last().Calls - busiest.First().Calls;
        if (passed >= Math.Max(Machine.Second, 2 * calls * Machine.Microsecond)) return;
        var work = MostFrequent(busiest.Select(static one => one.Work).Where(static work => work != Work.None));
        Sample[] samples = [.. busiest];
        if (!IsAtFault(work, calls, samples) || !_told.Add((busiest.Key.Index, work))) return;
        var time = (passed / (decimal)Machine.Second).ToString("0.###", CultureInfo.InvariantCulture);
        notice(Invariant($"only {time} s of virtual time have passed in the last {Period.TotalSeconds} s: ")
            + $"{Describe(busiest.Key)} {Words(work, samples)}");
        _samples.Clear();
    }

    /// <summary>A thread that has done little in a long time is not busy: this machine is.</summary>
    private static bool IsAtFault(Work work, int calls, Sample[] samples) => work switch
    {
        Work.Calls => calls >= EndlessCalls,
        Work.Computes => samples[^1].Used - samples[0].Used >= Interval * (1 + (calls / ManyCalls)),
        Work.Waits => samples.Count(static one => one.Work == Work.Waits) * 2 > samples.Length,
        _ => false,
    };

    private static string Words(Work work, Sample[] samples)
    {
        if (work == Work.Computes) return "computes or spins without a system call";
        if (work == Work.Calls)
        {
            var calls = samples.CountBy(static one => one.Call).OrderByDescending(static one => one.Value).Take(3);
            return Invariant($"has made {samples[^1].Calls - samples[0].Calls:N0} system calls, most of them ")
                + string.Join(", ", calls.Select(static one => one.Key));
        }

        return int.TryParse(
            Read(samples[0].Thread, "syscall").Split(' ')[0], CultureInfo.InvariantCulture, out var call)
            && call >= 0
                ? $"waits in the real kernel, in {Processors.Processor.Own.CallOf(call)}"
                : "waits in the real kernel";
    }

    private static Work MostFrequent(IEnumerable<Work> works) =>
        works.CountBy(static work => work).DefaultIfEmpty().MaxBy(static one => one.Value).Key;

    /// <summary>Reads a file about a thread; nothing if it has ended.</summary>
    private static string Read(ProgramThread thread, string name) =>
        Read(() => File.ReadAllText(thread.Tracee.ProcessFile(name)), "");

    private static T Read<T>(Func<T> read, T ifEnded)
    {
        try
        {
            return read();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return ifEnded;
        }
    }

    private Work WorkOf(ProgramThread thread)
    {
        if (_samples.LastOrDefault(one => one.Thread == thread) is not { } before) return Work.None;
        if (thread.Waits - before.Calls >= ManyCalls) return Work.Calls;
        return Read(thread, "stat").Split(") ")[^1] switch
        {
            ['R', ..] => Work.Computes,
            ['S' or 'D', ..] => Work.Waits,
            _ => Work.None,
        };
    }

    private sealed record Sample(
        TimeSpan Real, long Virtual, ProgramThread Thread, TimeSpan Used, int Calls, SystemCall Call, Work Work);
}
