namespace Faultline.Programs.Tracing;

/// <summary>Says what to change on a machine that does not allow what programs need.</summary>
internal static class Permissions
{
    /// <summary>The files that engines add to a container.</summary>
    public static readonly string[] ContainerMarks = ["/.dockerenv", "/run/.containerenv"];

    /// <summary>Settings that can keep ordinary users from creating namespaces, with the value that does and one that does not.</summary>
    private static readonly (string Name, string Refuses, string Allows)[] Settings =
    [
        ("kernel.unprivileged_userns_clone", "0", "1"),
        ("kernel.apparmor_restrict_unprivileged_userns", "1", "0"),
        ("user.max_user_namespaces", "0", "10000"),
    ];

    /// <summary>Gets what to do where the kernel refuses a sandbox.</summary>
    public static string RemedyForSandbox => Array.Exists(ContainerMarks, File.Exists)
        ? "start this container with `docker run --privileged`"
        : Array.Find(Settings, static setting => Read(setting.Name) == setting.Refuses) is { Name: { } name } refusing
            ? $"run `sudo sysctl {name}={refusing.Allows}`, or use root"
            : "use root, or allow user namespaces";

    /// <summary>Gets what to do where the kernel refuses to trace.</summary>
    /// <param name="error">The error number of <c>ptrace</c>.</param>
    public static string RemedyForTracing(int error) => error == ENOSYS
        ? "it has no ptrace, as in a container for another CPU: use an image for this machine's own CPU, "
            + "such as linux/arm64 on a Mac with Apple silicon"
        : Read("kernel.yama.ptrace_scope") is { } scope and not ("0" or "1")
        ? $"kernel.yama.ptrace_scope is {scope}, and 1 is needed: change it in /etc/sysctl.d, and start the machine again"
        : "allow ptrace: another debugger, or a rule of this container, may keep it from this process";

    private static string? Read(string setting)
    {
        var path = "/proc/sys/" + setting.Replace('.', '/');
        return File.Exists(path) ? File.ReadAllText(path).Trim() : null;
    }
}
