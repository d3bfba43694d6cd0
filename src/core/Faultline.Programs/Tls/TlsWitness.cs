namespace Faultline.Programs.Tls;

/// <summary>Reads a TLS connection of which Faultline is one end, at the moment when its bytes are written.</summary>
/// <remarks>
/// A fault must know a request before it arrives. So a second session, with the seed and therefore the keys of
/// Faultline's end, gets the bytes of the program early. What Faultline's end writes is known anyway.
/// </remarks>
/// <param name="twin">The second session.</param>
/// <param name="isCaller">Whether Faultline's end has opened the connection.</param>
internal sealed class TlsWitness(TlsSession twin, bool isCaller)
{
    /// <summary>A ClientHello has its random number within so many bytes.</summary>
    public const int HelloStart = 43;

    private readonly Queue<(long Position, byte[] Data)> _own = [];

    /// <summary>Gets whether <see cref="Forge"/> can respond in place of the callee.</summary>
    public bool IsCallee => !isCaller;

    /// <summary>Gets what identifies a connection by its first bytes, as in a key log.</summary>
    public static string KeyOf(IEnumerable<byte> hello) => Convert.ToHexString([.. hello.Take(HelloStart)]);

    /// <summary>Faultline's end has encrypted data, which begins at a position of its stream.</summary>
    public void Expect(long position, byte[] data) => _own.Enqueue((position, data));

    /// <summary>Gets the data in bytes that one end has written.</summary>
    /// <param name="isOfCaller">Whether that is the caller.</param>
    /// <param name="bytes">The bytes.</param>
    /// <param name="end">The position after them in their stream.</param>
    public byte[] Read(bool isOfCaller, ReadOnlySpan<byte> bytes, long end)
    {
        var data = isOfCaller == isCaller ? TakeOwn(end) : twin.Decrypt(bytes);
        twin.TakeOutput();
        return data;
    }

    /// <summary>Encrypts the last data of a connection, as Faultline's end would.</summary>
    public byte[] Forge(byte[] data)
    {
        if (!twin.IsOpen) return [];
        twin.Encrypt(data);
        twin.Close();
        return twin.TakeOutput();
    }

    private byte[] TakeOwn(long end)
    {
        var all = new List<byte>();
        while (_own.TryPeek(out var next) && next.Position < end)
        {
            all.AddRange(_own.Dequeue().Data);

            // Records are numbered, so the twin has to write them too.
            if (twin.IsOpen) twin.Encrypt(next.Data);
        }

        return [.. all];
    }
}
