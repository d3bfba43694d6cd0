using Faultline.Diagrams.Charts;
using Faultline.Measurement;

namespace Faultline.Reports;

/// <summary>The lines of charts. A point without a height is a gap.</summary>
internal static class Curve
{
    public static SvgPath Through<T>(IEnumerable<T> points, Func<T, double> xOf, Func<T, double?> yOf)
    {
        var (path, isJoined) = (new SvgPath(), false);
        foreach (var point in points)
        {
            var y = yOf(point);
            if (y is not null && isJoined) path.LineTo(xOf(point), y.Value);
            else if (y is not null) path.MoveTo(xOf(point), y.Value);
            isJoined = y is not null;
        }

        return path;
    }

    /// <summary>A level stretch for each bucket, joined to the next.</summary>
    public static SvgPath Steps(ServiceLevelSeries series, TimeScale times, Func<ServiceLevelBucket, double?> yOf) => Through(
        series.Buckets.SelectMany(bucket => new[] { (Time: bucket.Start, bucket), (Time: bucket.Start + series.Width, bucket) }),
        point => times.X(point.Time), point => yOf(point.bucket));
}
