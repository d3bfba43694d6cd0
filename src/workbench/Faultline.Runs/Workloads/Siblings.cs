using Faultline.Workbench.Conventions;

namespace Faultline.Workbench.Workloads;

/// <summary>Turns a step into the same request for another object of the same kind.</summary>
/// <remarks>
/// Two products for one cart, or the deletions of two members of one team, can spoil each other although two equal
/// requests do not. So only the last object changes, and the outer ones stay shared.
/// </remarks>
internal static class Siblings
{
    /// <summary>Gets the request for a sibling of the last object of a step; null if the workload makes none.</summary>
    public static Step? Of(Step step, RequestList requests)
    {
        var writes = requests.Before(step).FindAll(static write => write is { IsRead: false, IsLogin: false });
        var creators = NamesIn(step).Select(name => writes.Find(write => Creates(write, name))).OfType<Step>().ToList();
        if (creators is not [.., var creator]) return null;

        var sibling = writes.Except(creators).FirstOrDefault(write => write.Key == creator.Key
            && SampleValues.Text.Replace(write.Url, "") == SampleValues.Text.Replace(creator.Url, ""));
        if (sibling is null) return null;

        var texts = creator.Samples.Zip(sibling.Samples).DistinctBy(static pair => pair.First).ToDictionary();
        var result = step.Map(text => SampleValues.Text.Replace(
            Expressions.Redirect(text, creator.Name, sibling.Name),
            own => texts.GetValueOrDefault(own.Value, own.Value)));
        return result.Texts.SequenceEqual(step.Texts) ? null : result;
    }

    /// <summary>Gets the steps and the texts by which a step names objects, from the outermost to the last.</summary>
    private static IEnumerable<string> NamesIn(Step step) => Expressions.Split(step.Url + step.Body).SelectMany(
        static part => part.IsExpression
            ? Expressions.SourcesIn(Expressions.Of(part.Text))
            : SampleValues.Text.Matches(part.Text).Select(static text => text.Value));

    private static bool Creates(Step write, string name) => write.Name == name || write.Samples.Contains(name);
}
