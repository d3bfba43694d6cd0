using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace Faultline.Workbench.Conventions;

/// <summary>Makes up values. Each text is unique and easy to recognize, such as <c>fl100007</c>.</summary>
internal sealed partial class SampleValues
{
    public const string Password = "Sample-4-faults_97";

    /// <summary>A PNG of one grey pixel, in Base64.</summary>
    private const string Pixel =
        "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACklEQVR4nGNoAAAAggCBd81ytgAAAABJRU5ErkJggg==";

    private int _count = 100_000;

    /// <summary>Gets the pattern of such a text.</summary>
    [GeneratedRegex("fl[1-9][0-9]{5}")]
    public static partial Regex Text { get; }

    /// <summary>Gets the formats to try for a field whose error does not say which one it needs.</summary>
    public static IReadOnlyList<string> Formats { get; } =
    [
        "domain", "letters", "number", "capitals", "url", "email", "date", "date-time", "uuid", "json", "rooted",
        "semver", "phone", "color", "ip", "cron",
    ];

    public static bool IsOwn(string value) => value == Password || Text.IsMatch(value);

    /// <summary>Gets whether a field has free text, which nearly any object accepts.</summary>
    public static bool IsFreeText(string name) => FreeText.IsMatch(Nouns.WordsOf(name).LastOrDefault(""));

    /// <summary>Gets a text of eight characters, which is also valid Base64.</summary>
    public string Next() => FormattableString.Invariant($"fl{++_count}");

    /// <summary>Gets a public key of SSH, to which nobody has the private one.</summary>
    public string PublicKey() => $"ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAA{Next().PadRight(40, 'A')}";

    /// <summary>Gets a value that fits the name or the format of a field; null if neither says anything.</summary>
    public string? Typical(string name, string? format)
    {
        var words = Nouns.WordsOf(name);
        if (words.Any(static word => word is "password" or "passwd" or "pwd" or "confirmation")) return Password;

        // An end comes after a start.
        var day = words.Any(static word => word is "end" or "until" or "to" or "out" or "due") ? "07" : "03";
        return Of(format) ?? Of(words.LastOrDefault());

        string? Of(string? kind) => kind switch
        {
            "email" or "mail" => $"{Next()}@example.com",
            "uri" or "url" or "website" or "homepage" or "link" => $"https://example.com/{Next()}",
            "date-time" or "at" or "deadline" => $"2037-02-{day}T10:00:00Z",
            "datetime-local" => $"2037-02-{day}T10:00",
            "date" or "day" => $"2037-02-{day}",
            "time" => $"1{day[1]}:00:00",
            "uuid" or "guid" => $"00000000-0000-4000-a000-000000{Next()[2..]}",
            "color" or "colour" => "#2266aa",
            "phone" or "tel" => "+12025550147",
            "image" or "avatar" => Pixel,
            "ipv4" or "ip" => "192.0.2.1",
            "domain" or "host" or "hostname" or "fqdn" => $"{Next()}.example.com",
            "letters" => Matching("[a-z]{8}"),
            "capitals" => Matching("[A-Z]{3}"),
            "json" => "{}",
            "rooted" => $"/{Next()}",
            "semver" => $"1.0.{Next()[2..]}",
            "cron" => "0 0 1 1 *",
            "currency" => "EUR",
            "country" => "US",
            "language" or "locale" or "lang" => "en",
            "timezone" => "UTC",
            "pass" or "password" => Password,
            "number" or "range" or "decimal" or "hour" or "price" or "amount" or "quantity" => "10",
            _ => null,
        };
    }

    /// <summary>Gets a text for a simple regular expression, such as <c>^[A-Z]{3}-\d{4}$</c>.</summary>
    public string Matching(string pattern)
    {
        const string alphabet = "abcdefghijklmnopqrstuvwxyz123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ";
        var choice = ++_count;
        var text = new StringBuilder();
        foreach (Match atom in Atom.Matches(Alternative.Replace(pattern, "")))
        {
            var (set, times) = (atom.Groups["set"].Value, atom.Groups["times"].Value);
            var members = alphabet.Where(letter => Matches($"^{set}$", $"{letter}")).DefaultIfEmpty(set[^1]).ToList();
            var count = int.TryParse(times, CultureInfo.InvariantCulture, out var least) ? least : times is "+" ? 4 : 1;
            for (var place = 0; place < count && times is not ("?" or "*"); place++, choice /= members.Count)
                text.Append(members[choice % members.Count]);
        }

        return text.ToString();
    }

    /// <summary>Tests a pattern of a document in linear time. One that cannot be read accepts all.</summary>
    public static bool Matches(string pattern, string text)
    {
        try
        {
            return Regex.IsMatch(text, pattern, RegexOptions.NonBacktracking);
        }
        catch (Exception error) when (error is ArgumentException or NotSupportedException)
        {
            return true;
        }
    }

    [GeneratedRegex("^((first|last|full|user)?name|title|subject|description|body|content|text|message|note|comment"
        + "|summary|identifier|login|slug|e?mail|customer|value)$")]
    private static partial Regex FreeText { get; }

    [GeneratedRegex(@"\|[^()]*|\(\?[=!][^()]*\)|\?:")]
    private static partial Regex Alternative { get; }

    [GeneratedRegex(
        @"(?<set>\[(\\.|[^\]\\])+\]|\\.|[^\\^$()?*+{}\[])(\{(?<times>[0-9]{1,2})[0-9,]*\}|(?<times>[?*+]))?")]
    private static partial Regex Atom { get; }
}
