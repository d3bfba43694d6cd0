using System.Text;
using Faultline.Model.Storage;
using Faultline.Runtime.Storage;
using Microsoft.Win32.SafeHandles;

namespace Faultline.Runtime.Tests.Storage;

public sealed class RealFileTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("faultline-");
    private readonly DiskSpace _space = new();
    private readonly RealFile _file;

    /// <summary>A span does not keep a large file mapped. Its content does, which a node's loop holds during the whole step.</summary>
    private readonly List<StoredContent> _read = [];

    public RealFileTests() => _file = new RealFile(_folder.FullName, "log", _space);

    public void Dispose()
    {
        _file.Dispose();
        _folder.Delete(recursive: true);
    }

    [Fact]
    public void What_is_written_is_read()
    {
        _file.Write(0, "abc"u8.ToArray());
        _file.Write(3, "def"u8.ToArray());

        Assert.Equal(StorageStatus.Ok, _file.Sync());
        Assert.Equal("abcdef"u8, Read());
    }

    [Fact]
    public void A_large_file_is_read_whole()
    {
        const int Length = (32 << 20) + 1;
        _file.Write(0, "first"u8.ToArray());
        _file.Write(Length - 4, "last"u8.ToArray());

        var content = Read();
        GC.Collect();
        GC.WaitForPendingFinalizers();

        Assert.Equal(Length, content.Length);
        Assert.StartsWith("first", Encoding.ASCII.GetString(content[..8]), StringComparison.Ordinal);
        Assert.Equal("last"u8, content[^4..]);
        Assert.False(content[5..^4].ContainsAnyExcept((byte)0));
    }

    [Fact]
    public void What_was_read_of_a_large_file_stays_the_same_when_the_file_is_replaced()
    {
        _file.Write((32 << 20) - 4, "last"u8.ToArray());
        _file.Read(out var content);

        Assert.Equal(StorageStatus.Ok, _file.Replace("short"u8.ToArray()));

        Assert.Equal("short"u8, Read());
        Assert.Equal("last"u8, content!.From(0).Span[^4..]);
        GC.KeepAlive(content);
    }

    [Fact]
    public void A_file_that_was_never_written_is_missing() => Assert.Equal(StorageStatus.Missing, _file.Read(out _));

    [Fact]
    public void A_replacement_takes_the_place_of_everything()
    {
        _file.Write(0, "a long content"u8.ToArray());
        _file.Sync();

        Assert.Equal(StorageStatus.Ok, _file.Replace("short"u8.ToArray()));
        _file.Write(5, "er"u8.ToArray());

        Assert.Equal(StorageStatus.Ok, _file.Sync());
        Assert.Equal("shorter"u8, Read());
        Assert.Equal(["log"], _folder.EnumerateFiles().Select(static file => file.Name));
    }

    [Fact]
    public async Task A_large_file_that_was_replaced_stays_whole_for_who_reads_it_and_is_freed_in_steps_for_nobody()
    {
        var path = Path.Combine(_folder.FullName, "large");
        using var reader = Open();
        using var first = Open();
        RandomAccess.SetLength(first, 40 << 20);
        await FreedFile.CloseAsync(first);
        Assert.Equal(40 << 20, RandomAccess.GetLength(reader));
        reader.Dispose();

        var alone = Open();
        var freed = FreedFile.CloseAsync(alone);
        await freed;

        // The file is truncated in steps of 4 MiB. The last one is normally freed with the handle, but this file still has a name.
        Assert.Equal(4 << 20, new FileInfo(path).Length);
        File.Delete(path);

        SafeFileHandle Open() => File.OpenHandle(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.ReadWrite | FileShare.Delete);
    }

    /// <summary>
    /// Checking whether a file is open elsewhere takes a lease on it. When a lease is broken, a signal is sent that by default ends the process.
    /// </summary>
    [Fact]
    public async Task A_file_that_is_freed_can_be_opened_by_others()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "only Linux has leases on files");
        var path = Path.Combine(_folder.FullName, "large");
        var alone = File.OpenHandle(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.ReadWrite | FileShare.Delete);
        RandomAccess.SetLength(alone, 40 << 20);

        var freed = FreedFile.CloseAsync(alone);
        while (new FileInfo(path).Length == 40 << 20 && !freed.IsCompleted) await Task.Yield();
        using var other = File.OpenHandle(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
        await freed;

        Assert.True(RandomAccess.GetLength(other) < 40 << 20);
    }

    [Fact]
    public void What_does_not_fit_is_not_written_and_neither_is_what_follows_until_the_sync()
    {
        _file.Write(0, "abc"u8.ToArray());
        _file.Sync();
        _space.Limit = 4;

        _file.Write(3, "de"u8.ToArray());
        _file.Write(3, "f"u8.ToArray());

        Assert.Equal(StorageStatus.Full, _file.Sync());
        Assert.Equal("abc"u8, Read());
        _file.Write(3, "f"u8.ToArray());
        Assert.Equal(StorageStatus.Ok, _file.Sync());
        Assert.Equal("abcf"u8, Read());
    }

    [Fact]
    public void A_replacement_that_does_not_fit_leaves_the_old_content()
    {
        _file.Write(0, "abc"u8.ToArray());
        _file.Sync();
        _space.Limit = 5;

        Assert.Equal(StorageStatus.Full, _file.Replace("defg"u8.ToArray()));

        Assert.Equal("abc"u8, Read());
        Assert.Equal(3, _space.Used);
    }

    [Fact]
    public void A_replacement_gives_back_the_room_of_what_it_replaces()
    {
        _file.Write(0, "abcd"u8.ToArray());
        _file.Sync();

        Assert.Equal(StorageStatus.Ok, _file.Replace("ef"u8.ToArray()));

        Assert.Equal(2, _space.Used);
    }

    [Fact]
    public void What_a_full_device_refuses_takes_no_room()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "only Linux has a device that is always full");
        File.CreateSymbolicLink(Path.Combine(_folder.FullName, "log"), "/dev/full");

        _file.Write(0, "abc"u8.ToArray());

        Assert.Equal(StorageStatus.Full, _file.Sync());
        Assert.Equal(0, _space.Used);
    }

    [Fact]
    public void A_sync_that_fails_is_a_failure_until_one_succeeds()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "only Linux has a device that takes everything and cannot be synced");
        var log = Path.Combine(_folder.FullName, "log");
        File.CreateSymbolicLink(log, "/dev/null");

        _file.Write(0, "abc"u8.ToArray());

        Assert.Equal(StorageStatus.Failed, _file.Sync());
        Assert.Equal(StorageStatus.Failed, _file.Sync());
        Assert.Contains("cannot be synced", _file.Trouble?.Error, StringComparison.Ordinal);
        Assert.Equal(StorageStatus.Ok, _file.Replace("abc"u8.ToArray()));
        Assert.Null(_file.Trouble);
    }

    [Fact]
    public void Writing_over_what_is_there_takes_no_more_room()
    {
        _space.Limit = 3;
        _file.Write(0, "abc"u8.ToArray());
        _file.Write(0, "def"u8.ToArray());

        Assert.Equal(StorageStatus.Ok, _file.Sync());
        Assert.Equal(3, _space.Used);
    }

    private ReadOnlySpan<byte> Read()
    {
        Assert.Equal(StorageStatus.Ok, _file.Read(out var content));
        _read.Add(content!);
        return content!.From(0).Span;
    }
}
