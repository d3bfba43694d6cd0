using System.IO.Compression;
using Faultline.Workbench.Images;

namespace Faultline.Workbench.Tests.Programs;

public sealed class ImageLimitTests
{
    [Fact]
    public void A_small_layer_that_expands_without_end_stops_at_the_limit()
    {
        const int room = 1_000_000;
        var packed = new MemoryStream();
        using (var gzip = new GZipStream(packed, CompressionLevel.Fastest, leaveOpen: true))
            gzip.Write(new byte[8 * room]);
        using var layer = new LayerStream(new MemoryStream(packed.ToArray()), room);

        Assert.Throws<ImageLimitException>(layer.Finish);
        Assert.InRange(layer.Position, room / 2, 2 * room);
    }
}
