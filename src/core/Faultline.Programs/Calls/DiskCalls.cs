using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Calls;

/// <summary>Calls that need a disk. The kernel keeps the files, and the simulated disk says how long it takes and what fails.</summary>
/// <param name="machine">The simulation.</param>
internal sealed class DiskCalls(Machine machine)
{
    public Answer? Answer(ProgramThread thread)
    {
        var disk = thread.Process.Host.Host.Disk;
        switch (thread.Call)
        {
            case SystemCall.Sync or SystemCall.SyncContent when thread.IsFirstTry:
                if (disk.FailsToSync()) return -ErrorNumber.InputOutput;
                Observe(thread);
                if (thread.RunInKernel() < 0) return Machines.Answer.Done;

                // The data is safe before the program knows it.
                return machine.Wait(thread, Waiting.Disk, disk.Sync(machine.Now / Machine.Tick) * Machine.Tick);
            case SystemCall.Write or SystemCall.WriteBlocks or SystemCall.WriteAt or SystemCall.WriteBlocksAt or SystemCall.Allocate
                when disk.IsImpaired && IsOnDisk(thread) && !disk.Add(LengthOf(thread)):
                return -ErrorNumber.NoSpace;
            default:
                if (thread.IsFirstTry) Observe(thread);
                return null;
        }
    }

    private static void Observe(ProgramThread thread)
    {
        thread.Process.Host.Unsynced?.Observe(thread);
        FileTimes.Observe(thread);
    }

    private static bool IsOnDisk(ProgramThread thread) => thread.Process.Files[thread.Int(0)] is null
        && SandboxFiles.PathOf(thread.Tracee, thread.Int(0)) is { } path && thread.Sandbox.Files.IsOnDisk(path);

    private static long LengthOf(ProgramThread thread) => thread.Call switch
    {
        SystemCall.Allocate => (long)thread.Arguments[3],
        SystemCall.Write or SystemCall.WriteAt => (long)thread.Arguments[2],
        _ => thread.ReadBlocks(thread.Arguments[1], thread.Arguments[2]).Sum(static block => (long)block.Length),
    };
}
