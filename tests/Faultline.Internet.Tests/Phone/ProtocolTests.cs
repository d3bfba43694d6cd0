using System.Net;
using Faultline.Internet.Phone.Wire;
using Faultline.Serving;

namespace Faultline.Internet.Tests.Phone;

/// <summary>What phones may expect of a switch by RFC 3261, at real sockets.</summary>
public sealed class ProtocolTests : IAsyncDisposable
{
    private const string Audio = "v=0\r\no=a 1 1 IN IP4 127.0.0.1\r\ns=-\r\nc=IN IP4 127.0.0.1\r\nt=0 0\r\nm=audio 6000 RTP/AVP 0\r\n";

    private static readonly SipHeader Sdp = new("content-type", "application/sdp");

    private readonly RunningSystem _running = ServedSystem.All.Single(static system => system.Name == "phone")
        .Start(new ServeRequest(0, IPAddress.Loopback, null, new Dictionary<string, string>(), []));

    private readonly ScriptedPhone _alice;
    private readonly ScriptedPhone _bob;

    public ProtocolTests() => (_alice, _bob) = (new ScriptedPhone("alice", Switch), new ScriptedPhone("bob", Switch));

    private IPEndPoint Switch => _running.Addresses[0].Address;

    /// <summary>A phone has no other way to it. Its refusal is the caller's answer, and the switch goes on.</summary>
    [Theory]
    [InlineData(486, 486)]
    [InlineData(488, 488)]
    [InlineData(480, 480)]
    [InlineData(603, 603)]
    [InlineData(403, 603)]
    [InlineData(503, 502)]
    [InlineData(500, 502)]
    [InlineData(302, 500)]
    public void A_phone_may_decline_a_call(int code, int heard)
    {
        _bob.Register();
        _alice.Send(_alice.Create("INVITE", "bob"));
        _bob.Send(_bob.Await<SipRequest>().Reply(code, "b"));

        Assert.Equal(heard, _alice.Await<SipResponse>(static answer => answer.Code >= 200).Code);
        Assert.Equal("ACK", _bob.Await<SipRequest>().Method);
        Assert.Equal(200, _alice.Ask(_alice.Create("OPTIONS", "bob")).Code);
    }

    [Theory]
    [InlineData("002abcd")]
    [InlineData("002000a")]
    [InlineData("002-001")]
    [InlineData("00200٣1")]
    [InlineData("")]
    public void Odd_numbers_are_unknown(string number) => Assert.Equal(404, _alice.Ask(_alice.Create("INVITE", number)).Code);

    /// <summary>Sections 13.2.1 and 13.2.2.4: an offer in the 200 is answered in the ACK.</summary>
    [Fact]
    public void Each_offer_gets_an_answer()
    {
        _bob.Register();
        _alice.Send(_alice.Create("INVITE", "bob", Sdp) with { Body = Audio });
        var invite = _bob.Await<SipRequest>();
        _bob.Send(invite.Reply(200, "b", _bob.Contact, Sdp) with { Body = Audio });

        Assert.Contains("m=audio 0 RTP/AVP 0", _bob.Await<SipRequest>(static request => request.Method == "ACK").Body, StringComparison.Ordinal);
        Assert.Contains("m=audio 0 RTP/AVP 0", _alice.Await<SipResponse>(static answer => answer.Code == 200).Body, StringComparison.Ordinal);
    }

    /// <summary>Section 13.2.1: a 200 has an offer if the INVITE has none.</summary>
    [Fact]
    public void A_caller_without_an_offer_gets_one()
    {
        var answer = _alice.Ask(_alice.Create("INVITE", "112"));

        Assert.Equal((200, "application/sdp"), (answer.Code, answer["content-type"]));
        Assert.StartsWith("v=0\r\n", answer.Body, StringComparison.Ordinal);
    }

    /// <summary>Sections 8.2.2.3 and 8.2.3.</summary>
    [Fact]
    public void Unknown_extensions_and_bodies_are_refused_by_name()
    {
        var reliable = _alice.Ask(_alice.Create("INVITE", "112", new SipHeader("require", "100rel, precondition")));
        var strange = _alice.Ask(_alice.Create("INVITE", "117", new SipHeader("content-type", "text/plain")) with { Body = "hello" });

        Assert.Equal((420, "100rel, precondition"), (reliable.Code, reliable["unsupported"]));
        Assert.Equal((415, "application/sdp"), (strange.Code, strange["accept"]));
    }

