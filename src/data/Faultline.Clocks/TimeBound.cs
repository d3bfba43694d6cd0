using System.Buffers.Binary;
using Faultline.Runtime.Storage;

namespace Faultline.Clocks;

/// <summary>A persistent upper bound of the times that a process has used.</summary>
/// <remarks>
/// A process reserves time before using it: it saves a later bound and then uses times up to that bound. After a restart it uses only times
/// after the saved bound, so it never reuses one, even if the machine's clock went back in between. Thread-safe.
/// </remarks>
public sealed class TimeBound
{
    private readonly Func<DateTimeOffset, DateTimeOffset>? _extend;
    private readonly Lock _gate = new();
    private long _limit;

    /// <summary>Creates a bound.</summary>
    /// <param name="saved">The last bound that an earlier process saved; null if there was none.</param>
    /// <param name="extend">
    /// Called with a time that is about to be used. It must durably save a bound at or after that time, and return it. Default: none; set
    /// <see cref="Limit"/> yourself.
    /// </param>
    public TimeBound(DateTimeOffset? saved = null, Func<DateTimeOffset, DateTimeOffset>? extend = null)
    {
        Saved = saved ?? DateTimeOffset.UnixEpoch;
        _limit = Saved.ToUnixTimeMilliseconds();
        _extend = extend;
    }

    /// <summary>Gets the bound of the earlier process. Times up to it must not be used again.</summary>
    public DateTimeOffset Saved { get; }

    /// <summary>Gets or sets the latest time that may be used. Save the new bound durably before setting it.</summary>
    /// <value>In whole milliseconds. It never decreases: earlier values are ignored.</value>
    public DateTimeOffset Limit
    {
        get => DateTimeOffset.FromUnixTimeMilliseconds(Volatile.Read(ref _limit));
        set
        {
            lock (_gate) Volatile.Write(ref _limit, Math.Max(_limit, value.ToUnixTimeMilliseconds()));
        }
    }

    /// <summary>Creates a bound that is stored in a file. The file is replaced atomically and synced.</summary>
    /// <param name="path">The path of the file, which is created if it does not exist.</param>
    /// <param name="ahead">The time to reserve at once. The default is 3 s, which causes one write every 3 s.</param>
    /// <returns>
    /// The bound. If it cannot be saved durably, the clock or generator that needs more time gets an <see cref="IOException"/>.
    /// </returns>
    /// <exception cref="InvalidDataException">The file has other content.</exception>
    public static TimeBound FromFile(string path, TimeSpan? ahead = null)
    {
        var reserve = ahead ?? TimeSpan.FromSeconds(3);
        ArgumentOutOfRangeException.ThrowIfLessThan(reserve, TimeSpan.FromMilliseconds(1), nameof(ahead));
        DateTimeOffset? saved = null;
        if (File.Exists(path))
        {
            var bytes = new FileInfo(path).Length == sizeof(long) ? File.ReadAllBytes(path) : [];
            var time = bytes.Length == sizeof(long) ? BinaryPrimitives.ReadInt64BigEndian(bytes) : -1;
            if (time < 0 || time > DateTimeOffset.MaxValue.ToUnixTimeMilliseconds())
                throw new InvalidDataException($"{path} does not contain a time bound: use another file");
            saved = DateTimeOffset.FromUnixTimeMilliseconds(time);
        }

        return new TimeBound(saved, needed =>
        {
            var bound = needed + reserve;
            Save(path, bound.ToUnixTimeMilliseconds());
            return bound;
        });
    }

    /// <summary>Checks whether a time may be used, and extends the bound if necessary and possible.</summary>
    /// <param name="milliseconds">The time, in milliseconds since 1970.</param>
    /// <returns>True if the time may be used.</returns>
    public bool Allows(long milliseconds)
    {
        if (milliseconds <= Volatile.Read(ref _limit)) return true;
        if (_extend is null) return false;
        lock (_gate)
        {
            if (milliseconds > _limit)
            {
                var extended = _extend(DateTimeOffset.FromUnixTimeMilliseconds(milliseconds)).ToUnixTimeMilliseconds();
                Volatile.Write(ref _limit, Math.Max(_limit, extended));
            }

            return milliseconds <= _limit;
        }
    }

    private static void Save(string path, long bound)
    {
        Span<byte> bytes = stackalloc byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(bytes, bound);
        var draft = path + ".new";
        using (var file = new FileStream(draft, FileMode.Create, FileAccess.Write))
        {
            file.Write(bytes);
            file.Flush();
            Fsync.File(file.SafeFileHandle, draft);
        }

        File.Move(draft, path, overwrite: true);
        Fsync.Directory(Path.GetDirectoryName(Path.GetFullPath(path))!);
    }
}
