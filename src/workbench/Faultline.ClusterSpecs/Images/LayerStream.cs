using System.IO.Compression;
using System.Security.Cryptography;

namespace Faultline.Workbench.Images;

/// <summary>
/// The content of a layer or an archive without its compression. It is counted and hashed as it is read.
/// </summary>
internal sealed class LayerStream : Stream
{
    private const int BufferSize = 128 << 10;

    private readonly IncrementalHash _hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
    private readonly Stream _content;
    private readonly long _room;
    private byte[] _buffer = new byte[BufferSize];
    private long _count;
    private Memory<byte> _unread;

    /// <summary>Takes over a stream that can seek.</summary>
    /// <param name="packed">The bytes, with gzip, zstd or no compression.</param>
    /// <param name="room">How many bytes may come out.</param>
    public LayerStream(Stream packed, long room) => (_content, _room) = (Unpacked(packed), room);

    public override bool CanRead => true;

    public override bool CanSeek => false;

    public override bool CanWrite => false;

    public override long Length => throw new NotSupportedException();

    /// <summary>Gets the number of bytes that have been read.</summary>
    public override long Position { get => _count - _unread.Length; set => throw new NotSupportedException(); }

    /// <summary>Gets whether it has a compression.</summary>
    public bool IsCompressed => _content is GZipStream or ZstdSharp.DecompressionStream;

    /// <summary>Reads the rest, and gets the digest of all.</summary>
    public string Finish()
    {
        do _unread = default;
        while (Fill());
        return "sha256:" + Convert.ToHexStringLower(_hash.GetHashAndReset());
    }

    /// <summary>Gets the next bytes, or fewer at the end. Changes to them do not count for the digest.</summary>
    public Span<byte> Peek(int count)
    {
        if (count > _buffer.Length) _buffer = new byte[count];
        while (_unread.Length < count && Fill()) continue;
        return _unread.Span[..Math.Min(count, _unread.Length)];
    }

    public override int Read(byte[] buffer, int offset, int count) => Read(buffer.AsSpan(offset, count));

    public override int Read(Span<byte> buffer)
    {
        if (_unread.IsEmpty) Fill();
        var count = Math.Min(buffer.Length, _unread.Length);
        _unread.Span[..count].CopyTo(buffer);
        _unread = _unread[count..];
        return count;
    }

    public override void Flush()
    {
    }

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        _hash.Dispose();
        _content.Dispose();
        base.Dispose(disposing);
    }

    private static Stream Unpacked(Stream packed)
    {
        Span<byte> head = stackalloc byte[4];
        packed.Seek(-packed.ReadAtLeast(head, head.Length, throwOnEndOfStream: false), SeekOrigin.Current);
        return head switch
        {
            [0x1f, 0x8b, ..] => new GZipStream(new BufferedStream(packed, BufferSize), CompressionMode.Decompress),

            // Zstd can begin with a frame that readers skip.
            [0x28, 0xb5, 0x2f, 0xfd] or [>= 0x50 and <= 0x5f, 0x2a, 0x4d, 0x18] =>
                new ZstdSharp.DecompressionStream(packed, leaveOpen: false),
            _ => packed,
        };
    }

    /// <summary>Adds bytes behind the unread ones.</summary>
    private bool Fill()
    {
        _unread.CopyTo(_buffer);
        int count;
        try
        {
            count = _content.Read(_buffer.AsSpan(_unread.Length));
        }
        catch (ZstdSharp.ZstdException error)
        {
            throw new InvalidDataException(error.Message, error);
        }

        _hash.AppendData(_buffer, _unread.Length, count);
        _unread = _buffer.AsMemory(0, _unread.Length + count);
        _count += count;
        return _count <= _room ? count > 0
            : throw new ImageLimitException($"more than {Figures.Bytes(InputLimits.ImageBytes)}");
    }
}

/// <summary>An image is past one of the <see cref="InputLimits"/>.</summary>
/// <param name="size">What it has, such as "more than 20 GB".</param>
internal sealed class ImageLimitException(string size) : IOException($"it has {size}, which is the limit");
