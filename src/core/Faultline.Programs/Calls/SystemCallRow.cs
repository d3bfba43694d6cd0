using Faultline.Programs.Machines;

namespace Faultline.Programs.Calls;

/// <summary>A row of the <see cref="SystemCallTable"/>.</summary>
/// <param name="Call">The kernel's name.</param>
/// <param name="X64">The number on x64.</param>
/// <param name="Arm64">The number on Arm64; null if it has no such call.</param>
/// <param name="Support">How close it comes to Linux.</param>
/// <param name="Handler">Answers it, or sees it before the kernel runs it; null if a program need not stop.</param>
/// <param name="Emulated">What the emulated sandbox does with it.</param>
/// <param name="Note">What differs from Linux, for the manual.</param>
internal sealed record SystemCallRow(
    SystemCall Call, int X64, int? Arm64, Support Support, Func<ProgramThread, Answer>? Handler = null,
    Emulated Emulated = Emulated.Unchanged, string Note = "");

/// <summary>How close a system call comes to Linux.</summary>
internal enum Support
{
    /// <summary>The real kernel runs it.</summary>
    Kernel,

    /// <summary>The simulator answers it, and no difference is known.</summary>
    Full,

    /// <summary>The simulator answers it, with the differences in its note.</summary>
    Partial,

    /// <summary>It succeeds, mostly without doing anything.</summary>
    Pretended,

    /// <summary>It fails, and the result names it: with <c>ENOSYS</c>, unless it has a handler.</summary>
    Missing,
}

/// <summary>The part of the emulated sandbox that changes a call on its way to the kernel.</summary>
internal enum Emulated
{
    Unchanged,
    Paths,
    Numbers,
    Addresses,
    Identity,
    Segments,
    HostName,

    /// <summary>It would reach around the emulation, and fails with <c>ENOSYS</c>.</summary>
    Refused,
}
