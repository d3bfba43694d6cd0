using System.Text.Json.Serialization;
using Faultline.Workbench.Experiments;

namespace Faultline.Workbench.Judging;

/// <summary>A field whose exact values were not compared, because they differ between runs without faults.</summary>
/// <param name="Operation">The write whose data was checked.</param>
/// <param name="Place">The read or the table.</param>
/// <param name="Field">The field; for a page, the elements around the text. Empty for the whole place.</param>
/// <param name="Reason">The measurement in which it has differed.</param>
public sealed record MaskedField(string Operation, string Place, string Field, MaskReason Reason);

/// <summary>How two runs without faults have differed, although they did the same.</summary>
[JsonConverter(typeof(CamelCaseConverter<MaskReason>))]
public enum MaskReason
{
    /// <summary>Each of two equal requests has created another value, as with an id.</summary>
    EachRequest,

    /// <summary>The value changes between two reads, without any write.</summary>
    Reading,

    /// <summary>The request came a little later, and the sequences of the database had advanced.</summary>
    Sequences,

    /// <summary>The request came a minute later.</summary>
    Clock,

    /// <summary>The data was read six minutes later.</summary>
    Age,

    /// <summary>The services restarted before the data was read.</summary>
    Restart,

    /// <summary>An earlier try of the request had failed without any effect.</summary>
    FailedTry,

    /// <summary>The services had restarted before the request, and so drew other random numbers.</summary>
    RandomNumbers,

    /// <summary>Equal requests have changed different ones of the existing objects, so only the total counts.</summary>
    Choice,

    /// <summary>A counter has advanced with each restart, and not with each request.</summary>
    Blocks,
}

/// <summary>Words the reasons for masks.</summary>
internal static class MaskReasons
{
    public static string Describe(this MaskReason reason) => reason switch
    {
        MaskReason.EachRequest => "each request creates another value",
        MaskReason.Reading => "it changes between two reads",
        MaskReason.Sequences => "it follows a sequence or the clock",
        MaskReason.Clock => "it follows the clock",
        MaskReason.Age => "it changes with time",
        MaskReason.Restart => "a restart changes it",
        MaskReason.FailedTry => "a failed try uses up a value",
        MaskReason.Choice => "equal requests change different objects, so only the total is compared",
        MaskReason.Blocks => "each start of the service reserves a block of its numbers",
        _ => "it is random",
    };
}
