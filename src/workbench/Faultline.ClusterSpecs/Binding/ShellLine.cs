using System.Text;
using System.Text.RegularExpressions;
using Faultline.Programs;
using Faultline.Programs.BuiltIn;

namespace Faultline.Workbench.Binding;

/// <summary>A command that is written as one text. It means what it means to a shell.</summary>
/// <remarks>
/// Plain words need no shell, so their program is the first process of its host. Three things differ from a shell, so
/// that commands can be written as people do in a file: an <c>&amp;</c> within a word is a letter, as in a URL; a line
/// that is indented or begins with <c>-</c> continues the one before it; and <c>sh -c "..."</c> is expanded only once.
/// </remarks>
internal static partial class ShellLine
{
    private const string Shell = "/bin/sh";

    /// <summary>Gets the program for a line.</summary>
    /// <param name="line">The line.</param>
    /// <param name="values">Fills its placeholders. A value is never taken for the syntax of a shell.</param>
    /// <param name="start">The program without its words.</param>
    /// <exception cref="FormatException">It is empty, or a quote has no end.</exception>
    public static ProgramOptions Read(string line, Placeholders values, ProgramOptions start)
    {
        line = line.Trim();
        var words = CommandWords.Split(line.Replace("\\\n", "", StringComparison.Ordinal));
        if (words.Count == 0) throw new FormatException("the command is empty: write the program and its arguments");
        var isShell = Path.GetFileName(words[0]) is "sh" or "bash" or "dash";
        var (script, hasSyntax) = Scan(line, values, expandsInQuotes: !isShell);
        return hasSyntax || OfShell().IsMatch(words[0])
            ? start with { Name = Shell, Arguments = ["-c", script], IsShellLine = true }
            : start with { Name = values.Fill(words[0]), Arguments = [.. words.Skip(1).Select(values.Fill)] };
    }

    /// <returns>The line as a shell must get it, and whether it has more than plain words.</returns>
    private static (string Script, bool HasSyntax) Scan(string line, Placeholders values, bool expandsInQuotes)
    {
        var (script, quote, hasSyntax) = (new StringBuilder(), '\0', false);
        var placeholders = values.Find(line).ToDictionary(static found => found.Index);
        for (var i = 0; i < line.Length; i++)
        {
            var (before, letter, after) = (i > 0 ? line[i - 1] : ' ', line[i], i + 1 < line.Length ? line[i + 1] : ' ');
            if (placeholders.TryGetValue(i, out var placeholder))
            {
                var isOperand = IsNumber(placeholder.Value) && EndsInArithmetic(line[..i]);
                script.Append(isOperand ? placeholder.Value : Quoted(placeholder.Value, quote));
                i += placeholder.Length - 1;
                continue;
            }

            if (letter == '\\' && quote != '\'' && i + 1 < line.Length) script.Append(line[i++]);
            else if (letter == quote) quote = '\0';
            else if (quote != '\0') hasSyntax |= quote == '"' && letter is '$' or '`' && expandsInQuotes;
            else if (letter is '"' or '\'') quote = letter;
            else if (letter == '&' && IsOfWord(before) && IsOfWord(after)) script.Append('\\');
            else if (letter == '\n' && after is ' ' or '\t' or '-' && !hasSyntax) script.Append(" \\");
            else hasSyntax |= "&|;<>()$`*\n".Contains(letter) || (letter is '~' or '#' && char.IsWhiteSpace(before));
            script.Append(line[i]);
        }

        return (script.ToString(), hasSyntax);
    }

    /// <summary>The built-in client replaces its own placeholder later, and always with a number.</summary>
    private static bool IsNumber(string value) => value == Request.Value || Number().IsMatch(value);

    /// <summary>A shell allows no quotes within <c>$(( ))</c>.</summary>
    private static bool EndsInArithmetic(string text)
    {
        // For each parenthesis that is still open: whether it encloses arithmetic, and not a command.
        var open = new Stack<bool>();
        for (var i = 0; i < text.Length; i++)
        {
            if (text[i] == ')') open.TryPop(out _);
            if (text[i] != '(') continue;
            var isExpansion = i > 0 && text[i - 1] == '$';
            open.Push(isExpansion ? text.AsSpan(i).StartsWith("((") : open.FirstOrDefault());
        }

        return open.FirstOrDefault();
    }

    private static bool IsOfWord(char letter) => !char.IsWhiteSpace(letter) && !"&|;<>()".Contains(letter);

    private static string Quoted(string value, char quote) => quote switch
    {
        '\'' => value.Replace("'", @"'\''", StringComparison.Ordinal),
        '"' => Expanded().Replace(value, @"\$0"),
        _ => $"'{Quoted(value, '\'')}'",
    };

    [GeneratedRegex("""["$`\\]""")]
    private static partial Regex Expanded();

    [GeneratedRegex(@"\A-?[0-9]+\z")]
    private static partial Regex Number();

    /// <summary>A first word that is no program: it sets a variable, or only a shell knows it.</summary>
    [GeneratedRegex(@"^(\w+=|(cd|exec|exit|export|umask|ulimit|set|trap|eval|command|[.:!{])$)")]
    private static partial Regex OfShell();
}
