using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes.Containers;

namespace Faultline.Programs.Sandboxes;

/// <summary>Collects what a client would have left on the user's machine, such as the report of a test.</summary>
internal static class WrittenFiles
{
    private const int MaxBytes = 100_000_000, MaxFiles = 10_000;

    /// <summary>Gets the files that it has changed in its bind mounts, or without an image in its directory.</summary>
    /// <param name="host">The client.</param>
    /// <param name="say">Takes a sentence if some are left out.</param>
    public static List<WrittenFile> Of(ProgramHost host, Action<string> say)
    {
        var (files, written, room) = (host.Sandbox.Files, new List<WrittenFile>(), (long)MaxBytes);
        var start = host.Container is null ? host.Folder.TrimEnd('/') + "/" : "/";
        var paths = host.Container is { } container
            ? container.Mounts.Where(static mount => mount is { IsReadOnly: false, Volume.Mount.Kind: MountKind.Bind })
                .SelectMany(static mount =>
                    (mount.Volume.IsFolder ? ChangedFiles.Below(mount.Volume.Real) : [""]).Select(
                        path => mount.Target + path))
                .Where(path => files.StateAt(path)?.Changed != Volume.TimeOfCopies)
            : host.Sandbox.ChangedPaths().Where(path => path.StartsWith(start, StringComparison.Ordinal)
                && !path.Contains("/__pycache__/", StringComparison.Ordinal));
        foreach (var path in paths.Distinct().Order(StringComparer.Ordinal))
        {
            if (files.StateAt(path) is not { IsFile: true, Size: var size }) continue;
            if (size > room || written.Count == MaxFiles)
            {
                say($"{path} and later files are not saved: the limit is {Figures.Bytes(MaxBytes)} "
                    + $"in {Figures.Count(MaxFiles, "file")}");
                break;
            }

            using var file = files.Open(path, O_RDONLY | O_NONBLOCK);
            if (file is null) continue;
            var content = new byte[size];
            room -= RandomAccess.Read(file, content, 0);
            written.Add(new WrittenFile(host.Host.Id, path[start.Length..], content));
        }

        return written;
    }
}
