using Faultline.Programs.Machines;
using Faultline.Programs.Sandboxes;

namespace Faultline.Programs.Disks;

/// <summary>Where the programs of a host have written, created or removed something: the data of the host.</summary>
/// <remarks>Faults damage nothing else, so the programs themselves and their libraries stay whole.</remarks>
/// <param name="host">The host.</param>
internal sealed class ChangedPaths(ProgramHost host)
{
    /// <summary>The paths from the root of the sandbox. A folder stands for all that is in it.</summary>
    private readonly SortedSet<string> _paths = new(StringComparer.Ordinal);

    public void Add(string? path)
    {
        if (path is not null && !Has(path)) _paths.Add(path);
    }

    /// <summary>Gets whether a path belongs to the data.</summary>
    public bool Has(string? path)
    {
        while (path is not null && !_paths.Contains(path)) path = Path.GetDirectoryName(path);
        return path is not null;
    }

    /// <summary>Visits each path of the data, a folder before its entries.</summary>
    /// <param name="visit">Takes the path, and what is there or null.</param>
    public void Visit(Action<string, RealFile?> visit)
    {
        foreach (var path in _paths.Where(path => !Has(Path.GetDirectoryName(path))))
        {
            using var file = host.Sandbox.Files.OpenChanged(path) is { } place ? new RealFile(host, place) : null;
            Visit(path, file, visit);
        }
    }

    /// <summary>Copies the data into memory.</summary>
    public List<(string Path, SavedFile? File)> Save()
    {
        var image = new List<(string, SavedFile?)>();
        Visit((path, file) => image.Add((path, file is null ? null : new SavedFile(file))));
        return image;
    }

    /// <summary>Puts a copy of the data into a new sandbox.</summary>
    public void Restore(List<(string Path, SavedFile? File)> image)
    {
        _paths.Clear();
        var files = host.Sandbox.Files;
        foreach (var (path, file) in image)
        {
            Add(path);
            files.OpenOwn(path)?.Dispose();
            if (files.Open(Path.GetDirectoryName(path)!, SandboxFiles.Folder) is not { } place) continue;
            using var folder = new RealFile(host, place);
            folder.Remove(Path.GetFileName(path));
            file?.Create(folder, Path.GetFileName(path));
        }
    }

    private static void Visit(string path, RealFile? file, Action<string, RealFile?> visit)
    {
        visit(path, file);
        if (file is not { State.IsFolder: true }) return;
        foreach (var name in Directory.GetFileSystemEntries(file.Link).Select(Path.GetFileName)
            .Order(StringComparer.Ordinal))
        {
            using var entry = file.Entry(name!);
            Visit($"{path}/{name}", entry, visit);
        }
    }
}
