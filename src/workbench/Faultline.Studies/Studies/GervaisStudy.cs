using System.Globalization;
using Faultline.Simulation.Networks;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Studies;

/// <summary>A row of the tables of Gervais et al.</summary>
/// <param name="Interval">The block interval in seconds.</param>
/// <param name="BlockBytes">The block size.</param>
/// <param name="StaleRate">Their share of stale blocks, 0 to 1.</param>
/// <param name="MedianSeconds">The time until half of the nodes had a block, in seconds.</param>
public sealed record GervaisRow(double Interval, int BlockBytes, double StaleRate, double MedianSeconds);

/// <summary>The simulated results for a row.</summary>
/// <param name="Row">The row.</param>
/// <param name="Blocks">The number of mined blocks.</param>
/// <param name="StaleRate">The share of stale blocks.</param>
/// <param name="MedianSeconds">The time until half of the nodes had a block, in seconds.</param>
public sealed record GervaisResult(GervaisRow Row, int Blocks, double StaleRate, double MedianSeconds)
{
    /// <summary>The factor between the simulated and the published stale rate, 1 or more.</summary>
    public double FactorApart => Math.Max(StaleRate / Row.StaleRate, Row.StaleRate / StaleRate);
}

/// <summary>
/// Reproduces how the share of stale blocks depends on block interval and size: Gervais et al., "On the Security and Performance of Proof
/// of Work Blockchains" (2016), the columns for the standard relay.
/// </summary>
/// <remarks>
/// The network is smaller than theirs: 150 nodes over the regions of 2019 instead of 6,000 over those of 2015. It has the same factors
/// that determine propagation time: few miners with very many connections, which send a block to all peers one after another, with 7 to 8
/// connections per Mbit/s. As in their network, blocks are announced by name and requested from the first announcer, and from others
/// after a timeout.
/// </remarks>
public static class GervaisStudy
{
    private const int Nodes = 150;
    private const int MinerOutbound = 130;
    private const int Miners = 12;

    /// <summary>Blocks of ten minutes have about this size there: their propagation time lies between those of 0.5 MB and 1 MB.</summary>
    private const double BytesPerSecond = 540_000 / 600.0;

    /// <summary>The rows by interval, shortest last. Block sizes are proportional.</summary>
    public static IReadOnlyList<GervaisRow> ByInterval { get; } =
    [
        Of(1_500, 0.0172, 35.73), Of(600, 0.0151, 14.7), Of(150, 0.0182, 4.18), Of(60, 0.0215, 2.08), Of(30, 0.0254, 1.43),
        Of(20, 0.0320, 1.21), Of(10, 0.0477, 1.00), Of(5, 0.0864, 0.89), Of(2, 0.1665, 0.84), Of(1, 0.2674, 0.82), Of(0.5, 0.3815, 0.82),
    ];

    /// <summary>The rows by size, largest last, with an interval of ten minutes.</summary>
    public static IReadOnlyList<GervaisRow> BySize { get; } =
    [
        new(600, 100_000, 0.0032, 3.18), new(600, 250_000, 0.0088, 7.03), new(600, 500_000, 0.0163, 13.62),
        new(600, 1_000_000, 0.0317, 27.67), new(600, 2_000_000, 0.0624, 57.79), new(600, 4_000_000, 0.1185, 133.3),
        new(600, 8_000_000, 0.2997, 571.5),
    ];

    /// <summary>Gets the number of blocks needed to measure a rate within about 20%: enough for 25 expected stale blocks.</summary>
    /// <param name="row">The row.</param>
    /// <returns>250 to 4,000.</returns>
    public static int BlocksFor(GervaisRow row)
    {
        ArgumentNullException.ThrowIfNull(row);
        return (int)Math.Clamp(25 / row.StaleRate, 250, 4_000);
    }

    /// <summary>Runs a network until the expected number of blocks is reached.</summary>
    /// <param name="row">The row.</param>
    /// <param name="blocks">The number of blocks.</param>
    /// <param name="seed">The run's seed.</param>
    /// <returns>The results.</returns>
    public static GervaisResult Measure(GervaisRow row, int blocks, ulong seed)
    {
        ArgumentNullException.ThrowIfNull(row);

        // The option is in whole seconds: half a second is one at twice the hash rate.
        var seconds = Math.Max(1, (int)row.Interval);
        var propagation = Runner.Observe(
            RunSetup.Create(RunSetup.DefaultsOf("bitcoin") with
            {
                Nodes = Nodes,
                Seed = seed,
                Duration = TimeSpan.FromSeconds(blocks * row.Interval),
                Rate = RunSetup.MinRate,
                Faults = "none",
                Topology = new Topology(TopologyShape.Regions, 6),
                Options = new SortedDictionary<string, string>
                {
                    ["block-interval"] = Text(seconds),
                    ["shock"] = Text((int)(1_000 * seconds / row.Interval)),
                    ["retarget"] = "0",
                    ["compact-blocks"] = "off",
                    ["blocks-only"] = "0",
                    ["block-timeout"] = Text(Math.Max(20, seconds)),
                    ["announce"] = "name",
                    ["filler"] = Text(row.BlockBytes),
                    ["hash-rates"] = "pools",
                    ["miners"] = Text(Miners),
                    ["miner-outbound"] = Text(MinerOutbound),
                },
            }),
            static _ => new BlockPropagation(), CancellationToken.None);
        TimeSpan[] delays = [.. propagation.Delays.Order()];
        return new GervaisResult(row, propagation.Found, propagation.StaleRate, delays[delays.Length / 2].TotalSeconds);
    }

    /// <summary>Measures a row, and does so again with four times the blocks if it is far from the paper.</summary>
    /// <remarks>
    /// With 25 stale blocks or fewer in a row, chance alone can halve one of the 18 rates. A real difference remains in
    /// the longer run, which has the same seed.
    /// </remarks>
    internal static GervaisResult MeasureAndConfirm(GervaisRow row, ulong seed)
    {
        var result = Measure(row, BlocksFor(row), seed);
        return result.FactorApart <= 2 ? result : Measure(row, 4 * BlocksFor(row), seed);
    }

    private static GervaisRow Of(double interval, double staleRate, double median) =>
        new(interval, (int)(interval * BytesPerSecond), staleRate, median);

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);
}
