using Org.BouncyCastle.Asn1;
using Org.BouncyCastle.Math.EC;
using Org.BouncyCastle.Tls;

namespace Faultline.Programs.Tls;

/// <summary>One end of a TLS connection. It performs no I/O, and no input makes it throw.</summary>
internal sealed class TlsSession(TlsProtocol protocol)
{
    /// <summary>The first bytes of two kinds of records.</summary>
    public const byte Alert = 21, Handshake = 22;

    /// <summary>Gets whether it can send data.</summary>
    public bool IsOpen => protocol.IsConnected;

    public bool IsClosed => protocol.IsClosed;

    /// <summary>Gets why it has failed, such as <c>unknown ca</c>; null if it has not.</summary>
    public string? Error { get; private set; }

    public static TlsSession Connect(string server, byte[] seed)
    {
        var protocol = new TlsClientProtocol();
        protocol.Connect(new TrustingClient(server, seed));
        return new TlsSession(protocol);
    }

    public static TlsSession Accept(string usualName, byte[] seed)
    {
        var protocol = new TlsServerProtocol();
        protocol.Accept(new AnyNameServer(usualName, seed));
        return new TlsSession(protocol);
    }

    /// <summary>Gets whether a snapshot shares an object. Curves have caches that all threads use.</summary>
    public static bool IsConstant(object part) => part is ECCurve or ECPoint or Asn1Encodable;

    /// <summary>Takes bytes of the other end, and returns the data in the records that they complete.</summary>
    public byte[] Decrypt(ReadOnlySpan<byte> bytes)
    {
        if (IsClosed) return [];
        try
        {
            protocol.OfferInput(bytes.ToArray());
        }
        catch (IOException error)
        {
            Error = AlertDescription.GetName(AlertOf(error)).Replace('_', ' ');
        }

        var data = new byte[protocol.GetAvailableInputBytes()];
        protocol.ReadInput(data, 0, data.Length);
        return data;
    }

    /// <summary>Adds data to the output. The session must be open.</summary>
    public void Encrypt(byte[] data) => protocol.WriteApplicationData(data, 0, data.Length);

    /// <summary>Adds the notice of its end to the output.</summary>
    public void Close() => protocol.Close();

    /// <summary>Removes and returns the bytes for the other end.</summary>
    public byte[] TakeOutput()
    {
        var bytes = new byte[protocol.GetAvailableOutputBytes()];
        protocol.ReadOutput(bytes, 0, bytes.Length);
        return bytes;
    }

    private static short AlertOf(IOException error) => error switch
    {
        TlsFatalAlert sent => sent.AlertDescription,
        TlsFatalAlertReceived received => received.AlertDescription,
        _ => AlertDescription.decode_error,
    };
}
