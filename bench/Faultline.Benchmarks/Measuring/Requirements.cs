using System.Globalization;

namespace Faultline.Benchmarks.Measuring;

/// <summary>The requirements of a benchmark, printed with the measured values.</summary>
internal sealed class Requirements
{
    private readonly Table _table = new("requirement", "required", "measured", "met");

    /// <summary>The release runs after all of this build's measurements, and not between them.</summary>
    private readonly List<Action> _comparisons = [];

    /// <summary>Whether everything measured so far meets its requirement.</summary>
    public bool AreMet { get; private set; } = true;

    public void AtLeast(string what, double required, double measured, string format = "0.00") =>
        Add(what, ">= " + Format(required, format), Format(measured, format), measured >= required);

    /// <summary>Reports that the measurements were inconclusive; the requirement counts as missed.</summary>
    public void Untold(string what, string required, string why)
    {
        AreMet = false;
        _table.Add(what, required, why, "?");
    }

    public void Below(string what, double required, double measured, string unit) =>
        Add(what, $"< {Format(required, "0.##")} {unit}", $"{Format(measured, "0.00")} {unit}", measured < required);

    public void Exactly(string what, string required, string measured) =>
        Add(what, required, measured, required == measured);

    /// <summary>Requires a time that is not much longer than in the <see cref="Release"/>.</summary>
    public void AsShort(string what, double measured, string unit) => Compare(what, measured, unit, isTime: true);

    /// <summary>Requires a rate that is not much lower than in the <see cref="Release"/>.</summary>
    public void AsHigh(string what, double measured) => Compare(what, measured, "", isTime: false);

    /// <summary>Compares with the release where that is asked for, and prints all.</summary>
    public void Print()
    {
        _comparisons.ForEach(static compare => compare());
        _table.Print();
    }

    private void Compare(string what, double measured, string unit, bool isTime) => _comparisons.Add(() =>
    {
        var bound = isTime ? $"< {Format(Release.Tolerance, "0.00")}" : $"> {Format(1 / Release.Tolerance, "0.00")}";
        if (Release.Figure(what) is not { } before)
        {
            Untold(what, $"{bound} times the release", "the release has no such figure");
            return;
        }

        var (ratio, format) = (measured / before, measured < 1_000 ? "0.00" : "N0");
        Add(
            what, $"{bound} times {Format(before, format)} {unit}".TrimEnd(),
            $"{Format(measured, format)} {unit}".TrimEnd() + $" ({Format(ratio, "0.00")} times)",
            (isTime ? ratio : 1 / ratio) < Release.Tolerance);
    });

    private void Add(string what, string required, string measured, bool isMet)
    {
        AreMet &= isMet;
        _table.Add(what, required, measured, isMet ? "yes" : "NO");
    }

    private static string Format(double number, string format) => number.ToString(format, CultureInfo.InvariantCulture);
}
