namespace Faultline.Workbench.Workloads;

/// <summary>How a step differs from the usual request of its operation.</summary>
internal enum StepVariant
{
    /// <summary>It has all optional fields, and makes other calls. It is tested like an operation.</summary>
    AllFields,

    /// <summary>It updates a field that the usual request leaves alone. The two race, to show a lost update.</summary>
    OtherFields,

    /// <summary>It names two objects the other way round. The two race, to show the order of their locks.</summary>
    Swapped,
}

/// <summary>Names each <see cref="StepVariant"/> in files of requests and in experiments.</summary>
internal static class StepVariants
{
    public static string Word(this StepVariant variant) => variant switch
    {
        StepVariant.AllFields => "all-fields",
        StepVariant.OtherFields => "other-fields",
        StepVariant.Swapped => "swapped",
        _ => throw new ArgumentOutOfRangeException(nameof(variant)),
    };

    /// <summary>Gets the variant of a word; null if there is none.</summary>
    public static StepVariant? Parse(string word) =>
        Enum.GetValues<StepVariant>().Cast<StepVariant?>().FirstOrDefault(variant => variant?.Word() == word);
}
