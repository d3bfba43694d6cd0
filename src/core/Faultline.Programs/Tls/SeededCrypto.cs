using Org.BouncyCastle.Crypto.Digests;
using Org.BouncyCastle.Crypto.Prng;
using Org.BouncyCastle.Security;
using Org.BouncyCastle.Tls.Crypto;
using Org.BouncyCastle.Tls.Crypto.Impl.BC;

namespace Faultline.Programs.Tls;

/// <summary>Cryptography in which every key and nonce follows from a seed. It protects nothing.</summary>
internal sealed class SeededCrypto(byte[] seed) : BcTlsCrypto(RandomOf(seed)), TlsNonceGenerator
{
    /// <summary>Ignores the material, which contains the real time.</summary>
    public override TlsNonceGenerator CreateNonceGenerator(byte[] additionalSeedMaterial) => this;

    public override TlsNonceGenerator CreateNonceGenerator(ReadOnlySpan<byte> additionalSeedMaterial) => this;

    public byte[] GenerateNonce(int size) => SecureRandom.GetNextBytes(SecureRandom, size);

    private static SecureRandom RandomOf(byte[] seed)
    {
        var generator = new DigestRandomGenerator(new Sha256Digest());
        generator.AddSeedMaterial(seed);
        return new SecureRandom(generator);
    }
}
