using static System.FormattableString;

namespace Faultline.Programs.Sandboxes;

/// <summary>Shows the copies of a <see cref="RecordedPlace"/> at their own paths, in a sandbox with mounts.</summary>
internal sealed class PlaceMounts
{
    private readonly Launcher _launcher;
    private readonly RecordedPlace _place;
    private readonly long _copy;

    /// <summary>Prepares the copies, while the launcher still sees this machine.</summary>
    /// <param name="launcher">The first process of the sandbox.</param>
    /// <param name="place">The place.</param>
    /// <param name="layer">A new folder for what programs change in the copies.</param>
    public PlaceMounts(Launcher launcher, RecordedPlace place, string layer)
    {
        (_launcher, _place) = (launcher, place);
        launcher.MakeFolder(layer);
        launcher.MakeFolder(layer + "/seen");
        Launcher.Check(launcher.TryLayer(layer + "/seen", place.Copy, layer), $"{place.Copy} cannot be mounted");
        _copy = launcher.Call(SystemCall.openat, AT_FDCWD, launcher.Text(layer + "/seen"), O_PATH, 0);
    }

    /// <summary>Gets the folders above each path, parents first. This machine need not have them.</summary>
    public static IEnumerable<string> WaysTo(RecordedPlace? place) =>
        (place?.Paths ?? []).Select(path => path.Split('/'))
        .SelectMany(static names =>
            Enumerable.Range(2, names.Length - 2).Select(count => string.Join('/', names[..count])));

    /// <summary>Mounts them. The launcher has its new root by now, so no link leads out of the sandbox.</summary>
    public void Mount()
    {
        foreach (var way in WaysTo(_place)) _launcher.MakeFolder(way);
        foreach (var path in _place.Paths)
        {
            if (Directory.Exists(_place.Copy + path)) _launcher.MakeFolder(path);
            else _launcher.Call(SystemCall.mknodat, AT_FDCWD, _launcher.Text(path), S_IFREG, 0);
            var result = _launcher.TryMount(path, Invariant($"/proc/self/fd/{_copy}{path}"), null, MS_BIND, null);
            Launcher.Check(result, $"programs cannot be shown their files at {path}");
        }

        _launcher.Call(SystemCall.close, _copy);
    }
}
