using System.Globalization;
using Faultline.Programs.Machines;

namespace Faultline.Programs.Sandboxes.Emulation;

/// <summary>What programs see of <c>/proc</c> and <c>/dev</c>: their own processes with their own numbers, and harmless devices.</summary>
/// <param name="processes">The processes of the sandbox.</param>
internal sealed class KernelFiles(ProcessNumbers processes)
{
    private const string Processes = "/proc";

    /// <summary>Gets or sets whether the sandbox has its own folder for a cgroup, in place of an empty one.</summary>
    public bool HasGroup { get; set; }

    /// <summary>Gets whether a path is about a process, so that it is no file of this machine.</summary>
    public static bool IsOfProcess(string path) => path.Split('/') is ["", "proc", [>= '1' and <= '9', ..], ..];

    /// <summary>Reads a link that depends on who reads it; null for any other.</summary>
    public static string? Read(ProgramThread thread, string link) => link switch
    {
        "/proc/self" => Text(thread.Process.OwnId),
        "/proc/thread-self" => $"{Text(thread.Process.OwnId)}/task/{Text(thread.OwnId)}",
        _ => null,
    };

    /// <summary>Gets the real name of an entry; null if programs do not see it.</summary>
    /// <param name="thread">Who names it; null for the tracer.</param>
    /// <param name="folder">The real path of its folder.</param>
    /// <param name="name">Its name in the sandbox.</param>
    /// <param name="followsLink">Whether a link is followed.</param>
    public string? RealName(ProgramThread? thread, string folder, string name, bool followsLink) => folder switch
    {
        Sandbox.GroupFolder when !HasGroup => null,
        Processes when thread is null => null,
        Processes when followsLink && name is "self" or "thread-self" => Text(name == "self" ? thread.Process.Id : thread.Tracee.Id),
        _ when HasNumbers(folder) && int.TryParse(name, out var own) => processes.Find(own) is { } real ? Text(real) : null,
        _ => name,
    };

    /// <summary>Gets the path that programs see for a real one.</summary>
    public string OwnPath(string real)
    {
        if (!IsOfProcess(real)) return real;
        var names = real.Split('/');
        names[2] = OwnName(names[2]);
        if (names is [_, _, _, "task", var thread, ..]) names[4] = OwnName(thread);
        return string.Join('/', names);
    }

    /// <summary>Gets the entries that programs see in a real folder; null if they see those that it has.</summary>
    public string[]? Entries(string folder) => folder == DeviceFolder.Top ? DeviceFolder.Names
        : folder == Sandbox.GroupFolder && !HasGroup ? []
        : HasNumbers(folder) ? [.. Directory.GetDirectories(folder).Select(OwnNumber).OfType<int>().Order().Select(Text)]
        : null;

    /// <summary>Gets whether a folder has an entry for each process or thread.</summary>
    public static bool HasNumbers(string folder) => folder.Split('/') is ["", "proc"] or ["", "proc", _, "task"];

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);

    private string OwnName(string real) => Text(OwnNumber(real) ?? 0);

    private int? OwnNumber(string path) =>
        int.TryParse(Path.GetFileName(path), out var real) && processes.Own(real) is var own && processes.Find(own) == real ? own : null;
}
