using Faultline.Systems.Bitcoin.Headers;
using Faultline.Systems.BlockChain;

namespace Faultline.Systems.Bitcoin.Sync;

/// <summary>Serializes headers in messages: 80 bytes each, without separators.</summary>
internal static class HeaderBytes
{
    public static byte[] Write(IReadOnlyList<HeaderEntry> entries)
    {
        var bytes = new byte[BlockHeader.Size * entries.Count];
        for (var i = 0; i < entries.Count; i++) entries[i].Header.Write(bytes.AsSpan(BlockHeader.Size * i));
        return bytes;
    }

    /// <summary>Parses headers; null if the bytes are invalid or there are too many.</summary>
    public static BlockHeader[]? Read(byte[] bytes)
    {
        if (bytes.Length % BlockHeader.Size != 0 || bytes.Length / BlockHeader.Size > Locator.MaxHeaders) return null;
        var headers = new BlockHeader[bytes.Length / BlockHeader.Size];
        for (var i = 0; i < headers.Length; i++) headers[i] = BlockHeader.From(bytes.AsSpan(BlockHeader.Size * i, BlockHeader.Size));
        return headers;
    }
}
