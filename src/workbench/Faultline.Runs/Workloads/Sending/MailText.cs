using System.Buffers.Text;
using System.Globalization;
using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using Faultline.Programs.Outside;
using Faultline.Workbench.Conventions;

namespace Faultline.Workbench.Workloads.Sending;

/// <summary>The links and the codes in a mail that a stub has received.</summary>
/// <param name="mail">The mail with its headers, as SMTP has carried it.</param>
internal sealed partial class MailText(string mail)
{
    private readonly string _text = string.Join('\n', Boundary.Split(mail).Select(TextOfPart));

    /// <summary>Gets the links, with those that have a token first.</summary>
    public IEnumerable<string> Links => Link.Matches(_text)
        .Select(static link => WebUtility.HtmlDecode(link.Value).TrimEnd('.', ',')).Distinct()
        .OrderBy(static link => !ValueShapes.HasRandomPart(link));

    /// <summary>Gets the tokens in the links, and then the codes in the text.</summary>
    public IEnumerable<string> Tokens => Links
        .SelectMany(static link => link[Routes.OriginOf(link).Length..].Split('/', '?', '&', '=', '#'))
        .Select(Uri.UnescapeDataString).Where(ValueShapes.HasRandomPart)
        .Union(Code.Matches(Tag.Replace(Link.Replace(_text, " "), " ")).Select(static code => code.Value));

    /// <summary>Gets the latest mail to an address; null for none.</summary>
    public static MailText? LatestTo(string address, IEnumerable<StubRequest> mails) =>
        mails.LastOrDefault(mail => mail.Target.Contains(address, StringComparison.OrdinalIgnoreCase)) is { } latest
            ? new MailText(latest.Body)
            : null;

    /// <summary>Gets the value for the words <c>link 1</c> or <c>token 2</c>; null if it has none.</summary>
    public string? Find(string part, string number)
    {
        if (!int.TryParse(number, CultureInfo.InvariantCulture, out var position)) return null;
        return part switch
        {
            "link" => Links.ElementAtOrDefault(position - 1),
            "token" => Tokens.ElementAtOrDefault(position - 1),
            _ => null,
        };
    }

    private static string TextOfPart(string part)
    {
        if (part.Split("\n\n", 2) is not [var head, var body]) return "";
        return TransferEncoding.Match(head).Groups[1].Value.ToLowerInvariant() switch
        {
            "base64" => Base64.IsValid(body) ? Encoding.UTF8.GetString(Convert.FromBase64String(body)) : "",
            "quoted-printable" => Quoted.Replace(body, static escape => escape.Length == 3
                ? $"{(char)Convert.FromHexString(escape.ValueSpan[1..])[0]}"
                : ""),
            _ => body,
        };
    }

    [GeneratedRegex(@"(?m)^--[^\s]*[0-9A-Za-z][^\s]*$")]
    private static partial Regex Boundary { get; }

    [GeneratedRegex(@"(?im)^content-transfer-encoding: *([\w-]+)")]
    private static partial Regex TransferEncoding { get; }

    [GeneratedRegex("=\n|=[0-9A-F]{2}")]
    private static partial Regex Quoted { get; }

    [GeneratedRegex("""https?://(?!www\.w3\.org)[^\s"'<>()\[\]]+""")]
    private static partial Regex Link { get; }

    [GeneratedRegex("<[^<>]*>")]
    private static partial Regex Tag { get; }

    [GeneratedRegex(@"(?<![\w#@.-])([0-9]{6,8}|(?=[A-Za-z_-]{0,30}[0-9])[A-Za-z0-9_-]{16,200})(?![\w@-])")]
    private static partial Regex Code { get; }
}
