using System.Net;
using System.Net.Sockets;
using System.Text;
using Faultline.Runtime.Security;

namespace Faultline.Runtime.Transport;

/// <summary>
/// The first message in each direction: the protocol version (8 bytes), and the sender's identity (a length and that many ASCII letters).
/// </summary>
internal static class Hello
{
    private const int MaxNameBytes = 32;

    private static ReadOnlySpan<byte> Version => "FAULTL01"u8;

    /// <summary>Connects to a node, and makes sure that it is the one.</summary>
    public static async Task<Stream> ConnectAsync(
        EndPoint address, Identity self, Identity node, Credentials? credentials, CancellationToken cancellation)
    {
        var socket = await Sockets.ConnectAsync(address, cancellation).ConfigureAwait(false);
        Stream stream = new NetworkStream(socket, ownsSocket: true);
        try
        {
            if (credentials is not null) stream = await credentials.ConnectAsync(stream, node, cancellation).ConfigureAwait(false);
            await SayAsync(stream, self, cancellation).ConfigureAwait(false);
            await HearAsync(stream, node, cancellation).ConfigureAwait(false);
            return stream;
        }
        catch
        {
            await stream.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>Sends our identity.</summary>
    public static async Task SayAsync(Stream stream, Identity self, CancellationToken cancellation)
    {
        byte[] bytes = [.. Version, (byte)self.Name.Length, .. Encoding.ASCII.GetBytes(self.Name)];
        await stream.WriteAsync(bytes, cancellation).ConfigureAwait(false);
        await stream.FlushAsync(cancellation).ConfigureAwait(false);
    }

    /// <summary>Hears who the other is.</summary>
    /// <param name="stream">The connection.</param>
    /// <param name="proven">The identity in the peer's certificate; null if there is none.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <returns>The peer's identity.</returns>
    /// <exception cref="FrameException">It speaks something else, or claims to be another than it is.</exception>
    public static async Task<Identity> HearAsync(Stream stream, Identity? proven, CancellationToken cancellation)
    {
        var head = new byte[Version.Length + 1];
        await stream.ReadExactlyAsync(head, cancellation).ConfigureAwait(false);
        if (!head.AsSpan().StartsWith(Version)) throw new FrameException("it uses another protocol or an incompatible version");
        var length = head[^1];
        if (length is 0 or > MaxNameBytes)
            throw new FrameException($"its name has {length} letters, and may have from 1 to {MaxNameBytes}");
        var name = new byte[length];
        await stream.ReadExactlyAsync(name, cancellation).ConfigureAwait(false);
        var claimed = new Identity(Encoding.ASCII.GetString(name));
        return proven is { } peer && peer != claimed
            ? throw new FrameException($"it claims to be {claimed}, and its certificate is {peer}'s")
            : proven ?? claimed;
    }
}
