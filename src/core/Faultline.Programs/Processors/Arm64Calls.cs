using static Faultline.Programs.Tracing.SystemCall;

namespace Faultline.Programs.Processors;

/// <summary>Numbers of system calls on Arm64, which lacks the old ones that a newer one can replace.</summary>
internal static class Arm64Calls
{
    private static readonly (int Call, int Number)[] All =
    [
        (SetAttributeAtPath, 5), (SetAttributeOfLink, 6), (SetAttribute, 7), (GetAttributeAtPath, 8), (GetAttributeOfLink, 9),
        (ListAttributesAtPath, 11), (ListAttributesOfLink, 12), (RemoveAttributeAtPath, 14), (RemoveAttributeOfLink, 15),
        (RemoveAttribute, 16), (GetFolder, 17), (EventCounterWithFlags, 19), (CreateReadinessListWithFlags, 20), (ChangeReadiness, 21),
        (AwaitReadinessWithMask, 22), (Duplicate, 23), (DuplicateToWithFlags, 24), (DescriptorControl, 25), (Watch, 27), (Control, 29),
        (SetDiskPriority, 30), (GetDiskPriority, 31), (MakeNodeAt, 33), (MakeFolderAt, 34), (RemoveAt, 35), (LinkAt, 36), (AddNameAt, 37),
        (RenameAt, 38), (Mount, 40), (GetDiskStateAtPath, 43), (GetDiskState, 44), (TruncateAtPath, 45), (Truncate, 46), (Allocate, 47),
        (AccessAt, 48), (ChangeFolder, 49), (ChangeRoot, 51), (ChangeMode, 52), (ChangeModeAt, 53), (ChangeOwnerAt, 54), (ChangeOwner, 55),
        (OpenAt, 56), (Close, 57), (PipeWithFlags, 59), (Read, 63), (Write, 64), (ReadBlocks, 65), (WriteBlocks, 66), (WriteAt, 68),
        (WriteBlocksAt, 70), (SendFile, 71), (SelectWithMask, 72), (PollWithMask, 73), (SignalFileWithFlags, 74), (Splice, 76),
        (ReadLinkAt, 78), (GetFileStateAt, 79), (GetOpenFileState, 80), (SyncAll, 81), (Sync, 82), (SyncContent, 83),
        (CreateTimerFile, 85), (SetTimerFile, 86), (GetTimerFile, 87), (SetFileTimesExactly, 88), (GetRights, 90), (SetRights, 91),
        (Personality, 92), (Exit, 93), (ExitGroup, 94), (WaitId, 95), (SetThreadAddress, 96), (Unshare, 97), (Futex, 98), (Sleep, 101),
        (GetIntervalTimer, 102), (SetIntervalTimer, 103), (CreateTimer, 107), (GetTimer, 108), (GetTimerOverrun, 109), (SetTimer, 110),
        (DeleteTimer, 111), (GetClock, 113), (GetClockStep, 114), (SleepOnClock, 115), (Trace, 117), (SetSchedulePriority, 118),
        (SetScheduler, 119), (GetScheduler, 120), (GetSchedulePriority, 121), (SetProcessors, 122), (GetProcessors, 123), (Yield, 124),
        (Kill, 129), (KillThread, 130), (KillThreadOf, 131), (SuspendForSignal, 133), (SetSignalAction, 134), (WaitSignal, 137),
        (QueueSignal, 138), (SetPriority, 140), (GetPriority, 141), (SetTwoGroups, 143), (SetGroup, 144), (SetTwoUsers, 145),
        (SetUser, 146), (SetAllUsers, 147), (AllUsers, 148), (SetAllGroups, 149), (AllGroups, 150), (Times, 153), (SetProcessGroup, 154),
        (GetProcessGroup, 155), (GetSession, 156), (NewSession, 157), (SetOtherGroups, 159), (SystemName, 160), (SetHostName, 161),
        (SetLimit, 164), (GetUsage, 165), (ProcessControl, 167), (GetProcessor, 168), (GetTimeOfDay, 169), (OwnProcess, 172),
        (ParentProcess, 173), (User, 174), (EffectiveUser, 175), (Group, 176), (EffectiveGroup, 177), (OwnThread, 178),
        (SystemInformation, 179), (OpenMessageQueue, 180), (GetMessageQueue, 186), (GetSemaphores, 190), (GetSegment, 194),
        (ControlSegment, 195), (AttachSegment, 196), (DetachSegment, 197), (Socket, 198), (SocketPair, 199), (Bind, 200), (Listen, 201),
        (Accept, 202), (Connect, 203), (GetSocketName, 204), (GetPeerName, 205), (SendTo, 206), (ReceiveFrom, 207), (SetSocketOption, 208),
        (GetSocketOption, 209), (Shutdown, 210), (SendMessage, 211), (ReceiveMessage, 212), (SetHeapEnd, 214), (Unmap, 215), (Remap, 216),
        (Clone, 220), (Execute, 221), (Map, 222), (Protect, 226), (QueueThreadSignal, 240), (PerformanceCounters, 241),
        (AcceptWithFlags, 242), (ReceiveMessages, 243), (WaitProcess, 260), (ChangeLimit, 261), (GetFileHandle, 264), (SyncDisk, 267),
        (SendMessages, 269), (ReadProcess, 270), (WriteProcess, 271), (SetSchedule, 274), (GetSchedule, 275), (RenameAtWithFlags, 276),
        (Filter, 277), (GetRandom, 278), (OpenMemory, 279), (ExecuteAt, 281), (CopyRange, 285), (WriteBlocksAtWithFlags, 287),
        (GetFullFileState, 291), (RestartableSequence, 293), (SignalProcessFile, 424), (SetUpRing, 425), (OpenProcessFile, 434),
        (CloneWithStructure, 435), (CloseRange, 436), (OpenInside, 437), (AccessAtWithFlags, 439), (ChangeMounts, 442),
    ];

    /// <summary>Gets the number for each <see cref="Tracing.SystemCall"/>.</summary>
    public static Dictionary<int, int> Numbers { get; } = All.ToDictionary();

    /// <summary>Gets the <see cref="Tracing.SystemCall"/> for each number.</summary>
    public static Dictionary<int, int> Calls { get; } = All.ToDictionary(static pair => pair.Number, static pair => pair.Call);
}
