using System.Buffers;
using System.Text;
using Faultline.Internet.Dns.Wire;
using Faultline.Internet.Mail.Wire;
using Faultline.Model.Messages;
using Faultline.Model.Randomness;

namespace Faultline.Internet.Tests.Mail;

public sealed class WireTests
{
    [Theory]
    [InlineData("MAIL FROM:<a@b.test>", "a@b.test")]
    [InlineData("mail from: a@b.test", "a@b.test")]
    [InlineData("MAIL FROM :  < a@B.Test. > SIZE=7", "a@b.test")]
    [InlineData("MAIL FROM:Ann Lee <a@b.test>", "a@b.test")]
    [InlineData("MAIL FROM:\"Lee, Ann\" <a@b.test> BODY=8BITMIME", "a@b.test")]
    [InlineData("MAIL FROM:<@c.test,@d.test:a@b.test>", "a@b.test")]
    [InlineData("MAIL FROM:<\"Ann Lee\"@b.test>", "\"Ann Lee\"@b.test")]
    [InlineData("MAIL FROM:<a+b=c@[127.0.0.1]>", "a+b=c@[127.0.0.1]")]
    [InlineData("MAIL FROM:<a@[IPv6:2001:db8::1]>", "a@[ipv6:2001:db8::1]")]
    [InlineData("MAIL FROM:<>", "")]
    public void Addresses_are_read_as_people_and_programs_write_them(string line, string expected)
    {
        var command = SmtpCommand.Parse(line);

        Assert.Null(command.Refusal);
        Assert.Equal((SmtpVerb.Mail, expected), (command.Verb, $"{command.Address}"));
    }

    [Theory]
    [InlineData("RCPT TO:<>", "501 5.1.3 Bad address: an address is missing")]
    [InlineData("RCPT TO:ann", "no @ and no domain")]
    [InlineData("RCPT TO:<a b@c.test>", "needs quotes")]
    [InlineData("RCPT TO:<a..b@c.test>", "a dot too many")]
    [InlineData("RCPT TO:<a@b@c.test>", "needs quotes")]
    [InlineData("RCPT TO:<a@b..test>", "no domain")]
    [InlineData("RCPT TO:<a@-b.test>", "no domain")]
    [InlineData("RCPT TO:<a@[127.0.0.1..2]>", "no domain")]
    [InlineData("RCPT TO:<a@[127.0.0.010]>", "no domain")]
    [InlineData("RCPT TO:<a@[b]>", "no domain")]
    [InlineData("RCPT TO:<a@b.test,c@d.test>", "needs quotes")]
    [InlineData("RCPT TO:<m\u00fcller@b.test>", "beyond ASCII")]
    [InlineData("RCPT TO:<a@b.test> SOMETHING=1", "555 5.5.4")]
    [InlineData("RCPT a@b.test", "501 5.5.4 Write RCPT TO:<somebody@example.org>")]
    [InlineData("MAIL", "501 5.5.4 Write MAIL FROM:<you@example.org>")]
    [InlineData("EHLO", "501 5.5.4 EHLO needs the name of your host")]
    [InlineData("DATA now", "501 5.5.4 DATA takes nothing behind it")]
    [InlineData("GET / HTTP/1.1", "500 5.5.2 Unknown command")]
    [InlineData("", "500 5.5.2 Unknown command")]
    [InlineData("0000", "500 5.5.2 Unknown command")]
    public void What_is_no_command_is_answered_with_what_is_wrong(string line, string expected) =>
        Assert.Contains(expected, SmtpCommand.Parse(line).Refusal!.ToString(), StringComparison.Ordinal);

    [Theory]
    [InlineData(64, 4, true)]
    [InlineData(65, 4, false)]
    [InlineData(1, 253, true)]
    [InlineData(1, 254, false)]
    public void Addresses_have_the_lengths_of_the_standard(int local, int domain, bool isOne)
    {
        var labels = new string([.. Enumerable.Range(0, domain).Select(static at => at % 60 == 59 ? '.' : 'd')]);

        Assert.Equal(isOne, MailAddress.TryParse($"{new string('a', local)}@{labels}", out _, out _));
    }

    /// <summary>Servers look up each domain that they take.</summary>
    [Fact]
    public void Each_domain_of_an_address_is_a_name()
    {
        var random = new Prng(1);
        for (var i = 0; i < 100_000; i++)
        {
            var domain = string.Concat(Enumerable.Range(0, random.Below(random.Below(20) == 0 ? 260 : 12)).Select(_ => "ab09.-_[]:IPv6"[random.Below(14)]));
            if (random.Below(3) == 0) domain = $"[{domain}]";
            if (MailAddress.TryParse("x@" + domain, out var address, out _)) DnsName.Parse(address.Domain + ".");
        }
    }

