namespace Faultline.Simulation.Disks;

/// <summary>
/// The files of a simulated disk as code uses them that opens files: it tells a <see cref="PageCache"/> their changes.
/// </summary>
/// <remarks>
/// A name is a path. Folders are only the beginnings of paths, so no change of a folder itself can be lost.
/// </remarks>
/// <param name="files">All files of the disk, by name.</param>
/// <param name="model">The file system.</param>
/// <param name="clock">Gets the time in ticks.</param>
internal sealed class OpenedFiles(SortedDictionary<string, DiskFile> files, DiskModel model, Func<long> clock)
{
    private readonly SortedDictionary<string, DiskFile> _files = files;
    private readonly Dictionary<string, OpenedFile> _folders = [];

    public PageCache Cache { get; } = new(model);

    public long Now => clock();

    /// <summary>Gets a file as the cache knows it.</summary>
    public OpenedFile Of(DiskFile file) => file.Opened ??= new OpenedFile(this, file, "");

    /// <summary>Gets the place of a path.</summary>
    public FolderEntry EntryOf(string path)
    {
        var start = path.LastIndexOf('/') + 1;
        if (!_folders.TryGetValue(path[..start], out var folder))
            _folders.Add(path[..start], folder = new OpenedFile(this, null, path[..start]));
        return new FolderEntry(folder, path[start..]);
    }

    /// <summary>A file has got a name, has lost one, or both.</summary>
    public void Named(DiskFile file, string? from, string? to, DiskFile? replaced = null) => Cache.Changed(
        new NameChange(Of(file), from is null ? null : EntryOf(from), to is null ? null : EntryOf(to))
        {
            IsLink = from is null && _files.Values.Count(other => other == file) > 1,
            Replaced = replaced is { Exists: true } ? Of(replaced) : null,
        },
        Now);

    /// <summary>A file or a folder.</summary>
    /// <param name="owner">The files of its disk.</param>
    /// <param name="content">The file; null for a folder.</param>
    /// <param name="prefix">How the paths in a folder begin.</param>
    internal sealed class OpenedFile(OpenedFiles owner, DiskFile? content, string prefix) : CachedFile
    {
        private readonly DiskFile? _content = content;
        private readonly string _prefix = prefix;

        public OpenedFiles Owner => owner;

        public override string? Name => _content is null
            ? _prefix.Length == 0 ? "." : _prefix
            : owner._files.FirstOrDefault(file => file.Value == _content).Key;

        public override long Length => _content?.Length ?? 0;

        public override bool IsFolder => _content is null;

        /// <summary>Begins a sync of all that has changed so far.</summary>
        public CacheSync BeginSync() => new(this, owner.Cache.Issued) { Time = owner.Now };

        public override void Read(long offset, Span<byte> bytes) => _content!.ReadAt(offset, bytes);

        public override void Write(long offset, ReadOnlySpan<byte> bytes) => _content!.Put(offset, bytes.ToArray());

        public override void Resize(long length) => _content!.Cut(length);

        public override void Remove(string name) => owner._files.Remove(_prefix + name);

        public override void Restore(string name, CachedFile file) =>
            owner._files[_prefix + name] = ((OpenedFile)file)._content!;

        public override void Move(string name, FolderEntry target, bool exchanges)
        {
            if (owner._files.Remove(_prefix + name, out var file)) target.Folder.Restore(target.Name, owner.Of(file));
        }
    }
}
