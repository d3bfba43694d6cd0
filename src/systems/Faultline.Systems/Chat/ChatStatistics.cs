using Faultline.Model.Operations;

namespace Faultline.Systems.Chat;

/// <summary>Counts the posts of a chat.</summary>
internal sealed class ChatStatistics : SystemStatistics
{
    public override IEnumerable<(string Name, string Value)> Describe(History history)
    {
        var sent = history.Entries.Count(static entry => entry.Operation is ChatPost);
        var acknowledged = history.Entries.Count(static entry => entry.Result is ChatPosted);
        yield return ("posts", $"{Figures.Count(acknowledged)} of {Figures.Count(sent)} acknowledged");
    }
}
