namespace Faultline.Systems.Chat;

/// <summary>The guarantees that both chats share, and the planted mistake that both support.</summary>
internal static class ChatGuarantees
{
    /// <summary>The mistake that sorts messages by the time that their authors' clocks showed.</summary>
    public const string SortedByTime = "sorted-by-time";

    public static IReadOnlyList<Promise> All { get; } = [Promise.NoLoss, Promise.SameOrder, Promise.NoDuplicates];
}