    /// <summary>The result does not depend on how the bytes are split into packets.</summary>
    [Fact]
    public void Lines_and_mails_come_out_as_they_went_in()
    {
        byte[] mail = [.. ".one\r\n..two\r\n\r\n.\r\nthree\r\n"u8];
        var output = new ArrayBufferWriter<byte>();
        SmtpOutput.WriteLine(output, "DATA");
        SmtpOutput.WriteContent(output, mail);
        SmtpOutput.WriteContent(output, []);
        SmtpOutput.WriteLine(output, "QUIT");
        for (var size = 1; size < output.WrittenCount; size++)
        {
            var (input, read) = (new SmtpInput(1000), new List<string>());
            foreach (var part in output.WrittenSpan.ToArray().Chunk(size))
            {
                input.Add(part);
                while (true)
                {
                    if (read.Count is 1 or 2)
                    {
                        if (!input.TryReadContent(out var content)) break;
                        read.Add(Encoding.ASCII.GetString(content!));
                    }
                    else
                    {
                        if (!input.TryReadLine(out var line, out _)) break;
                        read.Add(line);
                    }
                }
            }

            Assert.Equal(["DATA", Encoding.ASCII.GetString(mail), "", "QUIT"], read);
            Assert.True(input.IsEmpty);
        }
    }

    [Fact]
    public void Lines_without_end_and_with_a_bare_line_feed_are_told_once()
    {
        var input = new SmtpInput(1000);
        input.Add(new byte[5000]);

        Assert.True(input.TryReadLine(out _, out var problem));
        Assert.Equal(LineProblem.TooLong, problem);
        Assert.False(input.TryReadLine(out _, out _));
        input.Add(new byte[5000]);
        Assert.False(input.TryReadLine(out _, out _));
        input.Add("\r\nNOOP\nQUIT\r\n"u8);
        Assert.True(input.TryReadLine(out _, out problem));
        Assert.Equal(LineProblem.BareLf, problem);
        Assert.True(input.TryReadLine(out var line, out problem));
        Assert.Equal(("QUIT", LineProblem.None), (line, problem));
    }

    [Fact]
    public void A_mail_that_is_too_large_is_skipped_to_its_end()
    {
        var input = new SmtpInput(100);
        for (var i = 0; i < 50; i++)
        {
            input.Add("0123456789\r\n"u8);
            Assert.False(input.TryReadContent(out _));
        }

        input.Add(".\r\nQUIT\r\n"u8);

        Assert.True(input.TryReadContent(out var content));
        Assert.Null(content);
        Assert.True(input.TryReadLine(out var line, out _));
        Assert.Equal("QUIT", line);
    }

    [Theory]
    [InlineData("one\ntwo", "one\r\ntwo\r\n")]
    [InlineData("a\n.\nMAIL FROM:<b@c.test>\r\n", "a\r\n.\r\nMAIL FROM:<b@c.test>\r\n")]
    [InlineData("a\r.\r\n", "a\r\n.\r\n")]
    [InlineData("", "")]
    public void Lines_end_in_one_way(string text, string expected) =>
        Assert.Equal(expected, Encoding.ASCII.GetString(SmtpOutput.Normalize(Encoding.ASCII.GetBytes(text)).Span));

    [Fact]
    public void Long_lines_are_broken()
    {
        var lines = Encoding.ASCII.GetString(SmtpOutput.Normalize(Encoding.ASCII.GetBytes(new string('x', 5000))).Span).Split("\r\n");

        Assert.All(lines, static line => Assert.InRange(line.Length, 0, 998));
        Assert.Equal(5000, lines.Sum(static line => line.Trim().Length));
    }

    [Fact]
    public void Bytes_of_any_kind_are_read_or_refused_and_what_was_read_can_be_written()
    {
        var codec = new SmtpCodec();
        SmtpMessage[] messages =
        [
            new SmtpRequest(7, 2, SmtpCommand.Hello("a.test"), SmtpCommand.Parse("MAIL FROM:<> SIZE=5"), SmtpCommand.To(MailAddress.Parse("a@b.test")), SmtpCommand.Data),
            new SmtpContent(7, 3, "Subject: x\r\n\r\n.dot\r\n"u8.ToArray()), new SmtpClosed(7, 4),
            new SmtpAnswer(7, 2, new SmtpReply(250, "a", "PIPELINING"), SmtpReply.Ok), new SmtpReceipt(7, 3, new SmtpReply(452, "4.3.1 full")),
        ];
        var random = new Prng(1);
        foreach (var message in messages)
        {
            var sample = Bytes(codec, message);
            Assert.True(codec.TryDecode(sample, out var same));
            Assert.Equal(message.ToString(), same.ToString());
            for (var i = 0; i < 10_000; i++)
            {
                var bytes = sample[..(random.Below(4) == 0 ? random.Below(sample.Length) : sample.Length)];
                for (var flips = random.Below(6); flips > 0 && bytes.Length > 0; flips--) bytes[random.Below(bytes.Length)] = (byte)random.Below(256);
                if (codec.TryDecode(bytes, out var read)) Bytes(codec, read);
            }
        }
    }

    private static byte[] Bytes(SmtpCodec codec, Message message)
    {
        var output = new ArrayBufferWriter<byte>();
        codec.Encode(message, output);
        return output.WrittenSpan.ToArray();
    }
}
