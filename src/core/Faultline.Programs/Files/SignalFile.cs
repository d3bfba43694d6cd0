using Faultline.Programs.Calls;
using Faultline.Programs.Machines;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Files;

/// <summary>A file from which a program reads its signals (<c>signalfd</c>). The kernel has the signals themselves.</summary>
/// <remarks>As in Linux, it has the signals of whichever thread looks at it.</remarks>
internal sealed class SignalFile(Machine machine, ProgramProcess process) : OpenFile(machine)
{
    /// <summary>Gets or sets the signals that can be read.</summary>
    public ulong Signals { get; set; }

    public override Readiness Readiness =>
        process.Host.Running is { } reader && (SignalMasks.Read(reader.Tracee).Pending & Signals) != 0
            ? POLLIN
            : Readiness.Nothing;

    /// <summary>The kernel reads at once: later another thread could have taken the signal.</summary>
    public override long Read(ProgramThread thread, ReadOnlySpan<Block> memory, MessageFlags flags) =>
        Length(memory) < Tracing.Signals.InformationSize ? -EINVAL
        : Readiness == Readiness.Nothing ? -EAGAIN
        : thread.RunInKernel();
}
