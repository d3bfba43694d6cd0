using System.Globalization;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Snapshots;

/// <summary>The parent, group and session of each process of a host, and of each zombie.</summary>
/// <remarks>
/// A process has its session from its creator. So one whose parent has another is created by a sibling, or by a
/// stand-in for the leader that has ended.
/// </remarks>
internal sealed class SavedFamily
{
    /// <summary>Stands for the keeper, who is the parent of all that have no other. No program has it.</summary>
    private const int Keeper = 0;

    /// <summary>Parents come before their children.</summary>
    private readonly List<Member> _members = [];

    /// <summary>Reads the family.</summary>
    /// <param name="processes">The processes of a host, in the order of their creation.</param>
    /// <exception cref="SnapshotException">It cannot be made again.</exception>
    public SavedFamily(IReadOnlyList<ProgramProcess> processes)
    {
        foreach (var process in processes)
        {
            _members.Add(MemberOf(process.Host.Sandbox, process.Leader!.Tracee, process.Parent?.OwnId ?? Keeper));
            var children = process.Threads.SelectMany(static thread => KernelText.ChildrenOf(thread.Tracee));
            foreach (var id in children.Except(processes.Select(static one => one.Id)))
            {
                var ended = new Tracee(id);
                var status = new WaitStatus(int.Parse(KernelText.FieldsOf(ended)[52], CultureInfo.InvariantCulture));
                if (status.FatalSignal != 0) throw SnapshotException.Of(process, "has a dead child", isPassing: true);
                _members.Add(MemberOf(process.Host.Sandbox, ended, process.OwnId) with { ExitCode = status.ExitCode });
            }
        }

        foreach (var (place, member) in _members.Index())
        {
            var hasGroup = member.Group == member.Session || Find(member.Group)?.Group == member.Group;
            var hasSession = Creator(place) is not null || (Find(member.Session) is null
                && _members.FindIndex(one => one.Session == member.Session) == place);
            if (hasGroup && hasSession) continue;
            throw SnapshotException.Of(
                processes.FirstOrDefault(one => one.OwnId == member.Number) ?? processes[0],
                "is in a group whose leader has left it", isPassing: true);
        }
    }

    /// <summary>Creates the processes, as copies of the keeper.</summary>
    /// <returns>Those that have not ended, by their numbers.</returns>
    public Dictionary<int, Launcher> Restore(Sandbox sandbox)
    {
        var made = new Dictionary<int, Launcher> { [Keeper] = sandbox.Keeper };
        var standIns = new List<(Launcher Parent, long Id)>();
        foreach (var (place, (number, parent, _, session, _)) in _members.Index())
        {
            var creator = Creator(place) ?? session;
            if (!made.ContainsKey(creator))
            {
                Lead(made[creator] = sandbox.Recreate(creator, made[parent], SIGCHLD));
                standIns.Add((made[parent], made[creator].Call(SystemCall.getpid)));
            }

            made[number] = sandbox.Recreate(number, made[creator], SIGCHLD | (creator == parent ? 0 : CLONE_PARENT));
            if (number == session) Lead(made[number]);
        }

        var leadersFirst = _members.OrderBy(static one => one.Group != one.Number);
        foreach (var member in leadersFirst.Where(static one => one.Group != one.Session))
            made[member.Number].Must(SystemCall.setpgid, 0, made[member.Group].Call(SystemCall.getpid));
        made.Remove(Keeper);
        foreach (var number in made.Keys.Order().ToList())
            if (Find(number) is null or { ExitCode: not null } && made.Remove(number, out var ending))
                ending.Exit(Find(number)?.ExitCode ?? 0);
        foreach (var (parent, id) in standIns) parent.Call(SystemCall.wait4, id, 0, WNOHANG, 0);
        return made;
    }

    private static void Lead(Launcher process)
    {
        process.Must(SystemCall.setsid);
        process.SetAction(SIGCHLD, SIG_DFL);
    }

    private static Member MemberOf(Sandbox sandbox, Tracee process, int parent)
    {
        var status = KernelText.StatusOf(process);
        int Own(string line) => sandbox.NumberFor(KernelText.Numbers(status[line])[^1]);
        return new Member(Own("NSpid"), parent, Own("NSpgid"), Own("NSsid"));
    }

    private Member? Find(int number) => _members.Find(member => member.Number == number);

    /// <summary>Gets the number of the process that can create a member; null if none before it can.</summary>
    private int? Creator(int place)
    {
        var (member, earlier) = (_members[place], _members.Take(place));
        var parent = earlier.FirstOrDefault(one => one.Number == member.Parent);
        return parent is null && member.Parent != Keeper ? null
            : member.Number == member.Session || parent?.Session == member.Session ? member.Parent
            : earlier.FirstOrDefault(one => (one.Parent, one.Session) == (member.Parent, member.Session))?.Number;
    }

    /// <summary>A process, with numbers as programs see them, and its exit code if it has ended.</summary>
    private sealed record Member(int Number, int Parent, int Group, int Session, int? ExitCode = null);
}
