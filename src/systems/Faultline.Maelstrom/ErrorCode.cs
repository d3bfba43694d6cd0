namespace Faultline.Maelstrom;

/// <summary>The errors of the protocol.</summary>
internal static class ErrorCode
{
    public const int Crash = 13;
    public const int KeyDoesNotExist = 20;
    public const int PreconditionFailed = 22;

    /// <summary>Whether an error says that the operation has no effect, now or later. Unknown codes never do.</summary>
    public static bool IsDefinite(long code) => code is 1 or 10 or 11 or 12 or 14 or 20 or 21 or 22 or 30;
}
