using System.Runtime.InteropServices;
using Faultline.Programs.Calls;
using Faultline.Programs.Processors;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;
using Microsoft.Win32.SafeHandles;

namespace Faultline.Programs.Live;

/// <summary>Lets the tracer wait for files and for a time, while it waits for its threads.</summary>
/// <remarks>
/// Linux has no call that does both. So a traced process waits for the files, and stops when one of them is ready.
/// </remarks>
internal sealed unsafe class Doorbell : IDisposable
{
    private const int MaxEvents = 64;

    private static readonly int EventSize = Processor.Own.Layout.EventSize;

    private readonly Launcher _sleeper = new();
    private readonly Dictionary<long, (SafeHandle File, Action Ready)> _watched = [];
    private readonly SafeFileHandle _list;
    private readonly SafeFileHandle _timer = OwnCalls.Open(SystemCall.timerfd_create, CLOCK_MONOTONIC, O_CLOEXEC);
    private readonly long _request;
    private readonly ulong _instruction;
    private long _due;
    private bool _isSet;

    public Doorbell()
    {
        var list = _sleeper.Must(SystemCall.epoll_create1, 0);
        (_list, _request) = (_sleeper.Share(list), _sleeper.Put((int)list, (int)POLLIN));
        Watch(_timer, static () => { }, isEdge: true);
        _sleeper.Process.Blocked = ulong.MaxValue;
        _sleeper.Process.ReadRegisters();
        _instruction = _sleeper.Process.Registers.Next;
        _sleeper.Process.WriteCode(_instruction, Processor.Own.CallInstruction);
    }

    /// <summary>Gets the number of the thread whose stop means that it has rung.</summary>
    public int Id => _sleeper.Process.Id;

    /// <summary>Watches a file until that is closed.</summary>
    /// <param name="file">The file, which never waits.</param>
    /// <param name="ready">Is called while the file can be read.</param>
    /// <param name="isEdge">Whether it is called only after a change, also if the file can be written.</param>
    public void Watch(SafeHandle file, Action ready, bool isEdge = false)
    {
        var wanted = stackalloc byte[EventSize];
        *(uint*)wanted = (uint)POLLIN | (isEdge ? (uint)POLLOUT | EPOLLET : 0);
        *(long*)(wanted + EventSize - sizeof(long)) = file.Number;
        Launcher.Check(
            OwnCalls.Try(SystemCall.epoll_ctl, _list.Number, EPOLL_CTL_ADD, file.Number, (long)wanted),
            "a file cannot be watched");
        _watched[file.Number] = (file, ready);
    }

    /// <summary>Lets it ring at the latest at a time of the monotonic clock, in nanoseconds.</summary>
    public void Set(long time)
    {
        var due = new TimerValue(default, TimeValue.Nanoseconds(time));
        if (time != _due) OwnCalls.Try(SystemCall.timerfd_settime, _timer.Number, TFD_TIMER_ABSTIME, (long)&due);
        _due = time;
        if (_isSet) return;
        var process = _sleeper.Process;
        process.Registers.Next = _instruction;
        process.Registers.Prepare(SystemCall.ppoll, CallArguments.Of([_request, 1]));
        process.WriteRegisters();
        if (!process.FinishCall()) throw new ProgramException("a process of Faultline has been killed");
        process.Resume(toResult: true);
        _isSet = true;
    }

    /// <summary>It has rung: tells of the files that are ready.</summary>
    public void Answer()
    {
        (_isSet, _due) = (false, 0);
        var events = stackalloc byte[MaxEvents * EventSize];
        var count = OwnCalls.Try(SystemCall.epoll_pwait, _list.Number, (long)events, MaxEvents);
        for (var i = 1; i <= count; i++)
        {
            var (file, ready) = _watched[*(long*)(events + (i * EventSize) - sizeof(long))];
            if (!file.IsClosed) ready();
        }
    }

    public void Dispose()
    {
        if (_sleeper.Process.Kill())
        {
            while (!_sleeper.Process.WaitOut().HasEnded) continue;
        }

        _list.Dispose();
        _timer.Dispose();
    }
}
