using System.Buffers;
using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Faultline.Internet.Phone.Wire;
using Faultline.Runtime.Hosting;

namespace Faultline.Serving.Phone;

/// <summary>The sockets of a switch: for phones, over UDP and TCP, and for other switches.</summary>
/// <param name="self">The switch.</param>
/// <param name="address">The address for phones; port 0 for any free one.</param>
/// <param name="phones">The addresses of phones.</param>
/// <param name="others">All switches.</param>
/// <exception cref="Runtime.SetupException">The port is in use, or the address is not one of this machine.</exception>
internal sealed class PhoneSockets(NodeId self, IPEndPoint address, PhoneAddresses phones, IReadOnlyDictionary<NodeId, PhoneSockets> others)
    : IServedNetwork
{
    private const int MaxConnections = 1000;

    private readonly TwinPort _forPhones = TwinPort.Open([address.Address], address.Port, MaxConnections)[0];
    private readonly DatagramSocket _forSwitches = new(new IPEndPoint(IPAddress.Loopback, 0));
    private readonly TrunkCodec _codec = new();
    private readonly ArrayBufferWriter<byte> _buffer = new();

    /// <summary>Phones that have a connection.</summary>
    private readonly ConcurrentDictionary<NodeId, SipStream> _streams = new();
    private NodeLoop? _loop;

    public IPEndPoint Address => _forPhones.Datagrams.Address;

    /// <summary>The address for other switches.</summary>
    private IPEndPoint TrunkAddress => _forSwitches.Address;

    public void Start(NodeLoop loop)
    {
        _loop = loop;
        _forPhones.Datagrams.Start($"{self} for phones", (bytes, from) =>
        {
            if (!loop.IsFull()) OnPhone(bytes, from, stream: null);
        });
        _forPhones.Connections.Start(ServeAsync);
        _forSwitches.Start($"{self} for switches", OnSwitch);
    }

    public void Send(NodeId from, NodeId to, Message message)
    {
        if (message is SipMessage sip)
        {
            if (_streams.TryGetValue(to, out var stream)) stream.Send(sip);
            else if (!phones.IsStream(to) && phones.TryFind(to, out var place)) _forPhones.Datagrams.Send(SipText.Write(sip), place);
        }
        else if (others.TryGetValue(to, out var other))
        {
            _buffer.ResetWrittenCount();
            _codec.Encode(message, _buffer);
            _forSwitches.Send(_buffer.WrittenSpan, other.TrunkAddress);
        }
    }

    public void Dispose()
    {
        _forPhones.Dispose();
        _forSwitches.Dispose();
    }

    private async Task ServeAsync(Socket socket)
    {
        var from = (IPEndPoint)socket.RemoteEndPoint!;
        var phone = phones.PhoneAt(from, isStream: true);
        using var stream = _streams[phone] = new SipStream(socket);
        try
        {
            await stream.ReadAsync(bytes => OnPhone(bytes, from, phone), _loop!).ConfigureAwait(false);
        }
        finally
        {
            _streams.TryRemove(phone, out _);
        }
    }

    /// <summary>Takes a message of a phone.</summary>
    /// <param name="bytes">The message.</param>
    /// <param name="from">The address from which it comes.</param>
    /// <param name="stream">The phone, if it has a connection; null over UDP.</param>
    private void OnPhone(ReadOnlySpan<byte> bytes, IPEndPoint from, NodeId? stream)
    {
        if (!SipText.TryRead(bytes, out var message)) return;
        if (message is SipRequest)
        {
            var via = message.Vias[0].ReceivedFrom(from);
            message = message with { Vias = [via, .. message.Vias[1..]] };

            // Answers go to the port from which the request has come only if the phone asks for that (RFC 3261, section 18.2.2).
            if (via["rport"] is null) from = new IPEndPoint(from.Address, via.Port);
        }

        _loop!.Deliver(stream ?? phones.PhoneAt(from, isStream: false), self, message);
    }

    private void OnSwitch(ReadOnlySpan<byte> bytes, IPEndPoint from)
    {
        foreach (var (node, other) in others)
            if (other.TrunkAddress.Equals(from) && _codec.TryDecode(bytes, out var message))
                _loop!.Deliver(node, self, message);
    }
}
