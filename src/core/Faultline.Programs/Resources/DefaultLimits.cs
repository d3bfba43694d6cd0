using System.Globalization;
using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Resources;

/// <summary>Ends a run before the programs of a host take the memory or the disk of this machine.</summary>
/// <remarks>
/// It looks at what they really use, at intervals of real time. That changes nothing in a run that goes on, and a run
/// that it ends has no verdict.
/// </remarks>
internal sealed class DefaultLimits
{
    /// <summary>The pause after a look is so many times as long as the look.</summary>
    private const int PauseFactor = 100;

    private static readonly TimeSpan MinInterval = TimeSpan.FromMilliseconds(50), MaxInterval = 10 * MinInterval;

    private TimeSpan _due = RealClock.SinceBoot + MinInterval;

    /// <summary>Gets whether it is time to <see cref="Look"/>.</summary>
    public bool IsDue => RealClock.SinceBoot >= _due;

    /// <summary>Gets the error for a limit that is no part of the system under test.</summary>
    /// <param name="who">The program, or what else has reached it.</param>
    /// <param name="host">Its host.</param>
    /// <param name="limit">The limit in words.</param>
    /// <param name="key">The YAML key that raises it.</param>
    public static ProgramException Refusal(string who, ProgramHost host, string limit, string key)
    {
        var isAlone = host.Machine.World.Cluster.Nodes.Count == 0;
        var remedy = host.Machine.LimitSetting(key) is { } setting
            ? $"if that is no bug, raise the limit with {setting}"
            : "let it use less";
        return new($"{who}{(isAlone ? "" : $" on {host.Name}")} reached Faultline's limit of {limit}: {remedy}")
        {
            IsPastLimit = true,
        };
    }

    /// <summary>Looks at hosts whose programs have just run, or still do.</summary>
    /// <exception cref="ProgramException">One has reached a limit.</exception>
    public void Look(params ReadOnlySpan<ProgramHost> hosts)
    {
        var start = RealClock.SinceBoot;
        foreach (var host in hosts)
        {
            CheckMemory(host);
            host.DiskLimit.Check();
        }

        var now = RealClock.SinceBoot;
        var pause = (now - start).Ticks * PauseFactor;
        _due = now + new TimeSpan(Math.Clamp(pause, MinInterval.Ticks, MaxInterval.Ticks));
    }

    /// <summary>This also bounds what a stated limit does not count, such as shared memory.</summary>
    private static void CheckMemory(ProgramHost host)
    {
        var stated = host.Limits.Memory + (host.Limits.Swap ?? 0) ?? 0;
        var limit = HostLimits.DefaultMemory + (2 * stated) + ((long)host.Program.Memory << 20);
        var processes = ProcessFamily.Of(host).DistinctBy(static one => one.Memory).ToList();
        long Resident(ProgramProcess one) => Sum(one, "status", "RssAnon:", "RssShmem:", "VmSwap:");

        // The first sum is quick, but has a shared page once for each process.
        if (processes.Sum(Resident) <= limit
            || processes.Sum(static one => Sum(one, "smaps_rollup", "Pss_Anon:", "Pss_Shmem:", "SwapPss:")) <= limit)
            return;
        var largest = processes.MaxBy(Resident)!;
        throw Refusal(largest.Name, host, $"{HostLimits.Words(limit)} of memory on a host", "mem_limit");
    }

    private static long Sum(ProgramProcess process, string file, params string[] names) => process.Ask(thread =>
        KernelText.Of(thread, file).Split('\n')
            .Select(static line => line.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries))
            .Sum(words => words is [var name, var size, "kB"] && names.Contains(name)
                ? long.Parse(size, CultureInfo.InvariantCulture) << 10
                : 0));
}
