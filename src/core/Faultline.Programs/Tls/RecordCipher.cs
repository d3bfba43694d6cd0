using System.Buffers.Binary;
using Org.BouncyCastle.Crypto;
using Org.BouncyCastle.Crypto.Modes;
using Org.BouncyCastle.Crypto.Parameters;
using Org.BouncyCastle.Tls;
using Org.BouncyCastle.Tls.Crypto;

namespace Faultline.Programs.Tls;

/// <summary>Decrypts the records that one end of a TLS connection writes.</summary>
/// <param name="suite">The algorithms.</param>
/// <param name="key">The key of that end.</param>
/// <param name="iv">The constant part of its nonces.</param>
internal sealed class RecordCipher(AeadSuite suite, byte[] key, byte[] iv)
{
    /// <summary>A record begins with its type, a version and its length.</summary>
    public const int HeaderSize = 5;

    private const int NonceSize = 12, TagSize = 16, SaltSize = 4;

    private ulong _sequence;

    /// <summary>The traffic secret of TLS 1.3.</summary>
    private byte[] Secret { get; init; } = [];

    /// <summary>Gets whether it has decrypted a record.</summary>
    public bool HasWorked => _sequence > 0;

    /// <summary>Derives it as in TLS 1.3 (RFC 8446, section 7.3).</summary>
    public static RecordCipher OfTrafficSecret(AeadSuite suite, byte[] secret)
    {
        var key = Expand(suite, secret, "key", suite.KeySize);
        return new(suite, key, Expand(suite, secret, "iv", NonceSize)) { Secret = secret };
    }

    /// <summary>Derives it as in TLS 1.2 (RFC 5246, section 6.3).</summary>
    /// <param name="suite">The algorithms.</param>
    /// <param name="secret">The master secret.</param>
    /// <param name="randoms">The random number of the server, and then that of the client.</param>
    /// <param name="isOfClient">Whether the client writes the records.</param>
    public static RecordCipher OfMasterSecret(AeadSuite suite, byte[] secret, byte[] randoms, bool isOfClient)
    {
        var keySize = suite.KeySize;
        var ivSize = suite.IsChaCha ? NonceSize : SaltSize;
        var function = suite.HasSha384 ? PrfAlgorithm.tls_prf_sha384 : PrfAlgorithm.tls_prf_sha256;
        var block = SecretOf(secret)
            .DeriveUsingPrf(function, ExporterLabel.key_expansion, randoms, 2 * (keySize + ivSize)).Extract();
        var place = isOfClient ? 0 : 1;
        var key = block.AsSpan(place * keySize, keySize);
        var iv = block.AsSpan((2 * keySize) + (place * ivSize), ivSize);
        return new(suite, [.. key], [.. iv]);
    }

    /// <summary>Gets the cipher that follows a KeyUpdate of TLS 1.3.</summary>
    public RecordCipher Update() => OfTrafficSecret(suite, Expand(suite, Secret, "traffic upd", Secret.Length));

    /// <summary>Decrypts the next record.</summary>
    /// <returns>Its type and its content; null if it has another key, and then it does not count.</returns>
    public (byte Type, byte[] Content)? Decrypt(ReadOnlySpan<byte> record)
    {
        var sentNonceSize = NonceSize - iv.Length;
        if (record.Length < HeaderSize + sentNonceSize + TagSize) return null;
        var header = record[..HeaderSize];
        var encrypted = record[(HeaderSize + sentNonceSize)..];
        byte[] nonce = sentNonceSize > 0 ? [.. iv, .. record.Slice(HeaderSize, sentNonceSize)] : NumberedNonce();
        var content = new byte[encrypted.Length - TagSize];
        byte[] associated = suite.IsOfTls13
            ? [.. header]
            : [.. SequenceBytes(), .. header[..3], (byte)(content.Length >> 8), (byte)(content.Length & 0xFF)];
        if (!TryOpen(nonce, associated, encrypted, content)) return null;
        _sequence++;
        if (!suite.IsOfTls13) return (header[0], content);

        // The true type follows the content, and zeros follow that.
        var end = content.AsSpan().LastIndexOfAnyExcept((byte)0);
        return end < 0 ? null : (content[end], content[..end]);
    }

    private static TlsSecret SecretOf(byte[] secret) => new SeededCrypto([]).CreateSecret(secret);

    private static byte[] Expand(AeadSuite suite, byte[] secret, string label, int length)
    {
        var hash = suite.HasSha384 ? CryptoHashAlgorithm.sha384 : CryptoHashAlgorithm.sha256;
        return TlsCryptoUtilities.HkdfExpandLabel(SecretOf(secret), hash, label, Array.Empty<byte>(), length).Extract();
    }

    private byte[] SequenceBytes()
    {
        var bytes = new byte[sizeof(ulong)];
        BinaryPrimitives.WriteUInt64BigEndian(bytes, _sequence);
        return bytes;
    }

    private byte[] NumberedNonce()
    {
        byte[] number = [.. new byte[NonceSize - sizeof(ulong)], .. SequenceBytes()];
        return [.. iv.Zip(number, static (one, other) => (byte)(one ^ other))];
    }

    private bool TryOpen(byte[] nonce, byte[] associated, ReadOnlySpan<byte> encrypted, Span<byte> content)
    {
        IAeadCipher cipher = suite.IsChaCha ? new ChaCha20Poly1305() : new GcmBlockCipher(AesUtilities.CreateEngine());
        cipher.Init(forEncryption: false, new AeadParameters(new KeyParameter(key), 8 * TagSize, nonce, associated));
        try
        {
            var count = cipher.ProcessBytes(encrypted, content);
            cipher.DoFinal(content[count..]);
            return true;
        }
        catch (InvalidCipherTextException)
        {
            return false;
        }
    }
}

/// <summary>A cipher suite with AES-GCM or ChaCha20-Poly1305.</summary>
internal sealed record AeadSuite(bool IsOfTls13, int Algorithm)
{
    public bool IsChaCha => Algorithm == EncryptionAlgorithm.CHACHA20_POLY1305;

    public bool HasSha384 => Algorithm == EncryptionAlgorithm.AES_256_GCM;

    public int KeySize => Algorithm == EncryptionAlgorithm.AES_128_GCM ? 16 : 32;

    /// <summary>Gets the suite with a number; null if it has other algorithms.</summary>
    public static AeadSuite? Of(int number)
    {
        var algorithm = TlsUtilities.GetEncryptionAlgorithm(number);
        var isKnown = algorithm is EncryptionAlgorithm.AES_128_GCM or EncryptionAlgorithm.AES_256_GCM
            or EncryptionAlgorithm.CHACHA20_POLY1305;
        var isOfTls13 = number is >= CipherSuite.TLS_AES_128_GCM_SHA256 and <= CipherSuite.TLS_CHACHA20_POLY1305_SHA256;
        return isKnown ? new(isOfTls13, algorithm) : null;
    }
}
