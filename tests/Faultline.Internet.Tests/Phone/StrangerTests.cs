using System.Buffers;
using System.Globalization;
using System.Text;
using Faultline.Internet.Phone;
using Faultline.Internet.Phone.Wire;
using Faultline.Model.Nodes;
using Faultline.Model.Operations;
using Faultline.Model.Randomness;
using Faultline.Model.Systems;

namespace Faultline.Internet.Tests.Phone;

/// <summary>Switches among phones that send anything, in any order. All that the switches send must have a form on the wire.</summary>
public sealed class StrangerTests
{
    private const int Strangers = 4;

    private static readonly string[] Users = ["0010001", "0020002", "112", "117", "service", "002abcd", "9999999", "", "s3", "s4", "s5"];
    private static readonly string[] Methods = ["INVITE", "INVITE", "INVITE", "REGISTER", "REGISTER", "OPTIONS", "ACK", "BYE", "CANCEL", "UPDATE", "PRACK"];
    private static readonly int[] Codes = [100, 180, 180, 183, 200, 200, 200, 302, 403, 404, 408, 480, 481, 486, 487, 488, 500, 503, 600, 603, 699];
    private static readonly string[] Bodies = ["", "", "v=0\r\nm=audio 6000 RTP/AVP 0\r\nm=video 1 x\r\n", "v=0\r\nm=\r\nm=audio\r\n", "junk"];

    private static readonly string[] Headers =
    [
        "", "", "Contact: *\r\n", "Contact: <>\r\n", "Contact: <sip:@>;expires=-1\r\n", "Require: a,b\r\n", "Expires: 0\r\n", "Reason: Q.850;cause=300\r\n",
        "Record-Route: <sip:c3.phone.test;lr>, <sip:x>\r\n", "Max-Forwards: 0\r\n", "Contact: <sip:x@c3.phone.test>\r\nExpires: 99999999999\r\n",
    ];

    private readonly StillWorld _world = new(
        new PhoneSystem(), Cluster.Create(2, 2, new SystemOptions(new PhoneSystem().Options, new Dictionary<string, string>())));

    private readonly List<(NodeId Phone, SipMessage Message)> _received = [];

    [Theory, Slow]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    public void Nothing_that_phones_send_stops_a_switch(ulong seed)
    {
        var (random, codec, output, sent) = (new Prng(seed), new PhoneSystem().Codec, new ArrayBufferWriter<byte>(), 0);
        _world.Stepped = _ =>
        {
            for (; sent < _world.Sent.Count; sent++)
            {
                var (_, to, message) = _world.Sent[sent];
                output.ResetWrittenCount();
                codec.Encode(message, output);
                if (to.IsClient && -to.Number > 2 && message is SipMessage sip) _received.Add((to, sip));
            }
        };
        for (var i = 0; i < 4000; i++)
        {
            var phone = NodeId.Client(3 + random.Below(Strangers));
            var bytes = Encoding.UTF8.GetBytes(_received.Count > 0 && random.Below(2) == 0 ? FollowUp(random, out phone) : Begin(random, phone));
            if (random.Below(6) == 0) bytes[random.Below(bytes.Length)] = (byte)random.Below(256);
            if (SipText.TryRead(bytes, out var message)) _world.Deliver(phone, NodeId.Node(1 + random.Below(2)), message);
            _world.Pass(TimeSpan.FromMilliseconds(random.Below(50) == 0 ? 35_000 : random.Below(200)));
        }

        // Until then, a stranger may have registered with the number of another phone.
        _world.Pass(TimeSpan.FromMinutes(61));
        Assert.Equal("ringing", _world.Ask(NodeId.Client(1), new PlaceCall("0020002", 5)).Payload?.ToString());
    }

    private static string Begin(Prng random, NodeId phone)
    {
        var (method, called) = (random.Pick(Methods), random.Pick(Users));
        var user = method == "REGISTER" ? called : "s" + -phone.Number;
        return Text(
            random, $"{method} sip:{called}@n1.phone.test SIP/2.0", $"SIP/2.0/UDP {phone}.phone.test;branch=z9hG4bK{random.Below(100_000)}",
            $"<sip:{user}@x>;tag=a", $"<sip:{called}@x>", random.Below(1000).ToString(CultureInfo.InvariantCulture), $"{random.Pick([1, 1, 2, int.MaxValue])} {method}",
            $"Contact: <sip:{user}@{phone}.phone.test>\r\n");
    }

    /// <summary>Answers a request that a phone has received, or goes on with a call after an answer.</summary>
    private string FollowUp(Prng random, out NodeId phone)
    {
        var recent = Math.Min(_received.Count, 12);
        (phone, var message) = _received[^(1 + random.Below(recent))];
        var (from, to) = (message.From.ToString(), message.To.ToString());
        if (message is SipRequest)
        {
            if (message.To.Tag.Length == 0) to += ";tag=" + random.Below(3);
            return Text(
                random, $"SIP/2.0 {random.Pick(Codes)} X", message.Vias[0].ToString(), from, to, message.CallId, $"{message.Sequence} {message.Method}",
                $"Contact: <sip:x@{phone}.phone.test>\r\n");
        }

        var method = random.Pick(["ACK", "ACK", "BYE", "INVITE", "UPDATE", "CANCEL"]);
        var via = random.Below(2) == 0 ? message.Vias[0].ToString() : $"SIP/2.0/UDP {phone}.phone.test;branch=z9hG4bK{random.Below(100_000)}";
        return Text(random, $"{method} sip:{random.Pick(Users)}@n1.phone.test SIP/2.0", via, from, to, message.CallId, $"{1 + random.Below(4)} {method}", "");
    }

    private static string Text(Prng random, string start, string via, string from, string to, string callId, string sequence, string contact)
    {
        var body = random.Pick(Bodies);
        return $"{start}\r\nVia: {via}\r\nFrom: {from}\r\nTo: {to}\r\nCall-ID: {callId}\r\nCSeq: {sequence}\r\n{contact}{random.Pick(Headers)}"
            + $"Content-Length: {body.Length}\r\n\r\n{body}";
    }
}
