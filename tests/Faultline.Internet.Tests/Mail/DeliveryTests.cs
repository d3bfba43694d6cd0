using Faultline.Internet.Mail;
using Faultline.Internet.Mail.Store;
using Faultline.Internet.Mail.Wire;

using Faultline.Model.Nodes;
using Faultline.Model.Operations;
using Faultline.Model.Systems;

namespace Faultline.Internet.Tests.Mail;

/// <summary>The server of d1.test sends mail to that of d2.test, while the test injects errors. Times are those of real servers.</summary>
public sealed class DeliveryTests
{
    private static readonly NodeId User = NodeId.Client(1);
    private static readonly NodeId First = NodeId.Node(2);
    private static readonly NodeId Second = NodeId.Node(3);

    private long _connections;

    /// <summary>As Postfix does: 112 attempts in five days, then the mail is returned.</summary>
    [Fact]
    public void A_mail_is_tried_again_later_and_later()
    {
        var world = Create();
        var tries = Refuse(world, static _ => true);

        Submit(world, "1@d1.test");
        world.Pass(TimeSpan.FromDays(5) + TimeSpan.FromHours(2));

        double[] expected = [0, 300, 600, 1200, 2400, 4800, 8800, 12_800];
        for (var i = 0; i < expected.Length; i++) Assert.Equal(expected[i], (tries[i] - tries[0]).TotalSeconds, 1.0);
        Assert.Equal(112, tries.Count(time => time - tries[0] < TimeSpan.FromDays(5)));
        Assert.Single(Reports(world));
    }

    [Fact]
    public void After_an_outage_of_six_hours_a_mail_arrives_with_its_next_try()
    {
        var world = Create();
        var begun = world.Now;
        Refuse(world, time => time - begun < TimeSpan.FromHours(6));

        Submit(world, "1@d1.test");
        world.Pass(TimeSpan.FromSeconds(24_780));
        Assert.Empty(Arrivals(world));
        world.Pass(TimeSpan.FromSeconds(40));

        Assert.Single(Arrivals(world));
    }

    /// <summary>
    /// The response to a complete mail is lost with probability p: no mail is lost, and 1/(1-p) copies arrive on average.
    /// </summary>
    [Theory]
    [InlineData(20, 1.25)]
    [InlineData(50, 2)]
    public void Lost_answers_make_copies(int lossPercent, double expected)
    {
        const int mails = 1000;
        var world = Create(("drop-doubles", "off"), ("retry", "1000"), ("longest-retry", "5000"), ("timeout", "5"));
        var random = new Model.Randomness.Prng(1);
        world.IsLost = (from, _, message) => from == Second && message is SmtpReceipt && random.Below(100) < lossPercent;

        for (var mail = 0; mail < mails; mail++) Submit(world, $"{mail}@d1.test");
        world.Pass(TimeSpan.FromHours(1));

        var copies = Arrivals(world).GroupBy(static arrival => arrival.MessageId).Select(static same => same.Count()).ToArray();
        Assert.Equal(mails, copies.Length);
        Assert.InRange(copies.Average(), expected * 0.93, expected * 1.07);
    }

    /// <summary>Kill -9 after each step of either server: a client that got the response 250 can forget the mail.</summary>
    [Fact]
    public void A_mail_survives_the_end_of_a_process_at_any_step()
    {
        foreach (var victim in (NodeId[])[First, Second])
        {
            for (var step = 1; ; step++)
            {
                var world = Create(("retry", "1000"), ("longest-retry", "5000"), ("timeout", "5"));
                var steps = 0;
                world.Stepped = node =>
                {
                    if (node == victim && ++steps == step) world.Kill(victim);
                };

                Assert.Equal(OperationOutcome.Ok, world.Ask(User, new SendMail("1@d1.test", ["u1@d2.test"])).Outcome);
                world.Pass(TimeSpan.FromMinutes(1));

                Assert.Single(Arrivals(world).Select(static arrival => arrival.MessageId).Distinct());
                Assert.Empty(Reports(world));
                if (steps < step) break;
            }
        }
    }

    /// <summary>
    /// Ten mails/s during an outage of six hours, then thirty leave per second: three hours later the queue is empty. All times here are a
    /// hundredth of that.
    /// </summary>
    [Fact, Slow]
    public void The_mails_of_an_outage_are_worked_off()
    {
        var world = Create(("rate", "30"), ("retry", "3000"), ("longest-retry", "40000"));
        var (begun, sent) = (world.Now, 0);
        Refuse(world, time => time - begun < TimeSpan.FromSeconds(216));

        while (sent < 2160) Send();
        Assert.Empty(Arrivals(world));
        var ended = world.Now;
        var arrived = 0;
        while (sent - arrived > 20)
        {
            for (var i = 0; i < 10; i++) Send();
            arrived = Arrivals(world).Count();
        }

        Assert.InRange((world.Now - ended).TotalSeconds, 108 * 0.9, 108 * 1.1);

        void Send()
        {
            Submit(world, $"{++sent}@d1.test");
            world.Pass(TimeSpan.FromMilliseconds(100));
        }
    }

