using System.Globalization;
using System.Text.RegularExpressions;

namespace Faultline.Workbench.Workloads.Sending;

/// <summary>Gives values to <c>{{$guid}}</c> and the like, from the seed of the run.</summary>
internal static partial class DynamicValues
{
    private const int MaxLength = 256;

    private const string Letters = "abcdefghijklmnopqrstuvwxyz";

    /// <summary>Gets the value of an expression; null if it is unknown.</summary>
    public static string? Of(string expression, Prng random, DateTimeOffset date)
    {
        var numbers = Number.Matches(expression)
            .Select(static match => long.Parse(match.Groups[1].ValueSpan, CultureInfo.InvariantCulture)).ToList();
        var length = (int)Math.Clamp(numbers.FirstOrDefault(8), 1, MaxLength);
        var (least, bound) = numbers is [var first, var second] ? (first, second) : (0, 1000);
        return expression.Split(' ', '(')[0] switch
        {
            "$guid" or "$uuid" or "$random.uuid" => $"{Hex(8)}-{Hex(4)}-4{Hex(3)}-a{Hex(3)}-{Hex(12)}",
            "$randomInt" or "$random.integer" => Integer(),
            "$random.float" when least >= 0 && bound > least && !Fraction.IsMatch(expression) =>
                $"{Integer()}.{Draw("0123456789", 2)}",
            "$random.hexadecimal" or "$random.alphanumeric" => Hex(length),
            "$random.alphabetic" or "$random.lorem.word" or "$random.name.username" => Draw(Letters, length),
            "$random.name.firstName" or "$random.name.lastName" => Name(),
            "$random.name.fullName" or "$random.name.name" => $"{Name()} {Name()}",
            "$random.email" or "$random.internet.emailAddress" => $"{Hex(8)}@example.com",
            "$timestamp" or "$isoTimestamp" or "$datetime" or "$localDatetime" => DateValues.Of(expression, date),
            "$empty" => "",
            _ => null,
        };

        string Integer() => FormattableString.Invariant($"{least + random.Below(Math.Max(1, bound - least))}");

        string Hex(int count) => Draw("0123456789abcdef", count);

        string Name() => Draw(Letters, 1).ToUpperInvariant() + Draw(Letters, 6);

        string Draw(string alphabet, int count) =>
            string.Concat(Enumerable.Range(0, count).Select(_ => alphabet[random.Below(alphabet.Length)]));
    }

    /// <summary>Gets whether an expression that begins with <c>$</c> gets a value when its request is sent.</summary>
    public static bool IsKnown(string expression) => expression.Split(' ')[0] is "$cookie" or "$serviceEnv" or "$mail"
        || Of(expression, new Prng(0), DateTimeOffset.UnixEpoch) is not null;

    [GeneratedRegex(@"(-?[0-9]{1,18})(\.0+)?")]
    private static partial Regex Number { get; }

    [GeneratedRegex(@"[0-9]\.[0-9]*[1-9]")]
    private static partial Regex Fraction { get; }
}
