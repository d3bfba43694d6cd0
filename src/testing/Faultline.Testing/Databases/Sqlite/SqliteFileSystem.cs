using System.Runtime.InteropServices;
using System.Text;
using Faultline.Testing.Driving;
using Faultline.Testing.Files;
using static Faultline.Testing.Databases.Sqlite.SqliteFileCalls;

namespace Faultline.Testing.Databases.Sqlite;

/// <summary>The operating system interface of SQLite (sqlite3_vfs), with the files and the clock of the simulated host.</summary>
/// <remarks>It wraps the library's own, which code outside the simulation continues to use.</remarks>
internal static unsafe class SqliteFileSystem
{
    private const int CannotOpen = 14;
    private const int NoSuchFile = IoError | (23 << 8);
    private const int Creates = 0x4;
    private const int DeletedOnClose = 0x8;
    private const int IsNew = 0x10;
    private const int Exists = 0;

    /// <summary>
    /// The kinds of files for which the library syncs the folder: rollback journals, super-journals and WAL files.
    /// </summary>
    private const int Journals = 0x800 | 0x4000 | 0x80000;

    /// <summary>Milliseconds from the beginning of Julian days to that of Unix.</summary>
    private const long JulianMilliseconds = 210_866_760_000_000;

    /// <summary>Creates a file system that wraps another one.</summary>
    /// <returns>Its address, which stays valid.</returns>
    public static nint Create(nint real)
    {
        var own = (Native*)Copy(real);
        own->Version = 2;
        own->Real = (Native*)real;
        own->FileBytes = Math.Max(own->FileBytes, sizeof(NativeFile));
        own->Next = 0;
        own->Name = Marshal.StringToCoTaskMemUTF8("faultline");
        own->Open = &Open;
        own->Delete = &Delete;
        own->Access = &Access;
        own->GetFullName = &GetFullName;
        own->GetRandom = &GetRandom;
        own->Sleep = &Sleep;
        own->GetTime = &GetTime;
        own->GetMilliseconds = &GetMilliseconds;
        return (nint)own;
    }

    /// <summary>Creates a copy of a file system: the library shares caches between connections with the same one.</summary>
    /// <returns>Its address, which stays valid.</returns>
    public static nint Copy(nint own)
    {
        var copy = (Native*)NativeMemory.Alloc((nuint)sizeof(Native));
        *copy = *(Native*)own;
        return (nint)copy;
    }

    [UnmanagedCallersOnly]
    private static int Open(Native* system, byte* name, NativeFile* file, int flags, int* outFlags)
    {
        if (ProcessFiles.Current() is not { } files) return system->Real->Open(system->Real, name, file, flags, outFlags);
        var open = files.Open(name is null ? null : NameOf(name), (flags & Creates) != 0, (flags & IsNew) != 0);
        file->Functions = null;
        if (open is null) return CannotOpen;
        open.IsTemporary = (flags & DeletedOnClose) != 0;
        open.SyncsFolder = (flags & Creates) != 0 && (flags & Journals) != 0;
        Give(open, file);
        if (outFlags is not null) *outFlags = flags;
        return Ok;
    }

    [UnmanagedCallersOnly]
    private static int Delete(Native* system, byte* name, int syncs)
    {
        if (ProcessFiles.Current() is not { } files) return system->Real->Delete(system->Real, name, syncs);
        if (!files.Disk.Delete(NameOf(name))) return NoSuchFile;
        if (syncs != 0) files.Disk.SyncFolderOf(NameOf(name));
        return Ok;
    }

    [UnmanagedCallersOnly]
    private static int Access(Native* system, byte* name, int kind, int* answer)
    {
        if (ProcessFiles.Current() is not { } files) return system->Real->Access(system->Real, name, kind, answer);

        // To the library an empty file is none.
        *answer = files.Disk.Find(NameOf(name)) is { } file && (kind != Exists || file.Length > 0) ? 1 : 0;
        return Ok;
    }

    [UnmanagedCallersOnly]
    private static int GetFullName(Native* system, byte* name, int length, byte* target)
    {
        if (ProcessFiles.Current() is null) return system->Real->GetFullName(system->Real, name, length, target);
        var bytes = Encoding.UTF8.GetBytes(Path.GetFullPath(Text(name)));
        if (bytes.Length >= length) return CannotOpen;
        bytes.CopyTo(new Span<byte>(target, length));
        target[bytes.Length] = 0;
        return Ok;
    }

    [UnmanagedCallersOnly]
    private static int GetRandom(Native* system, int length, byte* target)
    {
        if (ProcessFiles.Current() is not { } files) return system->Real->GetRandom(system->Real, length, target);
        var random = Prng.Stream(files.Seed, "sqlite");
        for (var i = 0; i < length; i++) target[i] = (byte)random.Below(256);
        return length;
    }

    [UnmanagedCallersOnly]
    private static int Sleep(Native* system, int microseconds)
    {
        if (ProcessFiles.Current() is null) return system->Real->Sleep(system->Real, microseconds);

        // If no other thread can continue, nothing would change meanwhile.
        var milliseconds = Math.Max(1, microseconds / 1000);
        BlockingCalls.Do(milliseconds, static (me, milliseconds) => BlockingCalls.Wait(me, milliseconds, static () => false) ? 1 : 0);
        return microseconds;
    }

    [UnmanagedCallersOnly]
    private static int GetTime(Native* system, double* days)
    {
        if (ProcessFiles.Current() is not { } files) return system->Real->GetTime(system->Real, days);
        *days = MillisecondsOf(files.Clock) / 86_400_000.0;
        return Ok;
    }

    [UnmanagedCallersOnly]
    private static int GetMilliseconds(Native* system, long* milliseconds)
    {
        if (ProcessFiles.Current() is not { } files) return system->Real->GetMilliseconds(system->Real, milliseconds);
        *milliseconds = MillisecondsOf(files.Clock);
        return Ok;
    }

    private static long MillisecondsOf(DateTimeOffset time) => time.ToUnixTimeMilliseconds() + JulianMilliseconds;

    private static string NameOf(byte* name) => ProcessFiles.NameOf(Text(name));

    private static string Text(byte* words) => Marshal.PtrToStringUTF8((nint)words) ?? "";

    /// <summary>The library's own structure for a file system.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private struct Native
    {
        public int Version;
        public int FileBytes;
        public int MaxNameBytes;
        public nint Next;
        public nint Name;
        public Native* Real;
        public delegate* unmanaged<Native*, byte*, NativeFile*, int, int*, int> Open;
        public delegate* unmanaged<Native*, byte*, int, int> Delete;
        public delegate* unmanaged<Native*, byte*, int, int*, int> Access;
        public delegate* unmanaged<Native*, byte*, int, byte*, int> GetFullName;
        public nint OpenLibrary;
        public nint GetLibraryError;
        public nint FindFunction;
        public nint CloseLibrary;
        public delegate* unmanaged<Native*, int, byte*, int> GetRandom;
        public delegate* unmanaged<Native*, int, int> Sleep;
        public delegate* unmanaged<Native*, double*, int> GetTime;
        public nint GetLastError;
        public delegate* unmanaged<Native*, long*, int> GetMilliseconds;
    }
}