    /// <summary>Sections 13.3.1.4 and 14.2: the answer is repeated until the ACK comes.</summary>
    [Fact, Slow]
    public void A_change_of_a_call_is_answered_until_its_ack()
    {
        var invite = _alice.Create("INVITE", "112");
        var answer = _alice.Ask(invite);
        _alice.Send(_alice.Within(invite, answer, "ACK", 1));

        var change = _alice.Within(invite, answer, "INVITE", 2) with { Body = Audio };
        var first = _alice.Ask(change);
        var second = _alice.Await<SipResponse>(static again => again.Sequence == 2);
        _alice.Send(_alice.Within(invite, answer, "ACK", 2));

        Assert.Equal((200, 200), (first.Code, second.Code));
        Assert.Contains("m=audio 0", second.Body, StringComparison.Ordinal);
        Assert.Equal(200, _alice.Ask(_alice.Within(invite, answer, "BYE", 3)).Code);
    }

    /// <summary>Sections 18.2.1 and 18.2.2: without rport, an answer goes to the port in Via.</summary>
    [Fact]
    public void Answers_go_where_via_says()
    {
        var options = _alice.Create("OPTIONS", "bob");
        var port = _bob.Host.Split(':')[1];
        _alice.Send(options with { Vias = [new SipVia("UDP", $"phone.test:{port}", "z9hG4bK1")] });
        var answer = _bob.Await<SipResponse>();
        _alice.Send(options with { Vias = [new SipVia("UDP", $"phone.test:{port}", "z9hG4bK2", ";rport;oc-x")] });
        var other = _alice.Await<SipResponse>();

        Assert.Equal((200, "127.0.0.1", null), (answer.Code, answer.Vias[0]["received"], answer.Vias[0]["rport"]));
        Assert.Equal($";rport={_alice.Host.Split(':')[1]};oc-x;received=127.0.0.1", other.Vias[0].Rest);
    }

    /// <summary>Sections 12.1.1 and 12.2.1.1: a proxy that has recorded itself sees the BYE, and knows where it goes then.</summary>
    [Theory]
    [InlineData(";lr")]
    [InlineData("")]
    public void Requests_in_a_call_go_through_its_proxies(string parameter)
    {
        using var proxy = new ScriptedPhone("proxy", Switch);
        var (recorded, last) = ($"<sip:{proxy.Host}{parameter}>", "<sip:next.test;lr>");
        _bob.Register();
        var invite = _alice.Create("INVITE", "bob", new SipHeader("record-route", $"{recorded}, {last}"));
        proxy.Send(invite with { Vias = [new SipVia("UDP", proxy.Host, "z9hG4bKp"), .. invite.Vias] });
        var asked = _bob.Await<SipRequest>();
        _bob.Send(asked.Reply(200, "b", _bob.Contact));
        _bob.Await<SipRequest>(static request => request.Method == "ACK");
        var answer = proxy.Await<SipResponse>(static answer => answer.Code == 200);
        proxy.Send(_alice.Within(invite, answer, "ACK", 1));
        _bob.Send(new SipRequest(asked.Uri)
        {
            Vias = [new SipVia("UDP", _bob.Host, "z9hG4bKb")],
            From = asked.To with { Tag = "b" },
            To = asked.From,
            CallId = asked.CallId,
            Sequence = 1,
            Method = "BYE",
        });

        var bye = proxy.Await<SipRequest>();

        var alice = $"sip:alice@{_alice.Host}";
        Assert.Equal("BYE", bye.Method);
        Assert.Equal(parameter.Length > 0 ? alice : "sip:" + proxy.Host, bye.Uri);
        Assert.Equal(parameter.Length > 0 ? [recorded, last] : [last, $"<{alice}>"], bye.All("route"));
    }

    /// <summary>Sections 10.2.4, 10.3 and 8.2.6.2.</summary>
    [Theory]
    [InlineData("60", "", "60")]
    [InlineData("60", ";expires=20", "20")]
    [InlineData("99999", "", "3600")]
    [InlineData("soon", "", "3600")]
    public void A_registration_lasts_no_longer_than_asked(string header, string parameter, string granted)
    {
        var register = _bob.Create("REGISTER", "bob");
        var answer = _bob.Ask(register with { Others = [new SipHeader("contact", _bob.Contact.Value + parameter), new SipHeader("expires", header)] });
        var query = _bob.Ask(register with { Vias = [new SipVia("UDP", _bob.Host, "z9hG4bKq")], Sequence = 2, Others = [] });

        Assert.Equal($"{_bob.Contact.Value};expires={granted}", answer["contact"]);
        Assert.NotEmpty(answer.To.Tag);
        Assert.StartsWith(_bob.Contact.Value, query["contact"], StringComparison.Ordinal);
    }

    /// <summary>A phone that has registered the switch itself as its location would be called for ever.</summary>
    [Fact]
    public void A_call_in_a_circle_ends()
    {
        var circle = _bob.Create("REGISTER", "bob") with { Others = [new SipHeader("contact", $"<sip:bob@{Switch}>")] };
        Assert.Equal(200, _bob.Ask(circle).Code);

        Assert.Equal(483, _alice.Ask(_alice.Create("INVITE", "bob")).Code);
    }

    public async ValueTask DisposeAsync()
    {
        _alice.Dispose();
        _bob.Dispose();
        await _running.DisposeAsync();
    }
}
