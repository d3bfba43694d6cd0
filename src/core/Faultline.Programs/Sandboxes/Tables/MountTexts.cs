using static System.FormattableString;

namespace Faultline.Programs.Sandboxes.Tables;

/// <summary>
/// The files of <c>/proc</c> that would show the mounts, paths and numbers of this machine. Runtimes read them at their
/// start, and a longer line is one read more.
/// </summary>
internal static class MountTexts
{
    private const string Maps = "/proc/PID/maps", Information = "/proc/PID/mountinfo", Uses = "/proc/PID/mountstats";

    public static bool Has(string name) => name is Maps or Information or Uses or "/proc/PID/mounts" or "/proc/mounts";

    /// <summary>Gets the content of one of them.</summary>
    public static string Of(Sandbox sandbox, string name, string real) => name == Maps
        ? RegionText.Of(sandbox, real)
        : string.Concat(MountsOf(sandbox.Table).Select((mount, i) =>
        {
            var (target, type, mode) =
                (mount.Target.Replace(" ", @"\040", StringComparison.Ordinal), mount.Type, mount.Mode);
            var device = sandbox.Table.DeviceOf(mount.Target).Minor;
            return name == Information
                ? Invariant($"{i + 1} {(i == 0 ? 0 : 1)} 0:{device} / {target} {mode} - {type} {type} {mode}\n")
                : name == Uses ? $"device {type} mounted on {target} with fstype {type}\n"
                : $"{type} {target} {type} {mode} 0 0\n";
        }));

    /// <summary>Gets what <c>statfs</c> says of the mount that has a path without links.</summary>
    public static (long Type, bool IsReadOnly) Describe(FileTable table, string path)
    {
        var (_, type, mode) = MountsOf(table).Last(mount => SandboxFiles.IsIn(path, mount.Target.TrimEnd('/')));
        return (type switch
        {
            "overlay" => 0x794c7630,
            "proc" => 0x9fa0,
            "sysfs" => 0x62656572,
            "cgroup2" => 0x63677270,
            "tmpfs" => 0x01021994,
            _ => 0xef53,
        }, mode == "ro");
    }

    private static (string Target, string Type, string Mode)[] MountsOf(FileTable table) =>
    [
        ("/", "overlay", table is Containers.Container { IsReadOnly: true } ? "ro" : "rw"), ("/proc", "proc", "rw"),
        ("/dev", "tmpfs", "rw"), ("/dev/shm", "tmpfs", "rw"), ("/sys", "sysfs", "ro"),
        .. table.HasGroup ? [(Sandbox.GroupFolder, "cgroup2", "ro")] : Array.Empty<(string, string, string)>(),
        .. table.Mounts.Select(static mount => (
            mount.Target, mount.Volume.Mount.Kind == MountKind.Tmpfs ? "tmpfs" : "ext4",
            mount.IsReadOnly ? "ro" : "rw")),
    ];
}
