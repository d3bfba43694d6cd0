using System.Text;
using Faultline.Fuzzer.Engine;
using Faultline.Internet.Phone;
using Faultline.Internet.Phone.Wire;
using Faultline.Internet.Tests;
using Faultline.Model.Messages;
using Faultline.Model.Nodes;

namespace Faultline.Fuzzer.Nodes;

/// <summary>Four phones at two switches.</summary>
/// <remarks>
/// No change of bytes would guess a tag. So <c>$D</c> stands for the headers that continue the dialog of the last message that the phone
/// got, and <c>$A</c> for those that answer its last request.
/// </remarks>
internal sealed class SipTarget() : WorldTarget(new PhoneSystem(), 2, [20, 0, 1, 600, 5000, 35_000, 200_000, 20, 20, 20, 20, 4_000_000], ("circuits", "2"))
{
    private const int Phones = 4;
    private const string Offer = "Content-Type: application/sdp\nContent-Length: 46\n\nv=0\nm=audio 6000 RTP/AVP 0\nm=video 1 x 9\n\n";

    private readonly Dictionary<NodeId, SipMessage> _last = [];
    private readonly Dictionary<NodeId, SipRequest> _asked = [];

    public override IEnumerable<Packet[]> Samples => Calls();

    public static IEnumerable<Packet[]> Calls()
    {
        yield return [Packet.Text(Request("OPTIONS", "x", 0))];
        foreach (var (number, to) in new[] { ("0010002", 0), ("0020002", 1), ("bob", 0), ("112", 0) })
        {
            foreach (var offer in new[] { Offer, "\n" })
            {
                Packet[] ringing =
                [
                    Packet.Text(Request("REGISTER", number, 1, "Expires: 600\n\n"), 1, to),
                    Packet.Text(Request("INVITE", number, 0, "Record-Route: <sip:c1.phone.test;lr>\n" + offer)),
                    Packet.Text("SIP/2.0 180 Ringing\n$A\n", 1, to),
                ];
                Packet[] talking =
                [
                    .. ringing, Packet.Text($"SIP/2.0 200 OK\n$AContact: <sip:b@c2.phone.test>\n{Offer}", 1, to), Packet.Text(InDialog("ACK", 1, Offer)),
                ];
                yield return [.. ringing, Packet.Text(Request("CANCEL", number, 0)), Packet.Text("SIP/2.0 200 OK\n$A\n", 1, to)];
                yield return [.. ringing, Packet.Text("SIP/2.0 486 Busy\n$A\n", 1, to), Packet.Text(InDialog("ACK", 1))];
                yield return [.. talking, Packet.Text(InDialog("INVITE", 2, offer)), Packet.Text(InDialog("ACK", 2)), Packet.Text(InDialog("BYE", 3))];
                yield return [.. talking, Packet.Text(InDialog("BYE", 1), 1, to), Packet.Text("SIP/2.0 200 OK\n$A\n")];
            }
        }
    }

    public static string Request(string method, string called, int phone, string rest = "Content-Length: 0\n\n") =>
        $"{method} sip:{called}@n1.phone.test SIP/2.0\nVia: SIP/2.0/UDP c{phone + 1}.phone.test:5060;rport;branch=z9hG4bK{phone}\n"
        + $"From: \"A\" <sip:{(phone == 0 ? "0010001" : called)}@x>;tag=a\nTo: <sip:{called}@x>\nCall-ID: {phone}\nCSeq: 1 {method}\nMax-Forwards: 70\n"
        + $"Contact: <sip:a@c{phone + 1}.phone.test>\n{rest}";

    protected override StillWorld Begin()
    {
        _last.Clear();
        _asked.Clear();
        return base.Begin();
    }

    protected override void Send(StillWorld world, Packet packet, NodeId to)
    {
        var (phone, text) = (NodeId.Client(1 + (packet.From % Phones)), Encoding.Latin1.GetString(packet.Bytes));
        if (_last.TryGetValue(phone, out var last))
            text = text.Replace("$D", last is SipRequest ? Parties(Tagged(last.To), last.From, last) : Parties(last.From, last.To, last), StringComparison.Ordinal);
        if (_asked.TryGetValue(phone, out var asked))
            text = text.Replace("$A", $"Via: {asked.Vias[0]}\r\n{Parties(asked.From, Tagged(asked.To), asked)}CSeq: {asked.Sequence} {asked.Method}\r\n", StringComparison.Ordinal);
        var bytes = Encoding.Latin1.GetBytes(text);
        Require(SipText.LengthOf(bytes) <= SipText.MaxLength, "a connection waits for a message that is too long");
        if (SipText.TryRead(bytes, out var message)) world.Deliver(phone, to, message);
    }

    protected override void OnSent(StillWorld world, NodeId from, NodeId to, Message message)
    {
        if (message is not SipMessage sip)
        {
            base.OnSent(world, from, to, message);
            return;
        }

        // An answer repeats the headers of its request, so it can be too long for a datagram.
        var bytes = SipText.Write(sip);
        if (bytes.Length <= SipText.MaxLength && !SipText.TryRead(bytes, out _))
            throw new InvalidOperationException($"a switch has sent what no phone can read:\n{Encoding.UTF8.GetString(bytes)}");
        _last[to] = sip;
        if (sip is SipRequest { Method: not "ACK" } request) _asked[to] = request;
    }

    private static string InDialog(string method, int sequence, string rest = "\n") =>
        $"{method} sip:x@n1.phone.test SIP/2.0\nVia: SIP/2.0/UDP c1.phone.test;branch=z9hG4bK{method}{sequence}\n$DCSeq: {sequence} {method}\n{rest}";

    private static string Parties(object from, object to, SipMessage call) => $"From: {from}\r\nTo: {to}\r\nCall-ID: {call.CallId}\r\n";

    private static string Tagged(SipParty party) => party.Tag.Length > 0 ? party.ToString() : $"{party};tag=b";
}
