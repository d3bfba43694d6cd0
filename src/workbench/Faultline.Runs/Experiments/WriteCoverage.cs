using System.Text.Json.Serialization;
using Faultline.Workbench.Workloads;

namespace Faultline.Workbench.Experiments;

/// <summary>How far a test has checked the writes that are known to exist.</summary>
/// <param name="Operations">Each write of a document, a script, a form, a test or a file, working or not.</param>
public sealed record WriteCoverage([property: JsonPropertyOrder(1)] IReadOnlyList<WriteResult> Operations)
{
    /// <summary>The number of known writes.</summary>
    public int Known => Operations.Count;

    /// <summary>The number of writes of which each planned experiment has a verdict, its own or by cover.</summary>
    public int Checked => Count(WriteStatus.Checked);

    /// <summary>The number of other writes of which some experiment has a verdict.</summary>
    public int PartlyChecked => Count(WriteStatus.PartlyChecked);

    /// <summary>The number of writes of which no experiment has a verdict.</summary>
    public int NotChecked => Count(WriteStatus.NotChecked);

    /// <summary>Why the other writes are not checked, with the most common reason first.</summary>
    public IReadOnlyList<WriteGapGroup> Reasons =>
    [
        .. Operations.Where(static write => write.Reason is not null)
            .GroupBy(static write => write.Reason!.Value, static write => write.Name)
            .Select(static same => new WriteGapGroup(same.Key, [.. same]))
            .OrderBy(static group => (-group.Count, group.Reason)),
    ];

    /// <summary>The number of writes that are checked, fully or partly.</summary>
    internal int Tested => Checked + PartlyChecked;

    /// <summary>The words <c>12 of 164 writes</c>.</summary>
    internal string Share => $"{Figures.Count(Checked)} of {Figures.Count(Known, "write")}";

    /// <summary>The words <c>12 of 164 writes checked, 3 partly, 149 not</c>.</summary>
    internal string Counts =>
        $"{Share} checked, {Figures.Count(PartlyChecked)} partly, {Figures.Count(NotChecked)} not";

    /// <summary>Says what was tested, as in <c>2 writes were checked and 1 partly, with races</c>.</summary>
    internal string Describe()
    {
        if (Tested == 0) return "no data was tested";
        if (Checked == 0) return $"{Were(PartlyChecked)} only partly checked, with {DescribeKinds()}";
        var partly = PartlyChecked > 0 ? $" and {Figures.Count(PartlyChecked)} partly," : "";
        return $"{Were(Checked)} checked{partly} with {DescribeKinds()}";

        static string Were(int count) => Figures.Count(count, "write was", "writes were");
    }

    /// <summary>Names the kinds that have run. One that only some of the tested writes have had gets a count.</summary>
    internal string DescribeKinds()
    {
        var names = new List<string>();
        foreach (var kind in Enum.GetValues<DataCheckKind>())
        {
            var count = Operations.Count(write => write.Kinds.Contains(kind));
            if (count == 0) continue;
            names.Add(count == Tested ? NameOf(kind) : $"{NameOf(kind)} (for {Figures.Count(count)})");
        }

        return names is [_, .., var last] ? $"{string.Join(", ", names.SkipLast(1))} and {last}" : string.Concat(names);
    }

    internal static string NameOf(DataCheckKind kind) => kind switch
    {
        DataCheckKind.Race => "races",
        DataCheckKind.BrokenCall => "broken calls",
        DataCheckKind.Crash => "crashes",
        DataCheckKind.Stall => "stalls",
        DataCheckKind.Refusal => "refusals",
        DataCheckKind.Replicas => "replicas",
        DataCheckKind.Redelivery => "redeliveries",
        _ => "graceful stops",
    };

    private int Count(WriteStatus status) => Operations.Count(write => write.Status == status);
}

/// <summary>How far one write was checked.</summary>
/// <param name="Service">The service that gets its requests; empty if that is unknown.</param>
/// <param name="Name">Its method and route, such as <c>POST /orders/{id}/pay</c>.</param>
/// <param name="Reason">Why it is not checked, or only partly; null if it is checked.</param>
/// <param name="Kinds">The kinds of its experiments that have run to a verdict.</param>
public sealed record WriteResult(string Service, string Name, WriteGap? Reason, IReadOnlyList<DataCheckKind> Kinds)
{
    /// <summary>Whether it is checked.</summary>
    public WriteStatus Status => (Kinds.Count, Reason) switch
    {
        (0, _) => WriteStatus.NotChecked,
        (_, null) => WriteStatus.Checked,
        _ => WriteStatus.PartlyChecked,
    };
}

/// <summary>The writes that are not checked, or only partly, for one reason.</summary>
/// <param name="Reason">The reason.</param>
/// <param name="Operations">The method and the route of each.</param>
public sealed record WriteGapGroup(WriteGap Reason, IReadOnlyList<string> Operations)
{
    private const int MaxNamed = 3;

    /// <summary>The number of writes.</summary>
    public int Count => Operations.Count;

    /// <summary>The reason in words.</summary>
    public string Text => Reason.Describe();

    /// <summary>What gets them checked.</summary>
    public string Remedy => Reason.Remedy();

    /// <summary>The words <c>12 writes</c>.</summary>
    internal string Label => Figures.Count(Count, "write");

    /// <summary>The first operations, the reason and the remedy.</summary>
    internal string Explanation
    {
        get
        {
            var named = Operations.Take(MaxNamed).Select(static name => $"`{Printable.Line(name)}`");
            var more = Count > MaxNamed ? $" and {Figures.Count(Count - MaxNamed)} more" : "";
            return $"{string.Join(", ", named)}{more}: {Text}. {Remedy}";
        }
    }
}

/// <summary>Whether a write is checked.</summary>
[JsonConverter(typeof(CamelCaseConverter<WriteStatus>))]
public enum WriteStatus
{
    /// <summary>None of its experiments has a verdict.</summary>
    NotChecked,

    /// <summary>Some have one, but others have none or could not be planned.</summary>
    PartlyChecked,

    /// <summary>All its experiments have a verdict, their own or by cover.</summary>
    Checked,
}

/// <summary>The kinds of experiment on the data of a write.</summary>
[JsonConverter(typeof(CamelCaseConverter<DataCheckKind>))]
public enum DataCheckKind
{
    /// <summary>It overlaps with another request.</summary>
    Race,

    /// <summary>One of its calls loses its request or its response.</summary>
    BrokenCall,

    /// <summary>A service crashes at one of its calls.</summary>
    Crash,

    /// <summary>One of its calls is slow, or stalls until a lock or a lease expires.</summary>
    Stall,

    /// <summary>A service gets its stop signal during its job.</summary>
    GracefulStop,

    /// <summary>It is refused more often than a pool is large.</summary>
    Refusal,

    /// <summary>It is compared with a run that has only one replica.</summary>
    Replicas,

    /// <summary>It receives the event of a webhook, which comes twice.</summary>
    Redelivery,
}
