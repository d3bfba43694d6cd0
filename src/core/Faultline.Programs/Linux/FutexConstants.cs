namespace Faultline.Programs.Linux;

/// <summary>The operations of <c>futex(2)</c>.</summary>
internal static class FutexConstants
{
    public const int FUTEX_WAIT = 0, FUTEX_WAKE = 1, FUTEX_REQUEUE = 3, FUTEX_CMP_REQUEUE = 4, FUTEX_WAKE_OP = 5;
    public const int FUTEX_WAIT_BITSET = 9, FUTEX_WAKE_BITSET = 10;
    public const int FUTEX_LOCK_PI = 6, FUTEX_UNLOCK_PI = 7, FUTEX_TRYLOCK_PI = 8, FUTEX_LOCK_PI2 = 13;
    public const int FUTEX_WAIT_REQUEUE_PI = 11, FUTEX_CMP_REQUEUE_PI = 12;
    public const int FUTEX_PRIVATE_FLAG = 128, FUTEX_CLOCK_REALTIME = 256, FUTEX_WAITV_MAX = 128;
    public const uint FUTEX_BITSET_MATCH_ANY = uint.MaxValue;

    // The content of a futex that names its owner
    public const uint FUTEX_WAITERS = 0x80000000, FUTEX_OWNER_DIED = 0x40000000, FUTEX_TID_MASK = 0x3fffffff;

    // The changes and conditions of FUTEX_WAKE_OP
    public const int FUTEX_OP_SET = 0, FUTEX_OP_ADD = 1, FUTEX_OP_OR = 2, FUTEX_OP_ANDN = 3, FUTEX_OP_OPARG_SHIFT = 8;
    public const int FUTEX_OP_CMP_EQ = 0, FUTEX_OP_CMP_NE = 1, FUTEX_OP_CMP_LT = 2, FUTEX_OP_CMP_LE = 3;
    public const int FUTEX_OP_CMP_GT = 4;
}
