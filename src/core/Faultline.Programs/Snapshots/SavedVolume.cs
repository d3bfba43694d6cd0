using Faultline.Programs.Sandboxes;
using Faultline.Programs.Sandboxes.Containers;

namespace Faultline.Programs.Snapshots;

/// <summary>The files of a volume.</summary>
internal sealed class SavedVolume(Volume original)
{
    private readonly SavedEntry _top = new(new FileTree(original.Real, original.Real));

    /// <summary>Stands for it among the <see cref="SpareFolders"/>, which must not keep its content alive.</summary>
    private readonly object _origin = new();

    /// <summary>Gets the number of bytes that it keeps.</summary>
    public long Size => _top.Size;

    /// <summary>Gives the copy of the volume a folder of its own.</summary>
    /// <returns>Writes the files that the folder lacks.</returns>
    public Action Move(Volume copy, Relocation moves)
    {
        var (folder, files) = SpareFolders.Take(_origin);
        copy.MoveTo(folder, moves);
        return () =>
        {
            var made = new Dictionary<FileNumber, string>();
            _top.Create(copy.Real, made, intact: files);
            _top.Finish(copy.Real, intact: files);
            foreach (var (number, path) in made)
            {
                if (!files.ContainsKey(path)) files[path] = SandboxFiles.StateOf(path)!.Value;
                moves.Files[number] = files[path].Id;
            }

            SpareFolders.Note(_origin, folder, files);
        };
    }
}
