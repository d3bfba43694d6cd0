using Faultline.Programs.Disks;
using Faultline.Programs.Tracing;

namespace Faultline.Programs.Sandboxes;

/// <summary>Keeps the restored volumes of runs that have ended, for the next run from the same snapshot.</summary>
/// <remarks>
/// A short run changes few files, and to create and remove all others costs much. The real <c>ctime</c> tells which
/// are unchanged: each change moves it, and no program can set it.
/// </remarks>
internal static class SpareFolders
{
    private const int MaxSpares = 64;
    private const long MaxBytes = 1L << 30;

    /// <summary>ext4, XFS and Btrfs. On tmpfs, a write through a map can leave <c>ctime</c> as it is.</summary>
    private static readonly long[] ReliableTypes = [0xef53, 0x58465342, 0x9123683e];

    private static readonly Lock Gate = new();
    private static readonly Dictionary<string, Spare> InUse = [];

    /// <summary>The oldest comes first.</summary>
    private static readonly List<Spare> Free = [];

    /// <summary>Gets a folder that may still have some files of a saved volume, and nothing else.</summary>
    /// <param name="origin">Identifies the saved volume.</param>
    /// <returns>The folder, and the states of those files by their paths.</returns>
    public static (string Folder, Dictionary<string, FileState> Files) Take(object origin)
    {
        lock (Gate)
        {
            if (Free.FindLast(one => one.Origin == origin) is not { } spare) return (ScratchFolders.Create(), []);
            Free.Remove(spare);
            return (spare.Folder, spare.Files);
        }
    }

    /// <summary>Notes the files of a folder that has just been restored. No program has seen it yet.</summary>
    public static unsafe void Note(object origin, string folder, Dictionary<string, FileState> files)
    {
        var disk = stackalloc long[16];
        fixed (byte* name = PathText.BytesOf(folder + "\0")) _ = Libc.Call(SystemCall.statfs, (long)name, (long)disk);
        if (!ReliableTypes.Contains(disk[0])) return;
        lock (Gate) InUse[folder] = new Spare(origin, folder, files);
    }

    /// <summary>Takes back one of the <see cref="ScratchFolders"/>, or removes it. No program has it now.</summary>
    public static void Release(string folder)
    {
        Spare? used;
        lock (Gate) InUse.Remove(folder, out used);
        var surplus = used is not null && KeepUnchanged(used) is { } spare ? Add(spare) : [folder];
        surplus.ForEach(ScratchFolders.Remove);
    }

    /// <returns>The folders that have to make room for it.</returns>
    private static List<string> Add(Spare spare)
    {
        var surplus = new List<string>();
        lock (Gate)
        {
            Free.Add(spare);
            while (Free.Count > MaxSpares || Free.Sum(static one => one.Bytes) > MaxBytes)
            {
                surplus.Add(Free[0].Folder);
                Free.RemoveAt(0);
            }
        }

        return surplus;
    }

    /// <returns>What is left; null if something cannot be removed.</returns>
    private static Spare? KeepUnchanged(Spare used)
    {
        try
        {
            var kept = new Dictionary<string, FileState>();
            Prune(used.Folder, used.Files, kept);
            return new Spare(used.Origin, used.Folder, kept);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private static void Prune(string folder, Dictionary<string, FileState> restored, Dictionary<string, FileState> kept)
    {
        foreach (var path in Directory.GetFileSystemEntries(folder))
        {
            var state = SandboxFiles.StateOf(path) ?? throw SandboxFiles.NotOpened(path);
            var isKnown = restored.TryGetValue(path, out var former) && former.IsFolder == state.IsFolder;

            // Some disks count only whole seconds.
            var isUnchanged = isKnown && (former.Id, former.Touched) == (state.Id, state.Touched)
                && state.Touched.Nanoseconds != 0;
            if (!state.IsFolder)
            {
                if (isUnchanged) kept[path] = state;
                else File.Delete(path);
            }
            else if (isUnchanged || (isKnown && !HasAttributes(path)))
            {
                _ = SavedFile.SetMode(path, S_IRUSR | S_IWUSR | S_IXUSR);
                Prune(path, restored, kept);
            }
            else
            {
                Directory.Delete(path, recursive: true);
            }
        }
    }

    private static unsafe bool HasAttributes(string path)
    {
        fixed (byte* name = PathText.BytesOf(path + "\0")) return Libc.Call(SystemCall.llistxattr, (long)name) > 0;
    }

    private sealed record Spare(object Origin, string Folder, Dictionary<string, FileState> Files)
    {
        public long Bytes { get; } = Files.Values.Sum(static file => file.Allocated);
    }
}
