using System.Text.RegularExpressions;

namespace Faultline.Workbench.Masking;

/// <summary>Finds the parts of a value that a program may print alone, such as the token in a URL.</summary>
/// <remarks>It knows no formats: any part counts, unless it looks like a word, a quantity or a key.</remarks>
internal static partial class ValueParts
{
    /// <summary>A longer value is a document. Its lines and its long pieces are masked instead.</summary>
    private const int MaxValueLength = 4096;

    /// <summary>Shorter parts without digits or capitals are usually words, such as <c>notifications</c>.</summary>
    private const int LongPart = 16;

    /// <summary>Gets the distinctive parts of a value.</summary>
    /// <param name="value">The value.</param>
    /// <param name="isSecret">Whether its name calls it a secret. Then its end counts: <c>user/password</c>.</param>
    public static IEnumerable<string> Of(string value, bool isSecret)
    {
        if (value.Length > MaxValueLength) yield break;
        foreach (Match field in Field.Matches(value))
        {
            var end = field.Index + field.Length;
            var isPassword = (isSecret && end == value.Length)
                || SecretRules.IsPassword(value.AsSpan(0, field.Index), value.AsSpan(end));
            var isKey = field.Value.StartsWith('-') || AfterKey.IsMatch(value, end);
            if (isPassword || (!isKey && IsDistinctive(field.Value))) yield return field.Value;

            foreach (Match word in Word.Matches(field.Value))
                if (isKey ? SecretRules.HasToken(word.Value) : IsDistinctive(word.Value))
                    yield return word.Value;

            // The value of a short option can follow its letter directly: -pPASSWORD.
            if (field.Value is ['-', not '-', .. var attached] && SecretRules.HasToken(attached)) yield return attached;
        }
    }

    private static bool IsDistinctive(string part)
    {
        var hasInnerCapital = part.Skip(1).Any(char.IsUpper) && part.Any(char.IsLower);
        var isUnusual = part.Length >= LongPart || hasInnerCapital || part.Any(char.IsDigit);
        return isUnusual && SecretRules.IsDistinctive(part);
    }

    /// <summary>The text between the separators of URLs, connection strings, JSON, XML and command lines.</summary>
    [GeneratedRegex("""[^\s"',;:=&?/\\@|(){}<>\[\]]+""")]
    private static partial Regex Field { get; }

    [GeneratedRegex(@"[\p{L}\d]+")]
    private static partial Regex Word { get; }

    /// <summary>The start of a key's value. The padding of Base64 has no value after it.</summary>
    [GeneratedRegex("""\G(=["']?[\w/+]|":)""")]
    private static partial Regex AfterKey { get; }
}
