using System.Runtime.Versioning;
using Faultline.Cli.Tests.Images;
using Faultline.Workbench.Images;

namespace Faultline.Workbench.Tests.Programs;

[SupportedOSPlatform("linux")]
public sealed class PinnedImageTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();

    [Fact]
    public void An_image_without_its_tag_is_found_by_the_digest_that_pins_it()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "images need Linux");
        var image = new TestImage().File("/one", "first");
        using var archive = new ImageArchive(image.SaveFolder(_folder.FullName));

        Assert.Equal(image.Digest, archive.Find($"app:1@{image.Pack().Manifest}")?.Digest);
        Assert.Null(archive.Find($"app:1@{TestImage.DigestOf([])}"));
    }

    public void Dispose() => _folder.Delete(recursive: true);
}
