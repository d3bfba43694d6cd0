namespace Faultline.Programs.Linux;

/// <summary>The requests of <c>ptrace(2)</c>, and the filters of <c>seccomp(2)</c>.</summary>
internal static class TraceConstants
{
    public const int PTRACE_POKETEXT = 4, PTRACE_POKEUSER = 6, PTRACE_CONT = 7, PTRACE_SINGLESTEP = 9;
    public const int PTRACE_GETREGS = 12, PTRACE_SETREGS = 13, PTRACE_SYSCALL = 24, PTRACE_GETEVENTMSG = 0x4201;
    public const int PTRACE_GETSIGINFO = 0x4202, PTRACE_SETSIGINFO = 0x4203, PTRACE_GETREGSET = 0x4204;
    public const int PTRACE_SETREGSET = 0x4205, PTRACE_SEIZE = 0x4206, PTRACE_INTERRUPT = 0x4207;
    public const int PTRACE_PEEKSIGINFO = 0x4209, PTRACE_GETSIGMASK = 0x420a, PTRACE_SETSIGMASK = 0x420b;
    public const int PTRACE_ATTACH = 16, PTRACE_DETACH = 17, PTRACE_LISTEN = 0x4208;
    public const int NT_PRSTATUS = 1, NT_PRFPREG = 2, NT_X86_XSTATE = 0x202, NT_ARM_SYSTEM_CALL = 0x404;

    public const int PTRACE_O_TRACESYSGOOD = 1, PTRACE_O_TRACEFORK = 2, PTRACE_O_TRACEVFORK = 4;
    public const int PTRACE_O_TRACECLONE = 8, PTRACE_O_TRACEEXEC = 0x10, PTRACE_O_TRACESECCOMP = 0x80;
    public const int PTRACE_O_EXITKILL = 0x100000;

    public const int SECCOMP_SET_MODE_FILTER = 1, SECCOMP_MODE_FILTER = 2, BPF_MAXINSNS = 4096;
    public const int SECCOMP_FILTER_FLAG_TSYNC = 1, SECCOMP_FILTER_FLAG_NEW_LISTENER = 8;
    public const uint SECCOMP_RET_ERRNO = 0x50000, SECCOMP_RET_TRACE = 0x7ff00000, SECCOMP_RET_ALLOW = 0x7fff0000;
    public const uint AUDIT_ARCH_X86_64 = 0xc000003e, AUDIT_ARCH_AARCH64 = 0xc00000b7;
    public const ushort BPF_LD = 0, BPF_ABS = 0x20, BPF_JMP = 5, BPF_JEQ = 0x10, BPF_JGT = 0x20, BPF_JSET = 0x40;
    public const ushort BPF_RET = 6;
}

/// <summary>Why the kernel stopped a traced thread.</summary>
internal enum TraceEvent
{
    None = 0,
    PTRACE_EVENT_FORK = 1,
    PTRACE_EVENT_VFORK = 2,
    PTRACE_EVENT_CLONE = 3,
    PTRACE_EVENT_EXEC = 4,

    /// <summary>A system call that the filter selects begins.</summary>
    PTRACE_EVENT_SECCOMP = 7,

    /// <summary>A new thread, or one that the tracer interrupted.</summary>
    PTRACE_EVENT_STOP = 128,
}
