using System.Buffers;
using System.Text;
using Faultline.Internet.Phone.Calls;
using Faultline.Internet.Phone.Wire;
using Faultline.Model.Messages;
using Faultline.Model.Randomness;

namespace Faultline.Internet.Tests.Phone;

/// <summary>Messages as they are on the wire.</summary>
public sealed class WireTests
{
    private const string Invite =
        "INVITE sip:bob@biloxi.example SIP/2.0\r\n"
        + "v: SIP/2.0/UDP pc33.atlanta.example:5060;branch=z9hG4bKnashds8;rport, SIP/2.0/UDP proxy.example;branch=z9hG4bK77\r\n"
        + "Max-Forwards: 70\r\nTo: \"Bob; the \\\"builder\\\"\" <sip:bob@biloxi.example;transport=udp>\r\n"
        + "f: Alice <sip:alice@atlanta.example>;tag=1928301774\r\ni: a84b4c76e66710@pc33\r\nCSEQ:  314159   INVITE\r\n"
        + "Subject: I know you're there,\r\n  pick up\r\nm: <sip:alice@pc33.atlanta.example>\r\nl: 4\r\n\r\nv=0\nand more";

    [Fact]
    public void Short_folded_and_joined_headers_are_read()
    {
        Assert.True(SipText.TryRead(Encoding.UTF8.GetBytes(Invite), out var message));

        var invite = Assert.IsType<SipRequest>(message);
        Assert.Equal(["z9hG4bKnashds8", "z9hG4bK77"], invite.Vias.Select(static via => via.Branch));
        Assert.Equal(("", (string?)null), (invite.Vias[0]["rport"], invite.Vias[0]["oc"]));
        Assert.Equal(("1928301774", "sip:alice@atlanta.example"), (invite.From.Tag, invite.From.Uri));
        Assert.Equal(("", "sip:bob@biloxi.example;transport=udp"), (invite.To.Tag, invite.To.Uri));
        Assert.Equal((314159, "INVITE", "v=0\n", null), (invite.Sequence, invite.Method, invite.Body, invite.Flaw));
        Assert.Equal("I know you're there, pick up", invite["subject"]);
        Assert.Equal("biloxi.example", SipParty.HostOf(invite.To.Uri));
        Assert.Equal("bob", SipParty.UserOf(invite.To.Uri));
    }

    [Fact]
    public void Answers_have_the_hops_parties_and_numbers_of_the_request()
    {
        Assert.True(SipText.TryRead(Encoding.UTF8.GetBytes(Invite), out var message));
        var answer = ((SipRequest)message).Reply(SipCodes.Ringing, "x1");

        Assert.True(SipText.TryRead(SipText.Write(answer), out var read));

        Assert.Equal((180, "Ringing"), (((SipResponse)read).Code, ((SipResponse)read).Reason));
        Assert.Equal(message.Vias, read.Vias);
        Assert.Equal((message.From, message.To with { Tag = "x1" }, message.CallId, message.Sequence), (read.From, read.To, read.CallId, read.Sequence));
    }

