using System.Globalization;

namespace Faultline.Workbench.Studies;

/// <summary>A comparison of a shooter's techniques in words.</summary>
public static class NetcodeWords
{
    /// <summary>Describes a comparison.</summary>
    /// <param name="report">The comparison.</param>
    /// <returns>Its tables and explanations.</returns>
    public static Study StudyOf(NetcodeReport report)
    {
        ArgumentNullException.ThrowIfNull(report);
        return new Study(
            "Techniques of a shooter", "The same game over the same bad network, with each technique on and off",
            $"{report.Players} players, {Duration.Format(report.Duration)} each; 65 to 85 ms each way, 5% of packets lost",
            [
                new StudyTable(
                    ["", "shots that hit", "corrections/s", "bad second", "largest jump", "kB/s to each player"],
                    [
                        .. report.Techniques.Select(static row => Row(
                            row.Name, "", row.Hits * 100, row.Corrections, row.BadJump, row.LargestJump, row.Kilobytes)),
                    ]),
                new StudyTable(
                    ["kills of a cheat", "with checks", "without"],
                    [.. report.Cheats.Select(static row => Row(row.Cheat, "x", row.Checked, row.Unchecked))]),
            ])
        {
            Notes =
            [
                "shots that hit: in percent of well-aimed shots",
                "bad second, largest jump: how far something jumped on the screen, in units; a player is 32 wide, and 9 of 10 seconds are "
                    + "better than a bad one",
                "kills of a cheat: as a multiple of an honest player's",
                "speed: sends more steps than time allows; fire-rate: shoots before the weapon is loaded again; view-time: claims to have "
                    + "seen targets where they stood earlier",
            ],
        };
    }

    private static StudyRow Row(string name, string unit, params double[] numbers) => new(
        name, [.. numbers.Select(number => new StudyCell(number.ToString("0.0", CultureInfo.InvariantCulture) + unit))]);
}
