using Faultline.Programs.Files;
using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;
using Faultline.Programs.Sandboxes.Containers;

namespace Faultline.Programs.Disks;

/// <summary>Notes which hosts change files, and gives a volume to the disk of the host that writes it.</summary>
/// <remarks>
/// Each disk knows only its own host's changes, so it must take none back that another host has built on. When a
/// volume gets a new writer, all changes of the former one become durable. If that one still runs, no disk has the
/// volume any more.
/// </remarks>
internal static class FileWriters
{
    /// <summary>A program is about to make a call that changes a name, or opens a file for writing.</summary>
    public static void Observe(ProgramThread thread)
    {
        var host = thread.Process.Host;
        var mayShare = host.Container?.Mounts.Any(static mount => mount.Volume.HasSeveralWriters) == true;
        if (host.HasChangedFiles && !mayShare) return;
        foreach (var path in FileTimes.PathsOf(thread))
        {
            host.HasChangedFiles |= !SandboxFiles.IsKernels(path);
            if (mayShare && host.Container!.MountAt(WithoutLinks(thread, path)) is { IsReadOnly: false } mount)
                Claim(host, mount.Volume);
        }
    }

    private static string WithoutLinks(ProgramThread thread, string path)
    {
        var files = thread.Sandbox.Files;
        using var place = files.Open(path, O_PATH) ?? files.Open(Path.GetDirectoryName(path) ?? "/", O_PATH);
        return place is null ? "" : files.PathOf(SandboxFiles.PathOf(place));
    }

    private static void Claim(ProgramHost host, Volume volume)
    {
        if (volume.Writer == host.Container || volume.IsShared || !volume.HasSeveralWriters) return;
        if (volume.Writer is { } writer)
        {
            var former = host.Machine.Hosts.First(other => other.Container == writer);
            former.Disk?.Dispose();
            volume.IsShared = ProcessFamily.Of(former).Count > 0;
        }

        volume.Writer = host.Container;
    }
}
