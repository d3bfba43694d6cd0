namespace Faultline.Programs.Linux;

/// <summary>The flags and commands of calls on processes.</summary>
internal static class ProcessConstants
{
    // clone(2), unshare(2)
    public const int CLONE_VM = 0x100, CLONE_FILES = 0x400, CLONE_PARENT_SETTID = 0x100000;
    public const int CLONE_CHILD_CLEARTID = 0x200000, CLONE_CHILD_SETTID = 0x1000000;
    public const int CLONE_NEWNS = 0x20000, CLONE_NEWUTS = 0x4000000, CLONE_NEWIPC = 0x8000000;
    public const int CLONE_NEWUSER = 0x10000000, CLONE_NEWPID = 0x20000000, CLONE_NEWNET = 0x40000000;
    public const int CLONE_NEWTIME = 0x80, CLONE_NEWCGROUP = 0x2000000;
    public const int CLONE_FS = 0x200, CLONE_SIGHAND = 0x800, CLONE_SYSVSEM = 0x40000;
    public const int CLONE_PIDFD = 0x1000, CLONE_PARENT = 0x8000, CLONE_THREAD = 0x10000, CLONE_UNTRACED = 0x800000;

    // wait(2), getrusage(2)
    public const int WNOHANG = 1, WUNTRACED = 2, WNOWAIT = 0x1000000, __WNOTHREAD = 0x20000000, __WALL = 0x40000000;
    public const int P_PID = 1, P_PIDFD = 3, RUSAGE_SELF = 0, RUSAGE_CHILDREN = -1, RUSAGE_THREAD = 1;

    // prctl(2), personality(2), setrlimit(2)
    public const int PR_CAPBSET_DROP = 24, PR_SET_TSC = 26, PR_SET_CHILD_SUBREAPER = 36, PR_SET_NO_NEW_PRIVS = 38;
    public const int PR_TSC_ENABLE = 1, PR_TSC_SIGSEGV = 2, PR_SET_SYSCALL_USER_DISPATCH = 59;
    public const int ADDR_NO_RANDOMIZE = 0x40000, RLIMIT_CPU = 0, RLIMIT_DATA = 2, RLIMIT_STACK = 3;
    public const int RLIMIT_CORE = 4, RLIMIT_NPROC = 6, RLIMIT_SIGPENDING = 11;
    public const int PR_SET_PDEATHSIG = 1, PR_GET_PDEATHSIG = 2, PR_SET_MM = 35, PR_SET_MM_MAP = 14;
    public const int PR_SET_THP_DISABLE = 41, PR_SET_SECCOMP = 22, PR_GET_NO_NEW_PRIVS = 39;

    // sched(7), getpriority(2), ioprio_set(2)
    public const int SCHED_OTHER = 0, SCHED_FIFO = 1, SCHED_RR = 2, SCHED_BATCH = 3, SCHED_IDLE = 5, SCHED_DEADLINE = 6;
    public const int SCHED_RESET_ON_FORK = 0x4000_0000, PRIO_PROCESS = 0;
    public const int IOPRIO_WHO_PROCESS = 1;
    public const int IOPRIO_CLASS_NONE = 0, IOPRIO_CLASS_RT = 1, IOPRIO_CLASS_BE = 2, IOPRIO_CLASS_IDLE = 3;

    // membarrier(2)
    public const int MEMBARRIER_CMD_REGISTER_PRIVATE_EXPEDITED = 16;
    public const int MEMBARRIER_CMD_REGISTER_PRIVATE_EXPEDITED_SYNC_CORE = 64;

    // capabilities(7)
    public const int CAP_CHOWN = 0, CAP_DAC_OVERRIDE = 1, CAP_FOWNER = 3, CAP_FSETID = 4, CAP_KILL = 5, CAP_SETGID = 6;
    public const int CAP_SETUID = 7, CAP_SETPCAP = 8, CAP_NET_BIND_SERVICE = 10, CAP_NET_RAW = 13, CAP_IPC_LOCK = 14;
    public const int CAP_SYS_CHROOT = 18, CAP_AUDIT_WRITE = 29, CAP_SETFCAP = 31, CAP_LAST_CAP = 40;
    public const int PR_GET_KEEPCAPS = 7, PR_SET_KEEPCAPS = 8, PR_CAPBSET_READ = 23, PR_GET_SECUREBITS = 27;
    public const int PR_CAP_AMBIENT = 47, PR_CAP_AMBIENT_IS_SET = 1, PR_CAP_AMBIENT_RAISE = 2, PR_CAP_AMBIENT_LOWER = 3;
    public const int PR_CAP_AMBIENT_CLEAR_ALL = 4, SECBIT_NOROOT = 1, SECBIT_NO_SETUID_FIXUP = 4, SECBIT_KEEP_CAPS = 16;

    // getauxval(3), elf(5)
    public const int AT_PHDR = 3, AT_BASE = 7, AT_ENTRY = 9, AT_PLATFORM = 15, AT_RANDOM = 25, AT_EXECFN = 31;
    public const int AT_PHNUM = 5, PT_INTERP = 3, PR_SET_NAME = 15, PR_SET_SECUREBITS = 28;
    public const int AT_SYSINFO_EHDR = 33, PT_LOAD = 1, PT_DYNAMIC = 2, DT_STRTAB = 5, DT_SYMTAB = 6;
    public const int PT_GNU_EH_FRAME = 0x6474e550, SHF_EXECINSTR = 4, SHT_SYMTAB = 2, SHT_DYNSYM = 11, STT_FUNC = 2;
}