    /// <summary>RFC 5321, section 4.5.3.2: five minutes for the greeting and MAIL, two for DATA, ten for the end of the mail.</summary>
    [Theory]
    [InlineData("", 300)]
    [InlineData("MAIL", 300)]
    [InlineData("DATA", 120)]
    [InlineData("mail", 600)]
    public void A_client_waits_as_long_as_the_standard_says(string silentAt, double seconds)
    {
        var world = Create();
        var (asked, closed) = (TimeSpan.Zero, TimeSpan.Zero);

        // Without pipelining, each command waits for its response.
        world.Rewrite = static message => message is SmtpAnswer { Number: 1 } answer
            ? new SmtpAnswer(answer.Connection, 1, new SmtpReply(250, "old.test"))
            : message;
        world.IsLost = (from, to, message) =>
        {
            if (from != First || to != Second) return false;
            if (message is SmtpClosed && closed == TimeSpan.Zero) closed = world.Now;
            var isSilent = message is SmtpRequest { Number: 0 } ? silentAt.Length == 0
                : message is SmtpRequest request ? silentAt.Length > 0 && request.Commands[0].Line.StartsWith(silentAt, StringComparison.Ordinal)
                : silentAt == "mail" && message is SmtpContent;
            if (isSilent && asked == TimeSpan.Zero) asked = world.Now;
            return isSilent;
        };

        Submit(world, "1@d1.test");
        world.Pass(TimeSpan.FromMinutes(12));

        Assert.Equal(seconds, (closed - asked).TotalSeconds, 0.01);
    }

    /// <summary>
    /// The lowest preference is tried first, and the relays in any order if it does not answer. A relay only sends to better preferences
    /// than its own.
    /// </summary>
    [Fact]
    public void Relays_take_the_mail_of_a_dead_server_and_keep_it_from_each_other()
    {
        var system = new MailSystem();
        var cluster = Cluster.Create(6, 1, system.RealOptions(new Dictionary<string, string> { ["mailboxes"] = "users", ["retry"] = "60000" }));
        var (relays, seen) = ((NodeId[])[NodeId.Node(5), NodeId.Node(6)], new HashSet<NodeId>());
        for (var seed = 1UL; seed <= 8; seed++)
        {
            var world = new StillWorld(system, cluster, seed);
            var isDead = true;
            world.Rewrite = message => isDead && message is SmtpAnswer { Number: 0, Replies: [var reply] } answer && reply.Lines[0].StartsWith("n3.", StringComparison.Ordinal)
                ? new SmtpAnswer(answer.Connection, 0, new SmtpReply(421, "4.3.2 n3. is down"))
                : message;
            world.Ask(User, new SendMail("1@d1.test", ["u1@d2.test"]));
            world.Pass(TimeSpan.FromSeconds(10));

            var calls = Calls(world).ToArray();
            Assert.Equal((First, Second), calls[0]);
            Assert.Contains(calls[1].To, relays);
            Assert.Equal((calls[1].To, Second), calls[2]);
            Assert.Equal(3, calls.Length);
            seen.Add(calls[1].To);
            isDead = false;
            world.Pass(TimeSpan.FromMinutes(3));
            Assert.Single(Arrivals(world));
        }

        Assert.Equal(2, seen.Count);

        static IEnumerable<(NodeId From, NodeId To)> Calls(StillWorld world) =>
            world.Sent.Where(static sent => !sent.From.IsClient && sent.Message is SmtpRequest { Number: 0 }).Select(static sent => (sent.From, sent.To));
    }

    /// <summary>If the name server does not answer, a mail waits; if the domain does not exist, the mail is returned.</summary>
    [Fact]
    public void A_silent_name_server_is_no_reason_to_give_up()
    {
        var world = Create();
        var names = NodeId.Node(1);
        world.IsLost = (from, _, _) => from == names;
        Submit(world, "1@d1.test");
        world.Pass(TimeSpan.FromMinutes(4));
        Assert.Empty(Reports(world));

        world.IsLost = static (_, _, _) => false;
        world.Pass(TimeSpan.FromMinutes(10));

        Assert.Single(Arrivals(world));
    }

