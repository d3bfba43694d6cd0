using System.Runtime.InteropServices;
using Faultline.Programs.Processors;

namespace Faultline.Programs.Tracing;

/// <summary>Lets the kernel stop a program at the system calls that the simulation answers. All others run at full speed.</summary>
internal static class CallFilter
{
    private const ushort Load = 0x20;
    private const ushort JumpIfEqual = 0x15;
    private const ushort JumpIfAbove = 0x25;
    private const ushort JumpIfAnySet = 0x45;
    private const ushort Return = 0x06;

    private const uint Allow = 0x7fff0000;
    private const uint Trace = 0x7ff00000;
    private const uint NotImplemented = 0x00050000 | 38;

    private const uint Architecture = 4;

    /// <summary>Where the filter finds the lower half of the third argument: for memory, what may be done with it.</summary>
    private const uint ThirdArgument = 32;
    private const uint Executable = 4;

    private static readonly int[] Answered =
    [
        SystemCall.Read, SystemCall.Write, SystemCall.Open, SystemCall.Close, SystemCall.Poll, SystemCall.Control,
        SystemCall.ReadBlocks, SystemCall.WriteBlocks, SystemCall.Pipe, SystemCall.Select, SystemCall.Yield,
        SystemCall.Duplicate, SystemCall.DuplicateTo, SystemCall.Pause, SystemCall.Sleep, SystemCall.GetIntervalTimer,
        SystemCall.Alarm, SystemCall.SetIntervalTimer, SystemCall.SendFile, SystemCall.Socket, SystemCall.Connect,
        SystemCall.Accept, SystemCall.SendTo, SystemCall.ReceiveFrom, SystemCall.SendMessage,
        SystemCall.ReceiveMessage, SystemCall.Shutdown, SystemCall.Bind, SystemCall.Listen, SystemCall.GetSocketName,
        SystemCall.GetPeerName, SystemCall.SocketPair, SystemCall.SetSocketOption, SystemCall.GetSocketOption,
        SystemCall.Clone, SystemCall.Fork, SystemCall.VFork, SystemCall.Execute, SystemCall.Exit,
        SystemCall.WaitProcess, SystemCall.Kill, SystemCall.DescriptorControl, SystemCall.GetTimeOfDay,
        SystemCall.GetUsage, SystemCall.SystemInformation, SystemCall.Times, SystemCall.WaitSignal,
        SystemCall.QueueSignal, SystemCall.SuspendForSignal, SystemCall.KillThread, SystemCall.Time, SystemCall.Futex,
        SystemCall.SetProcessors, SystemCall.GetProcessors, SystemCall.CreateReadinessList,
        SystemCall.SetThreadAddress, SystemCall.CreateTimer, SystemCall.SetTimer, SystemCall.GetTimer,
        SystemCall.GetTimerOverrun, SystemCall.DeleteTimer, SystemCall.GetClock, SystemCall.SleepOnClock,
        SystemCall.ExitGroup, SystemCall.AwaitReadiness, SystemCall.ChangeReadiness, SystemCall.KillThreadOf,
        SystemCall.WaitId, SystemCall.OpenAt, SystemCall.SelectWithMask, SystemCall.PollWithMask, SystemCall.Splice,
        SystemCall.AwaitReadinessWithMask, SystemCall.SignalFile, SystemCall.CreateTimerFile, SystemCall.EventCounter,
        SystemCall.SetTimerFile, SystemCall.GetTimerFile, SystemCall.AcceptWithFlags, SystemCall.SignalFileWithFlags,
        SystemCall.EventCounterWithFlags, SystemCall.CreateReadinessListWithFlags, SystemCall.DuplicateToWithFlags,
        SystemCall.PipeWithFlags, SystemCall.QueueThreadSignal, SystemCall.GetProcessor, SystemCall.GetRandom,
        SystemCall.CloseRange, SystemCall.WriteAt, SystemCall.WriteBlocksAt, SystemCall.Sync, SystemCall.SyncContent, SystemCall.SyncAll,
        SystemCall.SyncDisk, SystemCall.Truncate, SystemCall.Allocate, SystemCall.Rename, SystemCall.RenameAt, SystemCall.RenameAtWithFlags,
        SystemCall.TruncateAtPath, SystemCall.Create, SystemCall.MakeFolder, SystemCall.MakeFolderAt, SystemCall.RemoveFolder,
        SystemCall.Remove, SystemCall.RemoveAt, SystemCall.MakeNode, SystemCall.MakeNodeAt, SystemCall.AddName, SystemCall.AddNameAt,
        SystemCall.Link, SystemCall.LinkAt, SystemCall.SetFileTime, SystemCall.SetFileTimes, SystemCall.SetFileTimesAt,
        SystemCall.SetFileTimesExactly,
    ];

    /// <summary>Calls that every program can do without: it then takes an older one.</summary>
    private static readonly int[] Missing =
    [
        SystemCall.CloneWithStructure, SystemCall.RestartableSequence, SystemCall.SetUpRing,
        SystemCall.OpenProcessFile, SystemCall.PerformanceCounters, SystemCall.ReceiveMessages, SystemCall.SendMessages,
        SystemCall.CopyRange, SystemCall.WriteBlocksAtWithFlags,
    ];

    /// <summary>Gets the instructions of the filter that the simulation needs.</summary>
    public static byte[] Code { get; } = Create([], []);

    /// <summary>Gets whether a call is one at which the simulation needs a stop.</summary>
    public static bool Selects(in Registers call) =>
        call.Call == SystemCall.Map ? (call.Arguments[2] & Executable) != 0 : Answered.Contains(call.Call);

    /// <summary>Gets the instructions of a filter with further calls.</summary>
    /// <param name="traced">Those at which a program stops too.</param>
    /// <param name="refused">Those that are missing too.</param>
    public static byte[] Create(IEnumerable<int> traced, IEnumerable<int> refused)
    {
        // Calls for 32 bits have other numbers, and later ones than we know could do anything.
        List<Instruction> code =
        [
            new(Load, 0, 0, Architecture), new(JumpIfEqual, 0, 2, Processor.Own.Layout.Architecture), new(Load, 0, 0, 0),
            new(JumpIfAbove, 0, 1, SystemCall.AccessAtWithFlags), new(Return, 0, 0, NotImplemented),
        ];
        foreach (var call in Numbers(Answered.Union(traced))) code.AddRange([new(JumpIfEqual, 0, 1, call), new(Return, 0, 0, Trace)]);
        foreach (var call in Numbers(Missing.Union(refused)))
            code.AddRange([new(JumpIfEqual, 0, 1, call), new(Return, 0, 0, NotImplemented)]);

        // New code can read the processor's cycle counter.
        var maps = Numbers([SystemCall.Protect, SystemCall.Map]);
        code.AddRange(
        [
            new(JumpIfEqual, 1, 0, maps[0]), new(JumpIfEqual, 0, 3, maps[1]), new(Load, 0, 0, ThirdArgument),
            new(JumpIfAnySet, 0, 1, Executable), new(Return, 0, 0, Trace), new(Return, 0, 0, Allow),
        ]);
        return MemoryMarshal.AsBytes(CollectionsMarshal.AsSpan(code)).ToArray();
    }

    /// <summary>Gets the numbers of those calls that this processor has.</summary>
    private static uint[] Numbers(IEnumerable<int> calls) =>
        [.. calls.Select(Processor.Own.NumberOf).OfType<int>().Select(static number => (uint)number)];

    /// <summary>An instruction of the kernel's packet filter.</summary>
    private readonly record struct Instruction(ushort Code, byte WhenTrue, byte WhenFalse, uint Value);
}
