using Faultline.Programs.Machines;
using Faultline.Programs.Processors;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Sandboxes.Emulation;

/// <summary>Numbers the processes and threads of a sandbox from 1. No number leads to another process of this machine.</summary>
internal sealed class ProcessNumbers
{
    /// <summary>The kernel gives no process this number.</summary>
    private const int Nobody = int.MaxValue;

    private const int SetsForCreator = 0x100000;
    private const int SetsForCreated = 0x1000000;
    private const int SetOwner = 8;
    private const int OwnProcessorTime = 3;

    /// <summary>Which arguments of a call are numbers of processes, threads or groups, and whether its result is one.</summary>
    private static readonly Dictionary<int, (int[] Arguments, bool Returns)> Uses = new()
    {
        [SystemCall.OwnProcess] = ([], true),
        [SystemCall.OwnThread] = ([], true),
        [SystemCall.ParentProcess] = ([], true),
        [SystemCall.OwnProcessGroup] = ([], true),
        [SystemCall.NewSession] = ([], true),
        [SystemCall.SetThreadAddress] = ([], true),
        [SystemCall.GetProcessGroup] = ([0], true),
        [SystemCall.GetSession] = ([0], true),
        [SystemCall.WaitProcess] = ([0], true),
        [SystemCall.WaitId] = ([1], false),
        [SystemCall.SetProcessGroup] = ([0, 1], false),
        [SystemCall.Kill] = ([0], false),
        [SystemCall.KillThread] = ([0], false),
        [SystemCall.KillThreadOf] = ([0, 1], false),
        [SystemCall.QueueSignal] = ([0], false),
        [SystemCall.QueueThreadSignal] = ([0, 1], false),
        [SystemCall.ChangeLimit] = ([0], false),
        [SystemCall.GetScheduler] = ([0], false),
        [SystemCall.SetScheduler] = ([0], false),
        [SystemCall.GetSchedule] = ([0], false),
        [SystemCall.SetSchedule] = ([0], false),
        [SystemCall.GetSchedulePriority] = ([0], false),
        [SystemCall.SetSchedulePriority] = ([0], false),
        [SystemCall.GetPriority] = ([1], false),
        [SystemCall.SetPriority] = ([1], false),
        [SystemCall.GetDiskPriority] = ([1], false),
        [SystemCall.SetDiskPriority] = ([1], false),
    };

    private readonly List<int> _real = [];
    private readonly Dictionary<int, int> _own = [];

    /// <summary>The threads whose call has created another one and not returned yet, with its number.</summary>
    private readonly Dictionary<ProgramThread, int> _creators = [];

    public static int[] Calls => [.. Uses.Keys.Order(), SystemCall.GetClockStep, SystemCall.GetRights, SystemCall.SetRights];

    /// <summary>Gives a new thread the next number.</summary>
    public int Add(Tracee thread)
    {
        _real.Add(thread.Id);
        return _own[thread.Id] = _real.Count;
    }

    /// <summary>Gives a thread that another one has created the next number, also where the kernel has written the real one.</summary>
    public void Add(ProgramThread creator, Tracee created, int flags)
    {
        var number = _creators[creator] = Add(created);
        if ((flags & SetsForCreator) != 0) creator.Tracee.Write(creator.Arguments[2], number);
        if ((flags & SetsForCreated) != 0) created.Write(creator.Arguments[Processor.Own.Layout.ThreadAddress], number);
    }

    /// <summary>Lets a thread that has created another one learn its number.</summary>
    public void FinishCreation(ProgramThread thread)
    {
        if (!_creators.Remove(thread, out var number) || !thread.Tracee.FinishCall()) return;
        thread.Tracee.Registers.Result = number;
        thread.Tracee.WriteRegisters();
    }

    /// <summary>Gets the number that programs see; 0 for a process outside.</summary>
    public int Own(int real) => _own.GetValueOrDefault(real);

    /// <summary>Gets the kernel's number of a thread that still exists; null for none.</summary>
    public int? Find(int own) => Real(own) is var real and not Nobody && IsOurs(real) ? real : null;

    public long? Answer(KernelCall call)
    {
        switch (call.Number)
        {
            case SystemCall.Kill when call.Int(0) == -1:
                foreach (var other in Others(call.Thread.Process)) _ = Libc.Kill(other.Id, call.Int(1));
                return 0;
            case SystemCall.DescriptorControl when call.Int(1) == SetOwner:
                return Run(call, [2]);
            case SystemCall.GetClockStep when call.Int(0) < 0:
                // The clock of a thread has the thread's number in its own.
                call.Arguments[0] = OwnProcessorTime;
                return call.Run();
            case SystemCall.GetRights or SystemCall.SetRights:
                var place = call.Arguments[0] + sizeof(int);
                var asked = call.Tracee.Read<int>(place);
                call.Tracee.Write(place, Translate(call, asked));
                var result = call.Run();
                call.Tracee.Write(place, asked);
                return result;
            case var number when Uses.TryGetValue(number, out var use):
                result = Run(call, use.Arguments);
                if (number == SystemCall.WaitId && result == 0) TranslateChild(call.Tracee, call.Arguments[2]);
                return use.Returns && result > 0 ? Own((int)result) : result;
            default:
                return null;
        }
    }

    /// <summary>Ends all processes.</summary>
    public void KillAll()
    {
        // The first thread of a process ends only when the later ones have been waited for.
        var dying = _real.Select(static id => new Tracee(id)).Reverse().Where(static thread => thread.Kill()).ToList();
        foreach (var thread in dying)
        {
            while (thread.Wait(out var status) is var found && (found == 0 || (found > 0 && !status.HasEnded))) continue;
        }
    }

    private static IEnumerable<ProgramProcess> Others(ProgramProcess process) => process.Machine.Threads
        .Select(static thread => thread.Process).Distinct().Where(other => other != process && other.Host == process.Host);

    /// <summary>Once a thread has ended and been waited for, any process of this machine can get its number.</summary>
    private bool IsOurs(int real)
    {
        try
        {
            var thread = new Tracee(real);
            return thread.ReadOwnNumber("TracerPid:") == Libc.Call(SystemCall.OwnThread) || _own.ContainsKey(thread.ReadOwnNumber("PPid:"));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    private int Real(int own) => own > 0 && own <= _real.Count && Own(_real[own - 1]) == own ? _real[own - 1] : Nobody;

    private long Run(KernelCall call, int[] arguments)
    {
        foreach (var argument in arguments) call.Arguments[argument] = (ulong)Translate(call, call.Int(argument));
        return call.Run();
    }

    /// <summary>0 means the caller, -1 everybody, and less a group. A group outlives the process whose number it has.</summary>
    private int Translate(KernelCall call, int own)
    {
        if (own is 0 or -1) return own;
        var (real, process) = (Real(own < 0 ? -own : own), call.Thread.Process);
        var exists = real == process.Id || real == call.Tracee.Id || call.Number is SystemCall.WaitProcess or SystemCall.WaitId
            || (real != Nobody && IsOurs(real))
            || (own < 0 && Others(process).Append(process).Any(other => other.Leader!.Tracee.ReadOwnNumber("NSpgid:") == real));
        return Math.Sign(own) * (exists ? real : Nobody);
    }

    private void TranslateChild(Tracee thread, ulong address)
    {
        var child = thread.Read<SignalInformation>(address);
        thread.Write(address, child with { Sender = Own(child.Sender) });
    }
}
