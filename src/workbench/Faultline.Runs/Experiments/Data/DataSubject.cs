using Faultline.Workbench.Conventions;
using Faultline.Workbench.Experiments.Planning;
using Faultline.Workbench.Workloads;
using Faultline.Workbench.Workloads.Sending;

namespace Faultline.Workbench.Experiments.Data;

/// <summary>An operation whose data is to be checked.</summary>
/// <param name="Step">Its request.</param>
/// <param name="Prefix">The beginning of the names of its experiments, such as <c>data.post-orders.</c>.</param>
/// <param name="IsRepetition">Whether the team's own requests have it too, so that only its values are new.</param>
internal sealed record DataSubject(Step Step, string Prefix, bool IsRepetition)
{
    /// <summary>More writes than these say little more about the chance of a bug, and cost more.</summary>
    private const int ManyWrites = 3;

    /// <summary>Gets the later requests with its method and route, which are not tested themselves.</summary>
    public IReadOnlyList<Step> Others { get; private init; } = [];

    /// <summary>Lists the writes that work: the team's own, and then those that change several things.</summary>
    public static List<DataSubject> AllOf(ProjectOutline project)
    {
        var failed = project.Workload.Sent.Where(static sent => !sent.HasWorked).Select(static sent => sent.Step.Name)
            .ToHashSet();
        var groups = project.Workload.Requests.Steps
            .Where(step => step is { IsRead: false, IsSetup: false } && !failed.Contains(step.Name)
                && !OperationNames.IsLogout(step.Operation))
            .Where(static step => step.Variant is null or StepVariant.AllFields)
            .GroupBy(static step => (step.IsGenerated, Routes.OriginOf(step.Url), step.Key, step.Variant));
        var subjects = new List<DataSubject>();
        var counts = new Dictionary<string, int>();
        foreach (var group in groups)
        {
            var step = group.First();
            var slug = ExperimentKind.Slug(step.Key);
            var number = counts[slug] = counts.GetValueOrDefault(slug) + 1;
            var isRepetition = subjects.Exists(other => !other.Step.IsGenerated && other.Step.Key == step.Key);
            var prefix = $"{DataKind.Prefix}{slug}{(number > 1 ? $"-{number}" : "")}.";
            subjects.Add(new(step, prefix, isRepetition && step.IsGenerated) { Others = [.. group.Skip(1)] });
        }

        // Operations with the same writes share their code, so one of each comes first.
        var alike = subjects.GroupBy(subject => string.Join(' ', project.WritesOf(subject.Step)));
        return
        [
            .. subjects.Where(static subject => !subject.Step.IsGenerated),
            .. alike.SelectMany(static same => same.Index()).Where(static one => one.Item.Step.IsGenerated)
                .OrderBy(static one => PathNames.IsAdministration(one.Item.Step.Operation))
                .ThenBy(one => (!one.Item.Step.IsAlone, one.Index > 0, Distance(one.Item)))
                .Select(static one => one.Item),
        ];

        int Distance(DataSubject subject) =>
            project.WritesOf(subject.Step).Count() is > 0 and var writes ? Math.Abs(writes - ManyWrites) : int.MaxValue;
    }

    /// <summary>Gets whether a pattern may match one of its experiments, which are not known yet.</summary>
    public bool MayMatch(string pattern)
    {
        var start = pattern.Split('*', '?')[0];
        return start.StartsWith(Prefix, StringComparison.Ordinal)
            || (start != pattern && Prefix.StartsWith(start, StringComparison.Ordinal));
    }
}