    [Theory]
    [InlineData(";a")]
    [InlineData("\r\n a")]
    public void A_header_of_many_parts_takes_memory_for_its_length_only(string part)
    {
        var bytes = Encoding.UTF8.GetBytes(Invite.Replace(";rport", string.Concat(Enumerable.Repeat(part, 15_000)), StringComparison.Ordinal));
        SipText.TryRead(bytes, out _);
        var before = GC.GetAllocatedBytesForCurrentThread();

        Assert.True(SipText.TryRead(bytes, out _));

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, bytes.Length, 100 * bytes.Length);
    }

    /// <summary>Over TCP the headers define where a message ends.</summary>
    [Fact]
    public void A_message_is_as_long_as_its_headers_say()
    {
        var bytes = Encoding.UTF8.GetBytes(Invite);

        Assert.Equal(bytes.Length - "and more".Length, SipText.LengthOf(bytes));
        Assert.Equal(0, SipText.LengthOf(bytes.AsSpan(0, 100)));
        Assert.Equal(-1, SipText.LengthOf(Encoding.UTF8.GetBytes(Invite.Replace("l: 4", "l: -4", StringComparison.Ordinal))));
        Assert.Equal(-1, SipText.LengthOf(Encoding.UTF8.GetBytes(Invite.Replace("l: 4", "l: 99999999", StringComparison.Ordinal))));
        Assert.Equal(-1, SipText.LengthOf(new byte[SipText.MaxLength + 1]));
    }

    [Theory]
    [InlineData("l: 4", "l: 5000")]
    [InlineData("314159   INVITE", "314159 BYE")]
    [InlineData("m: <sip:alice@", "m: <sip:alice b@")]
    [InlineData("m: <sip:alice@pc33.atlanta.example>", "m: <>")]
    [InlineData("f: Alice <sip:alice@", "f: Alice <sip:alice b@")]
    [InlineData("<sip:bob@biloxi.example;transport=udp>", "<sip:bob @biloxi.example>")]
    [InlineData("Alice <sip:alice@atlanta.example>", ">sip:alice@atlanta.example>")]
    [InlineData("l: 4", "Record-Route: <sip:a;lr>, <sip:b c>\r\nl: 4")]
    public void Requests_with_a_mistake_can_be_answered(string right, string wrong)
    {
        Assert.True(SipText.TryRead(Encoding.UTF8.GetBytes(Invite.Replace(right, wrong, StringComparison.Ordinal)), out var message));
        var invite = (SipRequest)message;
        Assert.NotNull(invite.Flaw);
        Assert.True(SipText.TryRead(SipText.Write(invite.Reply(SipCodes.BadRequest, "x")), out _));
    }

    [Theory]
    [InlineData("")]
    [InlineData("\r\n\r\n")]
    [InlineData("INVITE sip:bob@b SIP/2.0\r\n\r\n")]
    [InlineData("INVITE sip:bob@b SIP/3.0\r\nVia: SIP/2.0/UDP a;branch=1\r\nFrom: a\r\nTo: b\r\nCall-ID: 1\r\nCSeq: 1 INVITE\r\n\r\n")]
    [InlineData("INVITE sip:bob@b SIP/2.0\r\nVia: SIP/2.0/UDP a;branch=1\r\nFrom: a\rX: b\r\nTo: b\r\nCall-ID: 1\r\nCSeq: 1 INVITE\r\n\r\n")]
    public void What_is_no_message_is_dropped(string text) => Assert.False(SipText.TryRead(Encoding.UTF8.GetBytes(text), out _));

    [Fact]
    public void Headers_that_are_longer_than_any_message_end_a_connection() =>
        Assert.Equal(-1, SipText.LengthOf(Encoding.UTF8.GetBytes($"BYE sip:a SIP/2.0\r\nX: {new string('x', SipText.MaxLength)}\r\n\r\n")));

    /// <summary>Q.763: circuit 5, IAM, and the called number 0020001 in pairs of digits.</summary>
    [Fact]
    public void The_first_message_about_a_circuit_is_laid_out_as_in_the_standard()
    {
        var address = new TrunkMessage(TrunkSignal.Address, 5, 0x01020304) { Called = "0020001", CallId = "x" };

        Assert.Equal("050001" + "0000000A00" + "0208" + "068010" + "00020001" + "0104" + "01020304" + "200178" + "00", Convert.ToHexString(Bytes(new TrunkCodec(), address)));
    }

    /// <summary>RFC 3398, sections 7.2.4.1 and 8.2.6.1.</summary>
    [Theory]
    [InlineData(400, 41, 503)]
    [InlineData(402, 21, 603)]
    [InlineData(404, 1, 404)]
    [InlineData(406, 79, 501)]
    [InlineData(408, 102, 504)]
    [InlineData(410, 22, 410)]
    [InlineData(413, 127, 500)]
    [InlineData(484, 28, 484)]
    [InlineData(486, 17, 486)]
    [InlineData(502, 38, 503)]
    [InlineData(503, 41, 503)]
    [InlineData(504, 102, 504)]
    [InlineData(600, 17, 486)]
    [InlineData(604, 1, 404)]
    public void Codes_and_causes_stand_for_each_other(int code, int cause, int back)
    {
        Assert.Equal(cause, (int)Causes.FromCode(code));
        Assert.Equal(back, Causes.ToCode((Cause)cause));
    }

    /// <summary>A switch may release a call for any cause.</summary>
    [Theory]
    [InlineData(19, 480)]
    [InlineData(31, 480)]
    [InlineData(34, 503)]
    [InlineData(38, 503)]
    [InlineData(42, 503)]
    [InlineData(47, 503)]
    [InlineData(111, 500)]
    public void Each_cause_has_a_code(int cause, int code) => Assert.Equal(code, Causes.ToCode((Cause)cause));

    /// <summary>Section 8.1.1.6 asks for Max-Forwards in each request, also in ACK and CANCEL.</summary>
    [Fact]
    public void Each_request_says_how_far_it_may_go()
    {
        Assert.True(SipText.TryRead(Encoding.UTF8.GetBytes(Invite.Replace("Forwards: 70", "Forwards: 5", StringComparison.Ordinal)), out var invite));
        var cancel = (SipRequest)invite with { Method = "CANCEL", Others = [] };

        Assert.Equal(5, cancel.Hops);
        Assert.Contains("\r\nMax-Forwards: 5\r\n", Encoding.UTF8.GetString(SipText.Write(cancel)), StringComparison.Ordinal);
    }

    /// <summary>A comma in quotes or in an address does not end a value.</summary>
    [Fact]
    public void Headers_are_split_at_their_commas() => Assert.Equal(
        ["\"a, \\\", b\" <sip:a,b@c>", "<sip:d>", "e"], new SipHeader("route", "\"a, \\\", b\" <sip:a,b@c>,<sip:d>, , e,").Values);

    [Fact]
    public void Streams_are_declined_in_the_answer() => Assert.Contains(
        "m=audio 0 RTP/AVP 0 8\r\nm=video 0 RTP/AVP 31\r\n",
        SessionText.Decline("v=0\r\no=a 1 1 IN IP4 127.0.0.1\r\ns=-\r\nm=audio 6000 RTP/AVP 0 8\r\na=rtpmap:0 PCMU/8000\r\nm=video 6002 RTP/AVP 31\r\n"), StringComparison.Ordinal);

    [Fact, Slow]
    public void Bytes_of_any_kind_are_read_or_refused_and_what_was_read_can_be_written()
    {
        Assert.True(SipText.TryRead(Encoding.UTF8.GetBytes(Invite), out var invite));
        (MessageCodec Codec, Message Message)[] samples =
        [
            (new SipCodec(), invite), (new SipCodec(), ((SipRequest)invite).Reply(200, "tag", new SipHeader("contact", "<sip:a@b>"))),
            (new TrunkCodec(), new TrunkMessage(TrunkSignal.Address, 4095, int.MaxValue) { Called = "00100021", CallId = new string('x', 128), IsEmergency = true }),
            (new TrunkCodec(), new TrunkMessage(TrunkSignal.Release, 1, 7) { Cause = Cause.Busy }),
            (new TrunkCodec(), new TrunkMessage(TrunkSignal.OfOthers, 0, 0) { IsFirst = true }), (new TrunkCodec(), new TrunkMessage(TrunkSignal.Ringing, 2, 9)),
        ];
        var random = new Prng(1);
        foreach (var (codec, message) in samples)
        {
            var sample = Bytes(codec, message);
            Assert.True(codec.TryDecode(sample, out var same));
            Assert.Equal(message.ToString(), same.ToString());
            Assert.Equal(sample, Bytes(codec, same));
            for (var i = 0; i < 20_000; i++)
            {
                var bytes = sample[..(random.Below(4) == 0 ? random.Below(sample.Length) : sample.Length)];
                for (var flips = random.Below(6); flips > 0 && bytes.Length > 0; flips--) bytes[random.Below(bytes.Length)] = (byte)random.Below(256);
                if (codec.TryDecode(bytes, out var read)) Assert.True(codec.TryDecode(Bytes(codec, read), out _));
            }
        }
    }

    private static byte[] Bytes(MessageCodec codec, Message message)
    {
        var output = new ArrayBufferWriter<byte>();
        codec.Encode(message, output);
        return output.WrittenSpan.ToArray();
    }
}
