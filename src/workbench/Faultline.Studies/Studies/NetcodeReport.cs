namespace Faultline.Workbench.Studies;

/// <summary>Compares the game with each technique on and off, and a cheat with the server's checks on and off.</summary>
/// <param name="Duration">The length of each game.</param>
/// <param name="Players">The number of players in it.</param>
/// <param name="Techniques">A game with all techniques, and one without each.</param>
/// <param name="Cheats">Two games with each kind of cheat.</param>
/// <param name="Seen">The positions at which one player sees another one run.</param>
public sealed record NetcodeReport(
    TimeSpan Duration, int Players, IReadOnlyList<NetcodeRow> Techniques, IReadOnlyList<CheatRow> Cheats, IReadOnlyList<SeenMoment> Seen);

/// <summary>The results of one game.</summary>
/// <param name="Name">Which techniques were on.</param>
/// <param name="Hits">The share of shots that hit.</param>
/// <param name="Corrections">The number of corrections of a player's own position per second.</param>
/// <param name="BadJump">The largest visible jump of a second, in units: nine of ten seconds have a smaller one.</param>
/// <param name="LargestJump">The largest visible jump of the game, in units.</param>
/// <param name="Kilobytes">The data that the server sent to each player, in kB per second.</param>
public sealed record NetcodeRow(string Name, double Hits, double Corrections, double BadJump, double LargestJump, double Kilobytes);

/// <summary>The kills of a cheat, as a multiple of the honest players' mean.</summary>
/// <param name="Cheat">The kind of cheat.</param>
/// <param name="Checked">With the server's checks.</param>
/// <param name="Unchecked">Without them.</param>
public sealed record CheatRow(string Cheat, double Checked, double Unchecked);

/// <summary>The position of a running player at one moment, in units along the path.</summary>
/// <param name="Time">The time since the first moment.</param>
/// <param name="Server">The position on the server.</param>
/// <param name="Newest">The position in the newest snapshot that another player has.</param>
/// <param name="Shown">The position shown to that player, between two snapshots.</param>
public sealed record SeenMoment(TimeSpan Time, double Server, double Newest, double Shown);
