using Faultline.Programs.Ipc;
using static Faultline.Programs.Calls.Support;
using static Faultline.Programs.Linux.SystemCall;

namespace Faultline.Programs.Calls.Table;

/// <summary>
/// The rows of the <see cref="SystemCallTable"/> for descriptors: reading, writing, waiting, locks and queues.
/// </summary>
internal static class DescriptorRows
{
    private const string Opens =
        "Counters in `/proc` and `/sys` are fixed. Such a file keeps the content that it had when it was opened.";
    private const string Polls = "Rare files of the kernel, such as `userfaultfd`, are always ready.";
    private const string Lists = "No command lists all objects. They outlast a power loss.";
    private const string Random = "On `/dev/urandom` it gives real random bytes.";

    public static readonly SystemCallRow[] All =
    [
        new(read, 0, 63, Partial, FileCalls.Read, Note: "A terminal ignores `VMIN` and `VTIME`."),
        new(write, 1, 64, Full, FileCalls.Write),
        new(open, 2, null, Partial, OpenCalls.Open, Emulated.Paths, Opens),
        new(close, 3, 57, Full, FileCalls.Close),
        new(poll, 7, null, Partial, ReadinessCalls.Poll, Note: Polls),
        new(lseek, 8, 62, Kernel),
        new(ioctl, 16, 29, Partial, ControlCalls.Ioctl,
            Note: "Simulated files know `FIONBIO`, `FIONREAD`, `FIOASYNC`, `FIOCLEX` and `FIONCLEX`."),
        new(pread64, 17, 67, Kernel, DiskCalls.Read, Note: Random),
        new(readv, 19, 65, Partial, FileCalls.Read, Note: "As `read`."),
        new(writev, 20, 66, Full, FileCalls.Write),
        new(pipe, 22, null, Full, FileCalls.Pipe),
        new(select, 23, null, Partial, ReadinessCalls.Select, Note: Polls),
        new(shmget, 29, 194, Kernel, Emulated: Emulated.Segments),
        new(shmat, 30, 196, Kernel, Emulated: Emulated.Segments),
        new(shmctl, 31, 195, Kernel, Emulated: Emulated.Segments),
        new(dup, 32, 23, Full, FileCalls.Dup),
        new(dup2, 33, null, Full, FileCalls.Dup),
        new(sendfile, 40, 71, Full, SpliceCalls.Sendfile),
        new(semget, 64, 190, Full, SemaphoreSet.Semget),
        new(semop, 65, 193, Full, SemaphoreSet.Semop),
        new(semctl, 66, 191, Partial, SemaphoreSet.Semctl, Note: Lists),
        new(shmdt, 67, 197, Kernel),
        new(msgget, 68, 186, Full, MessageQueue.Msgget),
        new(msgsnd, 69, 189, Full, MessageQueue.Msgsnd),
        new(msgrcv, 70, 188, Partial, MessageQueue.Msgrcv, Note: "No `MSG_COPY`."),
        new(msgctl, 71, 187, Partial, MessageQueue.Msgctl, Note: Lists),
        new(fcntl, 72, 25, Partial, ControlCalls.Fcntl, Emulated.Numbers,
            Note: "No `F_SETLEASE` under disk faults, and no lease is taken away. `O_ASYNC` gives no `si_fd`."),
        new(flock, 73, 32, Full, LockCalls.Flock),
        new(epoll_create, 213, null, Full, ReadinessCalls.EpollCreate),
        new(epoll_ctl_old, 214, null, Kernel),
        new(epoll_wait_old, 215, null, Kernel),
        new(semtimedop, 220, 192, Full, SemaphoreSet.Semop),
        new(epoll_wait, 232, null, Full, ReadinessCalls.EpollWait),
        new(epoll_ctl, 233, 21, Partial, ReadinessCalls.EpollCtl,
            Note: "Files in `/proc` and `/sys`, and rare files of the kernel, fail with `EPERM`."),
        new(mq_open, 240, 180, Full, NamedQueue.Open),
        new(mq_unlink, 241, 181, Full, NamedQueue.Unlink),
        new(mq_timedsend, 242, 182, Full, NamedQueue.Send),
        new(mq_timedreceive, 243, 183, Full, NamedQueue.Receive),
        new(mq_notify, 244, 184, Missing),
        new(mq_getsetattr, 245, 185, Full, NamedQueue.GetAndSetAttributes),
        new(inotify_init, 253, null, Full, WatchCalls.Init),
        new(inotify_add_watch, 254, 27, Partial, WatchCalls.AddWatch,
            Note: "Not in `/dev`, `/proc` and `/sys`. Faults of disks, and the emulated sandbox, can add events."),
        new(inotify_rm_watch, 255, 28, Full, WatchCalls.RemoveWatch),
        new(openat, 257, 56, Partial, OpenCalls.Openat, Emulated.Paths, Opens),
        new(pselect6, 270, 72, Partial, ReadinessCalls.Select, Note: Polls),
        new(ppoll, 271, 73, Partial, ReadinessCalls.Poll, Note: Polls),
        new(splice, 275, 76, Partial, SpliceCalls.Splice, Note: "From the standard input only to a pipe."),
        new(tee, 276, 77, Partial, SpliceCalls.Tee, Note: "Not from the standard input."),
        new(vmsplice, 278, 75, Partial, SpliceCalls.Vmsplice, Note: "Copies the bytes."),
        new(epoll_pwait, 281, 22, Full, ReadinessCalls.EpollWait),
        new(eventfd, 284, null, Full, FileCalls.Eventfd),
        new(eventfd2, 290, 19, Full, FileCalls.Eventfd),
        new(epoll_create1, 291, 20, Full, ReadinessCalls.EpollCreate),
        new(dup3, 292, 24, Full, FileCalls.Dup),
        new(pipe2, 293, 59, Full, FileCalls.Pipe),
        new(inotify_init1, 294, 26, Full, WatchCalls.Init),
        new(preadv, 295, 69, Kernel, DiskCalls.Read, Note: Random),
        new(fanotify_init, 300, 262, Missing),
        new(fanotify_mark, 301, 263, Missing),
        new(getrandom, 318, 278, Full, FileCalls.Getrandom),
        new(memfd_create, 319, 279, Kernel),
        new(preadv2, 327, 286, Partial, FileCalls.Preadv2, Note: "As `read`."),
        new(close_range, 436, 436, Full, FileCalls.CloseRange),
        new(openat2, 437, 437, Missing),
        new(epoll_pwait2, 441, 441, Full, ReadinessCalls.EpollWait),
        new(memfd_secret, 447, 447, Missing),
    ];
}
