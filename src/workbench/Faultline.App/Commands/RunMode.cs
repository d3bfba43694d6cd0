using System.CommandLine;
using System.CommandLine.Parsing;
using Faultline.Workbench;

namespace Faultline.App.Commands;

/// <summary>A mode of <c>faultline run</c>.</summary>
/// <param name="Flag">The option that chooses it; null for one simulated run.</param>
/// <param name="Takes">The options that it takes, of those that some mode does not.</param>
internal sealed record RunMode(string? Flag, params string[] Takes)
{
    public static RunMode Real { get; } = new("--real", "--faults");

    public static RunMode CrashPoints { get; } = new("--crash-points");

    /// <summary>The first mode whose flag is given counts.</summary>
    private static RunMode[] All { get; } =
    [
        Real,
        CrashPoints,
        new("--on", "--seeds", "--faults", "--shrink", "--junit", "--nightly"),
        new("--seeds", "--faults", "--shrink", "--junit", "--nightly", "--coverage"),
        new(null, "--faults", "--shrink", "--junit", "--calls", "--twice"),
    ];

    /// <summary>Gets the mode of a command line.</summary>
    /// <exception cref="BadInputException">It has an option of another mode.</exception>
    public static RunMode Of(ParseResult parsed)
    {
        bool IsGiven(string? option) => option is not null
            && parsed.GetResult(option) is OptionResult { Implicit: false } result
            && result.GetValueOrDefault<object>() is not false;

        var mode = All.First(one => one.Flag is null || IsGiven(one.Flag));
        var foreign = All.SelectMany(static one => one.Takes.Prepend(one.Flag)).Except([mode.Flag, .. mode.Takes])
            .FirstOrDefault(IsGiven);
        if ((mode.Flag is null && foreign is not null) || (mode.Flag == "--on" && !IsGiven("--seeds")))
            throw new BadInputException($"{mode.Flag ?? foreign} is for many runs: add --seeds 1..1000");
        return foreign is null
            ? mode
            : throw new BadInputException(
                $"{mode.Flag} and {foreign} cannot be combined: leave out {mode.Flag} or {foreign}");
    }
}
