using System.IO.Compression;
using System.Security.Cryptography;
using System.Text.Json;
using Faultline.Runtime.Storage;

namespace Faultline.Workbench.Backups;

/// <summary>Writes a backup: a ZIP archive of a node's files, with a manifest that has their digests.</summary>
/// <remarks>It is written to a temporary place and moved when it is complete, so that there is never half a backup.</remarks>
internal sealed class BackupWriter : IDisposable
{
    public const string ManifestName = "backup.json";

    private readonly string _path;
    private readonly FileStream _file;
    private readonly ZipArchive _archive;
    private readonly List<BackedUpFile> _files = [];

    /// <summary>Begins a backup.</summary>
    /// <exception cref="BadInputException">There is such a file already, or it cannot be written.</exception>
    public BackupWriter(string path)
    {
        _path = path;
        if (File.Exists(path)) throw new BadInputException($"{path} already exists: choose another file for the backup");
        try
        {
            _file = File.Create(path + ".new");
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException or NotSupportedException)
        {
            throw new BadInputException($"{path} cannot be written: {error.Message.TrimEnd('.')}", error);
        }

        _archive = new ZipArchive(_file, ZipArchiveMode.Create, leaveOpen: true);
    }

    /// <summary>Begins a file; it ends when the stream is disposed.</summary>
    public Stream Add(string name) => new DigestStream(
        _archive.CreateEntry(name, CompressionLevel.Fastest).Open(),
        (bytes, digest) => _files.Add(new BackedUpFile(name, bytes, digest)));

    /// <summary>Ends the backup, and makes it durable.</summary>
    public void Finish(Func<IReadOnlyList<BackedUpFile>, BackupManifest> manifest)
    {
        using (var entry = _archive.CreateEntry(ManifestName).Open())
            JsonSerializer.Serialize(entry, manifest(_files), BackupJson.Default.BackupManifest);
        _archive.Dispose();
        _file.Dispose();
        Durable.Move(_path + ".new", _path);
    }

    /// <summary>Removes an unfinished backup.</summary>
    public void Dispose()
    {
        _file.Dispose();
        File.Delete(_path + ".new");
    }

    /// <summary>Passes written bytes on, and reports their length and digest at the end.</summary>
    private sealed class DigestStream(Stream inner, Action<long, string> ended) : Stream
    {
        private readonly IncrementalHash _hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        private long _length;
        private bool _isEnded;

        public override bool CanRead => false;

        public override bool CanSeek => false;

        public override bool CanWrite => true;

        public override long Length => _length;

        public override long Position { get => _length; set => throw new NotSupportedException(); }

        public override void Flush() => inner.Flush();

        public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

        public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

        public override void SetLength(long value) => throw new NotSupportedException();

        public override void Write(byte[] buffer, int offset, int count)
        {
            _hash.AppendData(buffer, offset, count);
            inner.Write(buffer, offset, count);
            _length += count;
        }

        protected override void Dispose(bool disposing)
        {
            if (disposing && !_isEnded)
            {
                _isEnded = true;
                inner.Dispose();
                ended(_length, Convert.ToHexStringLower(_hash.GetHashAndReset()));
                _hash.Dispose();
            }

            base.Dispose(disposing);
        }
    }
}
