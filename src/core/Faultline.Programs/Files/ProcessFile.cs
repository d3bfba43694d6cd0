using Faultline.Programs.Machines;

namespace Faultline.Programs.Files;

/// <summary>A descriptor that stands for a process (<c>pidfd</c>). It is readable once the process has ended.</summary>
internal sealed class ProcessFile : OpenFile
{
    /// <param name="machine">The machine on which it was opened.</param>
    /// <param name="process">The process; null if it had already ended.</param>
    public ProcessFile(Machine machine, ProgramProcess? process)
        : base(machine)
    {
        Process = process;
        process?.Handles.Add(this);
    }

    /// <summary>Gets the process; null once it has ended.</summary>
    public ProgramProcess? Process => field is { HasEnded: false } ? field : null;

    public override Readiness Readiness => Process is null ? POLLIN : Readiness.Nothing;

    protected override void Close() => Process?.Handles.Remove(this);
}
