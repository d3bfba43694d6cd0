using Faultline.Model.Operations;

namespace Faultline.Systems.Ids;

/// <summary>Counts the ids that clients have received, and the duplicates among them.</summary>
internal sealed class IdStatistics : SystemStatistics
{
    public override IEnumerable<(string Name, string Value)> Describe(History history)
    {
        var ids = history.Entries.Select(static entry => entry.Result).OfType<GeneratedId>().ToList();
        var duplicates = ids.Count - ids.DistinctBy(static generated => generated.Id).Count();
        yield return ("ids", $"{Figures.Count(ids.Count)} received, {Figures.Count(duplicates, "duplicate")}");
    }
}
