global using static Faultline.Programs.Linux.DiskConstants;

namespace Faultline.Programs.Linux;

/// <summary>The flags and commands of calls that change and sync files.</summary>
internal static class DiskConstants
{
    // fallocate(2), lseek(2), msync(2), rename(2)
    public const int FALLOC_FL_KEEP_SIZE = 1, FALLOC_FL_PUNCH_HOLE = 2, FALLOC_FL_ZERO_RANGE = 0x10;
    public const int SEEK_DATA = 3, SEEK_HOLE = 4, MS_SYNC = 4, RENAME_EXCHANGE = 2;

    // open(2), pwritev2(2), sync_file_range(2)
    public const int O_SYNC = 0x101000, RWF_DSYNC = 2, RWF_SYNC = 4, RWF_APPEND = 0x10, SYNC_FILE_RANGE_WRITE = 2;

    // io_submit(2)
    public const int IOCB_CMD_PREAD = 0, IOCB_CMD_PWRITE = 1, IOCB_CMD_FSYNC = 2, IOCB_CMD_FDSYNC = 3;
    public const int IOCB_CMD_PREADV = 7, IOCB_CMD_PWRITEV = 8, IOCB_FLAG_RESFD = 1;
}
