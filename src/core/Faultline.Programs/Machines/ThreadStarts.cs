using Faultline.Programs.Assertions;
using Faultline.Programs.Calls;
using Faultline.Programs.Files;
using Faultline.Programs.Processors;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Sandboxes.Containers;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Machines;

/// <summary>Adds new threads and processes to the machine, and prepares new programs.</summary>
internal static class ThreadStarts
{
    /// <summary>Starts a program on a host.</summary>
    /// <param name="machine">The simulation.</param>
    /// <param name="host">The host.</param>
    /// <param name="program">The program.</param>
    /// <param name="files">Its standard files.</param>
    public static ProgramProcess Start(Machine machine, ProgramHost host, ProgramOptions program, DescriptorTable files)
    {
        (program, var file, var identity) = host.Prepare(program);
        program = SdkCalls.WithVariables(program);
        program = machine.Conversations.KeyLog.WithVariables(host.Host.Id, program);
        if (program.Environment.GetValueOrDefault(StopFaultsProgram.Variable) == StopFaultsProgram.Path)
            StopFaultsProgram.AddTo(host.Sandbox.Files);
        if (program.Features.HasFlag(ContainerFeatures.First)) FirstProcess.MakeRoom(host, program.IsPidOne);
        var tracee = host.Sandbox.Start(file, program);
        var process = new ProgramProcess(machine, host, tracee.Id, null, files)
        {
            Name = Path.GetFileName(file),
            Identity = identity,
            AdoptsOrphans = program.IsPidOne,
        };
        process.Leader = machine.AddThread(tracee, process);
        process.OwnId = process.Leader.OwnId = ReadNumber(process.Leader);
        AddFeatures(process, program);
        if (machine.Live is { } live)
        {
            live.Threads.Adopt(process);
            return process;
        }

        if (host.Sandbox is KernelSandbox sandbox && sandbox.IsReadOnly(host.Program.Folder))
            process.Leader.Differs(host.Program.Folder, "is read-only");
        if (host.Container is null
            && Path.TrimEndingDirectorySeparator(host.Program.Folder) == FileView.TemporaryFolder)
            process.Leader.Differs(
                FileView.TemporaryFolder, "is the working directory, and its files can change the run");
        Begin(process.Leader);
        machine.Used.Add(host, file);
        machine.Used.Name(process);
        return process;
    }

    /// <summary>A thread has created another one, or a process.</summary>
    public static void AddCreated(ProgramThread creator, TraceEvent kind)
    {
        var tracee = new Tracee(creator.Tracee.ReadMessage());
        tracee.WaitOut();
        var isVFork = creator.Call == SystemCall.vfork;
        var flags = isVFork ? CLONE_VM : creator.Call == SystemCall.clone ? creator.Int(0) : 0;
        var (machine, process) = (creator.Machine, creator.Process);
        var isProcess = !Directory.Exists($"/proc/{process.Id}/task/{tracee.Id}");
        if (isProcess)
        {
            var files = (flags & CLONE_FILES) != 0 ? process.Files.Share() : process.Files.Copy();
            var parent = (flags & CLONE_PARENT) != 0 ? process.Parent : process;
            process.ActedAt = machine.Now;
            process = new ProgramProcess(machine, process.Host, tracee.Id, parent, files)
            {
                Name = process.Name,
                Identity = process.Identity,
                Limits = process.Limits,
                Program = process.Program,
                Start = process.Start,
                ClockPage = process.ClockPage,
                NeedsTrap = process.NeedsTrap,
                IsDotNet = process.IsDotNet,
                Memory = (flags & CLONE_VM) != 0 ? process.Memory : machine.CountMemory(),
            };
        }

        var thread = machine.AddThread(tracee, process);
        machine.HasThreads |= !isProcess && !process.Host.Host.Id.IsClient;
        tracee.HasTrap = creator.Tracee.HasTrap;
        creator.Sandbox.OnCreated(creator, thread, flags);
        (thread.OwnId, thread.Affinity) = (ReadNumber(thread), creator.Affinity);
        thread.Priority = creator.Priority.Inherited;
        thread.Filters = creator.Filters;
        if (isProcess) (process.Leader, process.OwnId) = (thread, thread.OwnId);
        if ((flags & CLONE_PIDFD) != 0)
            creator.Process.Files[creator.Tracee.Read<int>(creator.Arguments[2])] = new ProcessFile(machine, process);
        if ((flags & CLONE_CHILD_CLEARTID) != 0)
            thread.ClearedAddress = creator.Arguments[Processor.Own.Layout.ThreadAddress];
        machine.Log.Add(machine.Now, creator.Index, LogEvent.Thread, process.OwnId);
        if (kind != PTRACE_EVENT_VFORK) return;

        // The kernel lets the creator go on when the child no longer needs its memory.
        creator.Wait(RunState.LendsMemory);
        process.Lender = creator;
    }

    /// <summary>A new program begins in a process.</summary>
    public static void Begin(ProgramThread thread)
    {
        var (machine, process) = (thread.Machine, thread.Process);
        FutexOwners.AfterEnd(thread);
        (process.Memory, process.Name) = (machine.CountMemory(), process.NextName ?? process.Name);
        (thread.OwnId, process.Identity) = (process.OwnId, process.Identity.In(process.Name));
        process.ActedAt = machine.Now;
        process.Host.Work += ProgramWork.OfNewProgram;
        TimerCalls.DeleteAll(process);
        thread.Sandbox.OnProgram(thread);
        process.Identity = process.Identity.AfterExec(ProgramPrivileges.Of(thread));
        machine.Readings.Begin(thread);
        var start = process.Start = StartVector.Read(thread.Tracee);
        process.Program = UsedFiles.Describe(thread, start);
        process.ClockPage = ClockPage.AddTo(thread.Tracee, emptyText: start.End - sizeof(ulong));
        thread.Tracee.Write(start[AT_RANDOM], machine.RandomBytes(16));
        ClockPage.Redirect(thread.Tracee, start[AT_SYSINFO_EHDR]);
        process.Files = process.Files.Own();
        for (var i = 0; i < process.Files.Count; i++)
        {
            var isClosed = process.Files[i] is not null && SandboxFiles.PathOf(thread.Tracee, i) is null;
            if (isClosed) process.Files[i] = null;
        }

        thread.ClearedAddress = 0;
        process.ReturnMemory();
        machine.Log.Add(machine.Now, thread.Index, LogEvent.Program, process.OwnId);
    }

    private static void AddFeatures(ProgramProcess process, ProgramOptions program)
    {
        var features = program.Features;
        if (features.HasFlag(ContainerFeatures.First)) process.Host.Container?.First = new(process, program.IsPidOne);
        if ((features & (ContainerFeatures.OpenInput | ContainerFeatures.Terminal)) != 0)
            process.Files[0] = new StandardInput(process.Machine, Stream.Null) { IsIdle = true };
        if (!features.HasFlag(ContainerFeatures.Terminal)) return;
        var terminal = process.Teletype = new Teletype(process, process.Files[1]!);
        for (var descriptor = 0; descriptor < 3; descriptor++) process.Files[descriptor]?.Teletype = terminal;
    }

    private static int ReadNumber(ProgramThread thread) =>
        thread.Sandbox.NumberFor(thread.Tracee.ReadOwnNumber("NSpid:"));
}
