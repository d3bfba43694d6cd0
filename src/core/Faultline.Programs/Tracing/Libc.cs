using System.Runtime.InteropServices;
using Faultline.Programs.Processors;

[assembly: DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]

namespace Faultline.Programs.Tracing;

/// <summary>The functions of the C library with which one process controls another.</summary>
internal static unsafe partial class Libc
{
    /// <summary>Answers at once, so the garbage collector need not know that the thread has left managed code.</summary>
    [LibraryImport("libc", EntryPoint = "ptrace")]
    [SuppressGCTransition]
    public static partial long Trace(long order, long thread, void* address, void* data);

    /// <summary>As <see cref="Trace"/>, but keeps the error number, which frequent orders cannot afford.</summary>
    [LibraryImport("libc", EntryPoint = "ptrace", SetLastError = true)]
    public static partial long Seize(long order, long thread, void* address, void* data);

    [LibraryImport("libc", EntryPoint = "waitpid", SetLastError = true)]
    public static partial int Wait(int thread, out int status, int options);

    [LibraryImport("libc", EntryPoint = "process_vm_readv")]
    [SuppressGCTransition]
    public static partial long Read(int process, Block* local, ulong localCount, Block* remote, ulong remoteCount, ulong flags);

    [LibraryImport("libc", EntryPoint = "process_vm_writev")]
    [SuppressGCTransition]
    public static partial long Write(int process, Block* local, ulong localCount, Block* remote, ulong remoteCount, ulong flags);

    [LibraryImport("libc", EntryPoint = "clock_gettime")]
    [SuppressGCTransition]
    public static partial int GetClock(int clock, void* time);

    [LibraryImport("libc", EntryPoint = "mmap")]
    public static partial nint Map(nint address, nuint length, int protection, int flags, int descriptor, long offset);

    [LibraryImport("libc", EntryPoint = "munmap")]
    public static partial int Unmap(nint address, nuint length);

    [LibraryImport("libc", EntryPoint = "posix_spawn", StringMarshalling = StringMarshalling.Utf8)]
    public static partial int Spawn(out int process, string path, void* files, void* attributes, byte** arguments, byte** environment);

    [LibraryImport("libc", EntryPoint = "posix_spawn_file_actions_init")]
    public static partial int InitializeFiles(void* files);

    [LibraryImport("libc", EntryPoint = "posix_spawn_file_actions_destroy")]
    public static partial int DestroyFiles(void* files);

    [LibraryImport("libc", EntryPoint = "posix_spawn_file_actions_addopen", StringMarshalling = StringMarshalling.Utf8)]
    public static partial int OpenFile(void* files, int descriptor, string path, int flags, uint mode);

    [LibraryImport("libc", EntryPoint = "kill")]
    public static partial int Kill(int process, int signal);

    /// <summary>Makes a <see cref="SystemCall"/>.</summary>
    public static long Call(
        SystemCall call, long first = 0, long second = 0, long third = 0, long fourth = 0, long fifth = 0,
        long sixth = 0) =>
        CallByNumber(Processor.Own.NumberOf(call)!.Value, first, second, third, fourth, fifth, sixth);

    [LibraryImport("libc", EntryPoint = "sigaction")]
    public static partial int SetHandler(int signal, void* action, void* previous);

    [LibraryImport("libc", EntryPoint = "sched_setaffinity")]
    public static partial int SetProcessors(int thread, ulong length, ulong* mask);

    [LibraryImport("libc", EntryPoint = "sched_getaffinity")]
    public static partial int GetProcessors(int thread, ulong length, ulong* mask);

    [LibraryImport("libc", EntryPoint = "syscall")]
    private static partial long CallByNumber(
        long number, long first, long second, long third, long fourth, long fifth, long sixth);
}

/// <summary>A range of memory, as the kernel's <c>iovec</c>.</summary>
/// <param name="Address">The first byte.</param>
/// <param name="Length">The number of bytes.</param>
internal readonly record struct Block(ulong Address, ulong Length);
