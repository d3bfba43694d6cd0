using Faultline.Simulation.Disks;
using Faultline.Testing.Driving;
using Faultline.Testing.Interposition;

namespace Faultline.Testing.Files;

/// <summary>A file on a simulated disk as code has it open once, with the locks that it holds.</summary>
internal sealed class OpenFile
{
    /// <summary>The most bytes that a simulated file can have.</summary>
    private const long MaxBytes = 1 << 30;

    private readonly ProcessFiles _files;
    private readonly SharedFile _file;
    private FileSharing _sharing;
    private int _readSlots;
    private int _writeSlots;

    public OpenFile(ProcessFiles files, SharedFile file)
    {
        (_files, _file) = (files, file);
        file.Users.Add(this);
    }

    /// <summary>Whether its process lives.</summary>
    public bool IsAlive => _files.IsAlive;

    public long Length => _file.Content.Length;

    /// <summary>Its name; null for a temporary file.</summary>
    public string? Name => _file.Name;

    public DiskFile Content => _file.Content;

    /// <summary>The lock held by this connection.</summary>
    public FileLock Lock { get; private set; }

    /// <summary>Whether it uses the shared memory.</summary>
    public bool UsesMemory { get; private set; }

    /// <summary>Whether the file is deleted when it is closed.</summary>
    public bool IsTemporary { get; set; }

    /// <summary>Whether its next sync is for its folder too, as SQLite does for a journal that it has opened.</summary>
    public bool SyncsFolder { get; set; }

    private IEnumerable<OpenFile> Others => _file.Users.Where(user => user != this);

    /// <summary>Reads.</summary>
    /// <returns>The number of bytes read.</returns>
    public int Read(long offset, Span<byte> target) => _file.Content.ReadAt(offset, target);

    /// <summary>Writes.</summary>
    /// <returns>Whether there is room.</returns>
    public bool Write(long offset, ReadOnlySpan<byte> bytes)
    {
        if (!HasRoom(offset + bytes.Length)) return false;
        _file.Content.WriteAt(offset, bytes.ToArray());
        Changed(offset, bytes.Length);
        return true;
    }

    /// <summary>Changes its length.</summary>
    /// <returns>Whether there is room.</returns>
    public bool Resize(long length)
    {
        if (!HasRoom(length)) return false;
        _file.Content.Resize(length);
        Changed(length, 0);
        return true;
    }

    /// <summary>Makes the written data durable. This takes as long as the disk takes; other code continues meanwhile.</summary>
    public StorageStatus Sync()
    {
        var status = SyncContent();
        if (status != StorageStatus.Ok || !SyncsFolder || !IsAlive || _file.Name is not { } name) return status;
        _files.Disk.SyncFolderOf(name);
        SyncsFolder = false;
        return status;
    }

    /// <summary>Shares the file with others that have it open, or not.</summary>
    /// <returns>Whether the others allow it.</returns>
    public bool TryShare(FileSharing sharing)
    {
        var others = Others.Select(static other => other._sharing).DefaultIfEmpty().Max();
        if (sharing == FileSharing.Exclusive ? others != FileSharing.Any : sharing != FileSharing.Any && others == FileSharing.Exclusive)
            return false;
        _sharing = sharing;
        return true;
    }

    /// <summary>Takes a lock. It never waits.</summary>
    /// <returns>Whether it has it.</returns>
    public bool TryLock(FileLock wanted)
    {
        if (Lock >= wanted) return true;
        var strongest = Others.Select(static other => other.Lock).DefaultIfEmpty().Max();
        if (wanted == FileLock.Shared ? strongest >= FileLock.Pending : strongest >= FileLock.Reserved) return false;
        if (wanted == FileLock.Exclusive && strongest >= FileLock.Shared)
        {
            // Current readers may finish; no new ones start.
            Lock = FileLock.Pending;
            return false;
        }

        Lock = wanted;
        return true;
    }

    /// <summary>Releases a lock down to the given level.</summary>
    public void Unlock(FileLock kept) => Lock = Lock < kept ? Lock : kept;

    /// <summary>Whether a connection is about to write.</summary>
    public bool IsReserved() => _file.Users.Exists(static user => user.Lock >= FileLock.Reserved);

    /// <summary>Shares memory with the others.</summary>
    public nint Map(int region, int bytes, bool extends)
    {
        UsesMemory = true;
        return _file.Memory(region, bytes, extends);
    }

    /// <summary>Stops sharing the memory.</summary>
    public void Unmap()
    {
        (UsesMemory, _readSlots, _writeSlots) = (false, 0, 0);
        _file.Release();
    }

    /// <summary>Takes locks of the shared memory, a bit each.</summary>
    /// <returns>Whether it has them.</returns>
    public bool TryLockSlots(int slots, bool isExclusive)
    {
        if (Others.Any(other => ((isExclusive ? other._readSlots | other._writeSlots : other._writeSlots) & slots) != 0)) return false;
        if (isExclusive) _writeSlots |= slots;
        else _readSlots |= slots;
        return true;
    }

    /// <summary>Gives up locks of the shared memory.</summary>
    public void UnlockSlots(int slots) => (_readSlots, _writeSlots) = (_readSlots & ~slots, _writeSlots & ~slots);

    public void Close()
    {
        Unmap();
        _file.Users.Remove(this);
        if (IsAlive) _file.Content.Close();
        if (_file.Users.Count > 0) return;
        _files.Forget(_file);
        if (IsTemporary && _file.Name is { } name && IsAlive) _files.Disk.Delete(name);
    }

    private StorageStatus SyncContent()
    {
        if (_file.Name is { } name && _files.Process is not null && SimulatedThread.Current is not null
            && _files.Disk.Find(name) == _file.Content)
        {
            var answer = BlockingCalls.Do((_files.Process.Files, name), static (me, call) =>
            {
                var done = call.Files.BeginSync(call.name);
                BlockingCalls.Wait(me, Timeout.Infinite, () => done.IsCompleted);
                return (long)done.Result.Status;
            });
            return answer == Interception.GoOn ? StorageStatus.Failed : (StorageStatus)answer;
        }

        _file.Content.Sync(_file.Content.Issued);
        return StorageStatus.Ok;
    }

    private bool HasRoom(long length) => length <= MaxBytes && (_file.Name is null || _files.Disk.CanGrow(_file.Content, length));

    private void Changed(long offset, long length)
    {
        if (_file.Name is not null) _files.Mark(offset, length);
    }
}

/// <summary>The lock levels of SQLite.</summary>
internal enum FileLock
{
    /// <summary>No lock.</summary>
    None,

    /// <summary>The connection reads.</summary>
    Shared,

    /// <summary>The connection is about to write; others may read.</summary>
    Reserved,

    /// <summary>The connection waits for the readers to end.</summary>
    Pending,

    /// <summary>The connection writes.</summary>
    Exclusive,
}
