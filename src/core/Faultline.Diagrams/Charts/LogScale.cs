namespace Faultline.Diagrams.Charts;

/// <summary>The position of a latency on a logarithmic chart.</summary>
public readonly struct LogScale
{
    /// <summary>The minimum latency on the chart; shorter ones are drawn as one microsecond.</summary>
    private const double MinMilliseconds = 0.001;

    private readonly double _height;
    private readonly int _lowest;
    private readonly int _highest;

    /// <summary>A scale of whole powers of ten that holds all latencies, in milliseconds, from a least to a most.</summary>
    public LogScale(double least, double most, double height)
    {
        _height = height;
        _lowest = (int)Math.Floor(Math.Log10(Math.Max(least, MinMilliseconds)) + 1e-9);
        _highest = Math.Max(_lowest + 1, (int)Math.Ceiling(Math.Log10(Math.Max(most, MinMilliseconds)) - 1e-9));
    }

    /// <summary>The height at which a value is drawn.</summary>
    public double Y(double milliseconds)
    {
        var power = Math.Log10(Math.Max(milliseconds, MinMilliseconds));
        return _height - (Math.Clamp((power - _lowest) / (_highest - _lowest), 0, 1) * _height);
    }

    /// <summary>The values to name beside the chart, each with its height.</summary>
    public IReadOnlyList<(double Y, string Label)> Ticks()
    {
        var ticks = new List<(double, string)>();
        var factors = _highest - _lowest <= 2 ? (ReadOnlySpan<double>)[1, 2, 5] : [1];
        for (var power = _lowest; power <= _highest; power++)
        {
            foreach (var factor in factors)
            {
                var milliseconds = factor * Math.Pow(10, power);
                if (power == _highest && factor > 1) break;
                ticks.Add((Y(milliseconds), Figures.Milliseconds(milliseconds)));
            }
        }

        return ticks;
    }
}
