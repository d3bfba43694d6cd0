namespace Faultline.Workbench.Conventions;

/// <summary>Guesses which numbers only count other data. A guess only orders findings.</summary>
internal static class CounterNames
{
    private static readonly string[] Words = ["count", "counter", "cnt", "num", "like", "view", "star", "follower"];

    /// <summary>Gets whether a field is named like <c>num_comments</c> or <c>likeCount</c>.</summary>
    public static bool Includes(string field) => Nouns.WordsOf(field).Intersect(Words).Any();
}
