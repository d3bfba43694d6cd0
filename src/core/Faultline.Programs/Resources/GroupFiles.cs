using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using static System.FormattableString;

namespace Faultline.Programs.Resources;

/// <summary>
/// The files of cgroup v2 on a host with a stated limit. The JVM, .NET and Node choose the size of their heaps by them.
/// </summary>
/// <remarks>A sandbox has them as empty files, and <see cref="Files.FixedText"/> gives them their content.</remarks>
internal static class GroupFiles
{
    /// <summary>The content of <c>/proc/cgroups</c>, without which the JVM looks no further.</summary>
    public const string Controllers = "#subsys_name\thierarchy\tnum_cgroups\tenabled\n"
        + "cpuset\t0\t1\t1\ncpu\t0\t1\t1\ncpuacct\t0\t1\t1\nblkio\t0\t1\t1\nmemory\t0\t1\t1\npids\t0\t1\t1\n";

    private static readonly OrderedDictionary<string, Func<ProgramHost, string>> Texts = new()
    {
        ["cgroup.controllers"] = static _ => "cpuset cpu io memory pids",
        ["cpu.max"] = static _ => "max 100000",
        ["cpu.weight"] = static _ => "100",
        ["memory.current"] = static host => Text(Used(host)),
        ["memory.high"] = static _ => Text(null),
        ["memory.low"] = static _ => Text(0),
        ["memory.max"] = static host => Text(host.Limits.Memory),
        ["memory.min"] = static _ => Text(0),
        ["memory.stat"] = static host => Invariant($"anon {Used(host)}\nfile 0\ninactive_file 0\nactive_file 0"),
        ["memory.swap.current"] = static _ => Text(0),
        ["memory.swap.max"] = static host => Text(host.Limits.Memory is null ? null : host.Limits.Swap),
        ["pids.current"] = static host => Text(host.ProcessLimit.Count()),
        ["pids.max"] = static host => Text(host.Limits.Processes),
    };

    public static IEnumerable<string> Paths => Texts.Keys.Select(static name => $"{Sandbox.GroupFolder}/{name}");

    /// <summary>Gets whether a full path names one of them.</summary>
    public static bool Has(string path) =>
        Path.GetDirectoryName(path) == Sandbox.GroupFolder && Texts.ContainsKey(Path.GetFileName(path));

    /// <summary>Gets the content of one of them.</summary>
    public static string Text(ProgramHost host, string path) => Texts[Path.GetFileName(path)](host) + '\n';

    private static string Text(long? number) => number is null ? "max" : Invariant($"{number}");

    /// <summary>Whole MiB, because single pages differ between CPUs. Without a limit, no count would repeat.</summary>
    private static long Used(ProgramHost host) =>
        host.OomKiller is null ? 0 : new ChargedMemory(host).Total >> 20 << 20;
}
