using System.Globalization;
using Faultline.Workbench.Studies;

namespace Faultline.Sweeps.Bitcoin;

/// <summary>Gervais et al. (2016), their tables for the standard relay: stale rates by block interval and by block size.</summary>
public sealed class GervaisTests(ITestOutputHelper output)
{
    private const ulong Seed = 2016;

    /// <summary>
    /// A large block, where bandwidth dominates, and a short interval, where distance does: few blocks, so with three standard errors.
    /// </summary>
    [Theory]
    [InlineData(false, 4, 20)]
    [InlineData(true, 9, 40)]
    public void Few_blocks_of_a_row_are_stale_as_the_table_says(bool isByInterval, int place, int blocks)
    {
        var row = (isByInterval ? GervaisStudy.ByInterval : GervaisStudy.BySize)[place];

        var result = GervaisStudy.Measure(row, blocks, Seed);
        Print(result);

        double Error(double rate) => Math.Sqrt(rate * (1 - rate) / result.Blocks);
        Assert.InRange(result.StaleRate, (row.StaleRate / 2) - (3 * Error(row.StaleRate / 2)), (row.StaleRate * 2) + (3 * Error(row.StaleRate)));

        // Each block has 150 delays, so that few blocks are enough for their median.
        if (!isByInterval) Assert.InRange(result.MedianSeconds, row.MedianSeconds / 2, row.MedianSeconds * 2);
    }

    /// <summary>
    /// Within a factor of two, row by row, with about 25 stale blocks per row, for which chance alone causes a deviation of a fifth.
    /// </summary>
    [Fact(Explicit = true)]
    public void Stale_rates_by_interval_are_within_a_factor_of_two_of_the_table()
    {
        var rates = Rates(GervaisStudy.ByInterval);

        // Rows that differ in the table by more than chance: 10 min, 20 s, 5 s, 2 s, 1 s, 0.5 s.
        AssertRise([rates[1], rates[5], rates[7], rates[8], rates[9], rates[10]]);
    }

    /// <summary>The study does not reproduce the row of 8 MB, which only has to rise: see bench/README.md.</summary>
    [Fact(Explicit = true)]
    public void Stale_rates_by_size_are_within_a_factor_of_two_of_the_table_up_to_4_MB()
    {
        var rates = Rates([.. GervaisStudy.BySize.SkipLast(1)]);
        var lastRow = GervaisStudy.BySize[^1];
        var largest = GervaisStudy.Measure(lastRow, GervaisStudy.BlocksFor(lastRow), Seed);
        Print(largest);

        // Rows that differ in the table by more than chance: 0.1, 0.5, 2 and 8 MB.
        AssertRise([rates[0], rates[2], rates[4], largest.StaleRate]);
    }

    private double[] Rates(IReadOnlyList<GervaisRow> rows)
    {
        GervaisResult[] results = [.. rows.Select(static row => GervaisStudy.MeasureAndConfirm(row, Seed))];
        foreach (var result in results) Print(result);
        Assert.All(results, static result => Assert.InRange(result.FactorApart, 1, 2));
        return [.. results.Select(static result => result.StaleRate)];
    }

    private void Print(GervaisResult result)
    {
        var row = result.Row;
        output.WriteLine(string.Create(CultureInfo.InvariantCulture,
            $"{row.Interval:0.#} s, {row.BlockBytes:N0} bytes: {result.StaleRate:P2} of {result.Blocks:N0} blocks are stale, {row.StaleRate:P2} in the paper; "
            + $"median {result.MedianSeconds:0.00} s, {row.MedianSeconds:0.00} s in the paper"));
    }

    private static void AssertRise(double[] rates) => Assert.Equal(rates.Order(), rates);
}
