namespace Faultline.Programs.Machines;

/// <summary>The state of a <see cref="ProgramThread"/>.</summary>
/// <remarks>
/// <code>
/// Ready --PassToKernel--> AwaitsKernel, MayEndOthers --Resume--> Ready
/// Ready --Wait--> AwaitsFile ... LendsMemory --GoOn, Complete--> Ready
///                 AwaitsFile ... AwaitsSignal --Wake, time limit--> Woken, TimedOut
/// Woken, TimedOut --the call is tried again--> Ready, or the same wait
/// Ready --Hold--> Spins, Stopped --Release--> Ready
/// Ready --BecomeZombie--> Zombie
/// any --End--> Ended
/// </code>
/// The order matters: <see cref="ProgramThread"/> compares states to tell their groups apart.
/// </remarks>
internal enum RunState
{
    /// <summary>It runs, or will when the scheduler chooses it.</summary>
    Ready,

    /// <summary>It is ready, and the kernel runs its call when it goes on.</summary>
    AwaitsKernel,

    /// <summary>The same, for a call that can end all threads of its process.</summary>
    MayEndOthers,

    /// <summary>Something has changed for which it waits: its call is tried again in its turn.</summary>
    Woken,

    /// <summary>Its time limit has passed: its call is tried for the last time in its turn.</summary>
    TimedOut,
    AwaitsFile,

    /// <summary>It waits for somebody to open the other end of a named pipe.</summary>
    AwaitsOtherEnd,
    AwaitsChild,
    AwaitsSignal,
    AwaitsFutex,
    Sleeps,

    /// <summary>It waits for a sync, which the kernel has run already. As in Linux, no signal interrupts it.</summary>
    AwaitsDisk,

    /// <summary>It waits for a child that uses its memory until it starts a program (<c>vfork</c>).</summary>
    LendsMemory,

    /// <summary>It is in a loop without calls, and lets time pass (<see cref="LoopDetector"/>).</summary>
    Spins,

    /// <summary>A signal has stopped its process, until <c>SIGCONT</c> comes.</summary>
    Stopped,

    /// <summary>It is the first thread of a process, and has ended before others.</summary>
    Zombie,
    Ended,
}
