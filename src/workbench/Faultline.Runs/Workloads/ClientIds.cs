using System.Text.RegularExpressions;
using Faultline.Workbench.Conventions;

namespace Faultline.Workbench.Workloads;

/// <summary>Replaces the ids that a recorded client has made up by ones that are easy to find and vary.</summary>
/// <remarks>Only the end changes, to hexadecimal digits, so a UUID or a Nano ID keeps its format.</remarks>
internal static partial class ClientIds
{
    private const string Mark = "f1d0c";
    private const int Digits = 5;

    /// <summary>Gets the pattern of such an end.</summary>
    [GeneratedRegex(Mark + "[0-9]{5}")]
    public static partial Regex Ending { get; }

    /// <summary>Gets whether a field may have the id of a new object, as <c>id</c> with a UUID may.</summary>
    public static bool MayBe(string field, string value) =>
        Nouns.IsId(field) && Nouns.Of(field) is "" && Shape.IsMatch(value) && ValueShapes.HasRandomPart(value);

    /// <summary>Gets the id that takes the place of a recorded one.</summary>
    public static string For(string recorded, int number) =>
        recorded[..^(Mark.Length + Digits)] + Mark + FormattableString.Invariant($"{number:00000}");

    /// <summary>Gets another ending. Each digit gives a different one.</summary>
    public static string Vary(string ending, char digit) => $"{Mark}{digit}{ending[^(Digits - 1)..]}";

    [GeneratedRegex(@"^(?=.*[a-z])[\w-]{16,64}\z")]
    private static partial Regex Shape { get; }
}
