using System.Runtime.InteropServices;

namespace Faultline.Programs.Tracing;

/// <summary>Signals as the tracer uses them.</summary>
internal static class Signals
{
    /// <summary>It wakes the tracer, in which nothing else uses it.</summary>
    public const int Wake = SIGSTKFLT;

    /// <summary>The size of <see cref="SignalInformation"/> and <see cref="SignalRecord"/>.</summary>
    public const int InformationSize = 128;

    /// <summary>The signals that a thread can block or wait for.</summary>
    public const ulong Blockable = ~((1UL << (SIGKILL - 1)) | (1UL << (SIGSTOP - 1)));

    /// <summary>Gets the bit of a signal in a mask.</summary>
    public static ulong Bit(int signal) => 1UL << (signal - 1);
}

/// <summary>The kernel's <c>siginfo_t</c>.</summary>
/// <param name="Signal">The signal.</param>
/// <param name="Error">Unused.</param>
/// <param name="Origin">Who has sent it.</param>
/// <param name="Padding">Unused.</param>
/// <param name="Sender">For some origins, the number of a process.</param>
/// <param name="Rest">The bytes that follow.</param>
[StructLayout(LayoutKind.Sequential)]
internal readonly record struct SignalInformation(int Signal, int Error, int Origin, int Padding, int Sender, SignalDetails Rest)
{
    /// <summary>Gets whether the kernel has filled in <see cref="Sender"/>: after a <c>kill</c>, or for a child.</summary>
    public bool HasSender => IsSent(Signal, Origin);

    /// <inheritdoc cref="HasSender"/>
    public static bool IsSent(int signal, int origin) => origin is SI_USER or SI_TKILL || signal == SIGCHLD;
}

/// <summary>The kernel's <c>signalfd_siginfo</c>, as far as it is needed.</summary>
/// <param name="Signal">The signal.</param>
/// <param name="Error">Unused.</param>
/// <param name="Origin">Who has sent it.</param>
/// <param name="Sender">For some origins, the number of a process.</param>
[StructLayout(LayoutKind.Sequential, Size = 128)]
internal record struct SignalRecord(int Signal, int Error, int Origin, int Sender);

/// <summary>The rest of <see cref="SignalInformation"/>.</summary>
[System.Runtime.CompilerServices.InlineArray(27)]
internal struct SignalDetails
{
    private int _first;
}
