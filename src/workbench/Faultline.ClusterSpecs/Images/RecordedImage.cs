using Faultline.Programs;

namespace Faultline.Workbench.Images;

/// <summary>An image of a run.</summary>
/// <param name="Name">Its name in the file of the system.</param>
/// <param name="Digest">The digest of its configuration, which Docker shows as its ID.</param>
/// <param name="Origin">The name and digest by which its registry serves it; null if it came from elsewhere.</param>
public sealed record RecordedImage(string Name, string Digest, string? Origin = null)
{
    /// <summary>Gets the images of some hosts, in all their versions.</summary>
    internal static RecordedImage[] Of(IEnumerable<ProgramOptions> hosts) =>
    [
        .. hosts.SelectMany(static host => host.WithOthers)
            .Select(static program => program.Image).OfType<ContainerImage>()
            .Select(static image => new RecordedImage(image.Name, image.Digest, image.Origin)).Distinct(),
    ];
}
