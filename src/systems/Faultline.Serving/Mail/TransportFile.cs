using System.Net;
using System.Text;
using Faultline.Internet.Dns;
using Faultline.Internet.Mail.Wire;
using Faultline.Runtime;

namespace Faultline.Serving.Mail;

/// <summary>Reads the file that maps domains to servers, in the format of Postfix: <c>example.org smtp:[127.0.0.1]:2526</c>.</summary>
internal static class TransportFile
{
    private const int SmtpPort = 25;

    /// <summary>Reads a file.</summary>
    /// <exception cref="SetupException">A line makes no sense; the message says which one.</exception>
    public static IReadOnlyDictionary<string, IPEndPoint> Read(string path)
    {
        var text = SetupException.Guard(path, () =>
        {
            using var reader = new StreamReader(path, Encoding.UTF8);
            return InputLimits.ReadToEnd(reader, InputLimits.WrittenBytes);
        });
        var transports = new Dictionary<string, IPEndPoint>();
        foreach (var (place, line) in text.ReplaceLineEndings("\n").Split('\n').Index())
        {
            var words = line.Split('#')[0].Split((char[])[' ', '\t'], StringSplitOptions.RemoveEmptyEntries);
            if (words.Length == 0) continue;
            if (words.Length != 2 || !MailAddress.TryParse("postmaster@" + words[0], out var address, out _))
                throw Objection("write a domain and its server, such as: example.org smtp:[127.0.0.1]:2526");
            if (ReadServer(words[1]) is not { } server)
                throw Objection($"\"{words[1]}\" is no server: write its address and port, such as smtp:[127.0.0.1]:2526, not its name");
            if (!transports.TryAdd(address.Domain, server)) throw Objection($"{address.Domain} has a server already: remove one line");

            SetupException Objection(string what) => new($"{path}, line {place + 1}: {what}");
        }

        return transports;
    }

    private static IPEndPoint? ReadServer(string text)
    {
        if (text.StartsWith("smtp:", StringComparison.OrdinalIgnoreCase)) text = text["smtp:".Length..];
        var end = text.IndexOf(']');
        var colon = text.IndexOf(':', Math.Max(end, 0));
        var host = (colon < 0 ? text : text[..colon]).Trim('[', ']');
        var port = (ushort)SmtpPort;
        if (!AddressText.TryParse(host, out var address) || (colon >= 0 && !ushort.TryParse(text[(colon + 1)..], out port))) return null;
        return port > 0 ? new IPEndPoint(address, port) : null;
    }
}