    /// <summary>RFC 6152, section 3: the client says that the mail has such bytes, and a server that does not take them gets none.</summary>
    [Theory]
    [InlineData("8BITMIME", "Hello.", "MAIL FROM:<u1@d1.test>")]
    [InlineData("8BITMIME", "Héllo.", "MAIL FROM:<u1@d1.test> BODY=8BITMIME")]
    [InlineData("HELP", "Hello.", "MAIL FROM:<u1@d1.test>")]
    [InlineData("HELP", "Héllo.", null)]
    public void Bytes_beyond_ASCII_go_only_to_servers_that_take_them(string extension, string text, string? expected)
    {
        var world = Create();
        world.Rewrite = message => message is SmtpAnswer { Number: 1 } answer
            ? new SmtpAnswer(answer.Connection, 1, new SmtpReply(250, "other.test", extension))
            : message;

        Submit(world, "1@d1.test", text);
        world.Pass(TimeSpan.FromSeconds(5));

        var lines = world.Sent.Where(static sent => sent.From == First && sent.To == Second).Select(static sent => sent.Message)
            .OfType<SmtpRequest>().SelectMany(static request => request.Commands).Select(static command => command.Line);
        Assert.Equal(expected, lines.FirstOrDefault(static line => line.StartsWith("MAIL", StringComparison.Ordinal)));
        if (expected is null) Assert.Equal("5.6.3", Assert.Single(Reports(world)).Failure?.Status);
        else Assert.Single(Arrivals(world));
    }

    [Fact]
    public void Mails_that_are_returned_during_recovery_each_get_a_report()
    {
        var world = Create(("check-recipients", "off"));
        Submit(world, "1@d1.test", to: "nobody@d1.test");
        Submit(world, "2@d1.test", to: "nobody@d1.test");

        world.Kill(First);
        world.Pass(TimeSpan.FromSeconds(1));

        Assert.Equal(["1@d1.test", "2@d1.test"], Reports(world).Select(static report => report.MessageId));
    }

    private static StillWorld Create(params (string Name, string Value)[] options)
    {
        var system = new MailSystem();
        var values = options.Concat([("relays", "0"), ("jitter", "off"), ("mailboxes", "users")]).ToDictionary(static option => option.Item1, static option => option.Item2);
        return new StillWorld(system, Cluster.Create(3, 1, system.RealOptions(values)));
    }

    /// <summary>Submits a mail to the first server.</summary>
    private void Submit(StillWorld world, string id, string text = "Hello.", string to = "u1@d2.test")
    {
        var connection = -++_connections;
        world.Deliver(User, First, new SmtpRequest(connection, 0));
        world.Deliver(User, First, new SmtpRequest(
            connection, 1, SmtpCommand.Hello("me"), SmtpCommand.From(MailAddress.Parse("u1@d1.test")), SmtpCommand.To(MailAddress.Parse(to)), SmtpCommand.Data));
        world.Deliver(User, First, new SmtpContent(connection, 2, System.Text.Encoding.Latin1.GetBytes($"Message-ID: <{id}>\r\n\r\n{text}\r\n")));
        world.Deliver(User, First, new SmtpRequest(connection, 3, SmtpCommand.Quit));
    }

    /// <summary>The second server refuses connections while the test says so. Returns when the first client connects.</summary>
    private static List<TimeSpan> Refuse(StillWorld world, Func<TimeSpan, bool> isRefused)
    {
        var calls = new List<TimeSpan>();
        world.IsLost = (from, to, message) =>
        {
            if (from == First && to == Second && message is SmtpRequest { Number: 0 }) calls.Add(world.Now);
            return false;
        };
        world.Rewrite = message => message is SmtpAnswer { Number: 0, Replies: [var reply] } answer && isRefused(world.Now)
            && reply.Lines[0].StartsWith("n3.", StringComparison.Ordinal)
            ? new SmtpAnswer(answer.Connection, 0, new SmtpReply(421, "4.3.2 Down"))
            : message;
        return calls;
    }

    private static IEnumerable<MailArrival> Arrivals(StillWorld world) => All(world).Where(static arrival => arrival.Failure is null);

    private static IEnumerable<MailArrival> Reports(StillWorld world) => All(world).Where(static arrival => arrival.Failure is not null);

    /// <summary>The mails in mailboxes. Servers report them again when they start.</summary>
    private static IEnumerable<MailArrival> All(StillWorld world) => world.Events
        .Select(static told => MailEvents.TryRead(told.Event, out var arrival) ? (told.Node, Arrival: arrival) : default)
        .Where(static told => told.Arrival.MessageId is not null).Distinct().Select(static told => told.Arrival);
}
