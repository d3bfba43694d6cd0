namespace Faultline.Programs.Linux;

/// <summary>The flags and commands of calls on memory.</summary>
internal static class MemoryConstants
{
    // mmap(2), mremap(2)
    public const int PROT_READ = 1, PROT_WRITE = 2, PROT_EXEC = 4;
    public const int MAP_SHARED = 1, MAP_PRIVATE = 2, MAP_FIXED = 0x10, MAP_ANONYMOUS = 0x20, MAP_32BIT = 0x40;
    public const int MAP_NORESERVE = 0x4000;
    public const int MAP_GROWSDOWN = 0x100, MAP_FIXED_NOREPLACE = 0x100000, MREMAP_MAYMOVE = 1, MREMAP_FIXED = 2;

    /// <summary>On Arm64, the loader asks for checked branches in the code of a library with this flag.</summary>
    public const int PROT_BTI = 0x10;

    // madvise(2)
    public const int MADV_DONTNEED = 4, MADV_FREE = 8;
    public const int MADV_DONTFORK = 10, MADV_HUGEPAGE = 14, MADV_NOHUGEPAGE = 15, MADV_WIPEONFORK = 18;

    // shmget(2), shmctl(2)
    public const int IPC_PRIVATE = 0, IPC_CREAT = 0x200, IPC_EXCL = 0x400, IPC_RMID = 0, IPC_STAT = 2;
    public const int SHM_STAT = 13, SHM_INFO = 14, SHM_DEST = 0x200, SHM_RDONLY = 0x1000;
}
