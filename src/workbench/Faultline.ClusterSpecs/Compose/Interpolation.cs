using System.Text;

namespace Faultline.Workbench.Compose;

/// <summary>
/// Puts the values of variables into a text, as Compose does: <c>$A</c>, <c>${A:-default}</c>, <c>$$</c>.
/// </summary>
/// <param name="valueOf">Gets the value of a variable; null if it is not set.</param>
/// <param name="unset">Takes the variables that are used without a value or a default. They count as empty.</param>
internal sealed class Interpolation(Func<string, string?> valueOf, ISet<string>? unset = null)
{
    /// <summary>Fills a text.</summary>
    /// <exception cref="FormatException">It is invalid, or a required variable is missing.</exception>
    public string Fill(string text) => Fill(text, depth: 0);

    private static bool IsLetter(char letter) => char.IsAsciiLetterOrDigit(letter) || letter == '_';

    private static string NameAt(string text, int start) => start < text.Length && char.IsAsciiDigit(text[start])
        ? ""
        : string.Concat(text.Skip(start).TakeWhile(IsLetter));

    /// <summary>Finds the brace that closes one. If none does, the last one counts, as in <c>${A:-{}</c>.</summary>
    private static int EndOf(string text, int opening)
    {
        for (var (i, open) = (opening, 0); i < text.Length; i++)
            if ((open += text[i] switch { '{' => 1, '}' => -1, _ => 0 }) == 0)
                return i;
        return text.LastIndexOf('}') is var last && last > opening
            ? last
            : throw new FormatException(
                $"${text[opening..]} has no closing brace: add one, or write $$ for a dollar sign");
    }

    private string Fill(string text, int depth)
    {
        if (depth > InputLimits.FileDepth)
            throw new FormatException(
                $"defaults are nested more than {InputLimits.FileDepth} levels deep: remove levels");
        var filled = new StringBuilder();
        for (var i = 0; i < text.Length; i++)
        {
            var next = text[i] == '$' && i + 1 < text.Length ? text[i + 1] : '\0';
            if (next == '{')
            {
                var end = EndOf(text, i + 1);
                filled.Append(Expand(text[(i + 2)..end], depth));
                i = end;
            }
            else if (IsLetter(next) && NameAt(text, i + 1) is [_, ..] name)
            {
                filled.Append(Expand(name, depth));
                i += name.Length;
            }
            else
            {
                filled.Append(text[i]);
                if (next == '$') i++;
            }

            if (filled.Length > InputLimits.WrittenBytes)
                throw new FormatException($"variables expand this text past {Figures.Bytes(InputLimits.WrittenBytes)}");
        }

        return filled.ToString();
    }

    private string Expand(string expression, int depth)
    {
        var name = NameAt(expression, 0);
        var (value, rest) = (valueOf(name), expression[name.Length..]);
        if (name.Length > 0 && rest.Length == 0)
        {
            if (value is null) unset?.Add(name);
            return value ?? "";
        }

        if (rest is [':', _, ..]) (value, rest) = (value is "" ? null : value, rest[1..]);
        return (name, rest) switch
        {
            ([_, ..], ['-', .. var usual]) => value ?? Fill(usual, depth + 1),
            ([_, ..], ['+', .. var other]) => value is null ? "" : Fill(other, depth + 1),
            ([_, ..], ['?', .. var reason]) => value ?? throw new FormatException(
                $"the variable {name} needs a value{(reason.Length > 0 ? $" ({reason})" : "")}: "
                + "set it in your shell or in .env"),
            _ => throw new FormatException(
                $"${{{expression}}} is no variable: write ${{NAME}}, ${{NAME:-DEFAULT}}, or $$ for a dollar sign"),
        };
    }
}
