using System.Text.RegularExpressions;

namespace Faultline.Workbench.Workloads.Sources.Files;

/// <summary>Reads a command of curl, which VS Code accepts in the place of a request.</summary>
internal static partial class CurlCommand
{
    /// <summary>Gives a step the method, the URL, the headers and the body of a command.</summary>
    /// <returns>The step; null if the command has an option that is unknown, or sends a file.</returns>
    public static Step? Read(string command, Step step)
    {
        var words = new Queue<string>(Word.Matches(command.Replace("\\\n", " ")).Skip(1).Select(Unquote));
        var headers = new List<(string, string)>();
        var data = new List<string>();
        var (type, method) = (FormBody.UrlEncodedType, default(string));
        while (words.TryDequeue(out var word))
        {
            if (Switch.IsMatch(word)) continue;
            var (option, value) = ("", word);
            if (word.StartsWith('-')) (option, value) = (word, words.TryDequeue(out var next) ? next : "");
            if (option == "--json") type = "application/json";
            switch (option)
            {
                case "" or "--url":
                    step = step with { Url = value };
                    break;
                case "-X" or "--request" when value is not "" && value.All(char.IsAsciiLetter):
                    method = value.ToUpperInvariant();
                    break;
                case "-H" or "--header" when value.Split(':', 2) is [var name, var text]:
                    headers.Add((name.Trim(), text.Trim()));
                    break;
                case "-u" or "--user":
                    headers.Add(("Authorization", $"Basic {value}"));
                    break;
                case "-b" or "--cookie" when value.Contains('='):
                    headers.Add(("Cookie", value));
                    break;
                case "-d" or "--data" or "--data-raw" or "--data-binary" or "--json" when !value.StartsWith('@'):
                    data.Add(value);
                    break;
                default:
                    return null;
            }
        }

        if (step.Url is "") return null;
        step = step with { Method = method ?? (data.Count > 0 ? "POST" : "GET"), Headers = headers };
        return data.Count == 0
            ? step
            : step.WithDefaults([("Content-Type", type)]) with { Body = string.Join('&', data) };
    }

    private static string Unquote(Match word) => string.Concat(word.Groups["piece"].Captures.Select(
        static piece => piece.Value switch
        {
            ['\'', .. var text, '\''] => text,
            ['"', .. var text, '"'] => Escape.Replace(text, "$1"),
            ['\\', .. var escaped] => escaped,
            var plain => plain,
        }));

    [GeneratedRegex("""(?<piece>'[^']*'|"(?>[^"\\]+|\\.)*"|\\.|[^\s'"\\]+)+""")]
    private static partial Regex Word { get; }

    [GeneratedRegex("""\\(["\\$`])""")]
    private static partial Regex Escape { get; }

    /// <summary>The options without a value that change nothing in the request.</summary>
    [GeneratedRegex("^(-[fiksSLv]+|--(compressed|fail|include|insecure|location|show-error|silent|verbose))$")]
    private static partial Regex Switch { get; }
}
