using Faultline.Programs;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Binding;

/// <summary>Gets the mounts of a host.</summary>
internal static class MountBinder
{
    /// <param name="image">The image of the host.</param>
    /// <param name="values">Its placeholders.</param>
    /// <param name="folder">The folder where relative paths begin.</param>
    /// <param name="place">Where the run was recorded; null for here.</param>
    public static Mount[] Bind(ImageSpec image, Placeholders values, string folder, RecordedPlace? place) =>
    [
        .. image.Mounts.Select(
            one => one.Kind == MountKind.Bind ? one with { Source = Here(one.Source!, place) } : one),
        .. image.Volumes.Select(volume => Volume(values.Fill(volume), volume.Position, folder, place)),
        .. image.Tmpfs.Select(path => values.Fill(path) is ['/', ..] full
            ? new Mount(MountKind.Tmpfs, null, full)
            : throw path.Position.Error($"tmpfs cannot be \"{path.Text}\": write a full path, or a list of them")),
    ];

    private static string Here(string path, RecordedPlace? place) => place?.Confine(path) ?? path;

    private static Mount Volume(string text, Position position, string folder, RecordedPlace? place)
    {
        var (source, target, isReadOnly) = text.Split(':') switch
        {
            [['/', ..] only] => (null, only, false),
            [[_, ..] from, ['/', ..] to] => (from, to, false),
            [[_, ..] from, ['/', ..] to, var mode and ("ro" or "rw")] => ((string?)from, to, mode == "ro"),
            _ => throw position.Error(
                $"volumes cannot have \"{text}\": write /PATH, NAME:/PATH or ./FILE:/PATH, perhaps with :ro"),
        };
        if (source is not ['.' or '/', ..])
            return new Mount(MountKind.Volume, source, target) { IsReadOnly = isReadOnly };
        source = Here(Path.GetFullPath(source, folder), place);
        return Path.Exists(source)
            ? new Mount(MountKind.Bind, source, target) { IsReadOnly = isReadOnly }
            : throw position.Error($"there is no {source}: create it, or give the volume a name without a slash");
    }
}
