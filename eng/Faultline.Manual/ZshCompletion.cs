using System.Text.RegularExpressions;

namespace Faultline.Manual;

/// <summary>Writes the completion for zsh, with a function for each command.</summary>
internal static partial class ZshCompletion
{
    public static IEnumerable<string> Of(Topic root) =>
    [
        "#compdef faultline",
        "# Completion of faultline for zsh, generated from its commands.",
        .. root.All.SelectMany(Function),
        "",
        $"{NameOf(root)} \"$@\"",
    ];

    private static IEnumerable<string> Function(Topic topic) =>
    [
        "",
        $"{NameOf(topic)}() {{",
        "    local curcontext=$curcontext state state_descr line",
        "    local -A opt_args",
        "    _arguments -C -S \\",
        .. topic.Flags.SelectMany(static flag => flag.Names.Select(name => $"        {Quote(Option(flag, name))} \\")),
        .. topic.Children.Any() ? Commands(topic) : [$"        {Quote(Arguments(topic))}"],
        "}",
    ];

    private static IEnumerable<string> Commands(Topic topic) =>
    [
        "        ':command:->command' '*::argument:->argument' && return",
        "    local -a commands=(",
        .. topic.Children.Select(static child => $"        {Quote($"{child.Name}:{child.Summary}")}"),
        "    )",
        "    case $state:$words[1] in",
        "        command:*) _describe command commands ;;",
        .. topic.Children.Select(static child => $"        argument:{child.Name}) {NameOf(child)} ;;"),
        "    esac",
    ];

    private static string Arguments(Topic topic) => !topic.TakesArguments ? "*: :_nothing"
        : string.Join(' ', topic.Words) is { Length: > 0 } words
            ? $"*: :{{_alternative 'systems:system:({words})' files:file:_files}}"
            : "*:file:_files";

    private static string Option(Flag flag, string name)
    {
        var summary = $"[{Special().Replace(flag.Summary, @"\$0")}]";
        var action = flag.TakesDirectory ? "_files -/" : flag.TakesFile ? "_files" : " ";
        return flag.Value is null
            ? name + summary
            : $"*{name}={summary}:{Special().Replace(flag.Value, @"\$0")}:{action}";
    }

    private static string NameOf(Topic topic) => "_" + topic.Path.Replace(' ', '_') + "_command";

    private static string Quote(string text) => $"'{text.Replace("'", @"'\''", StringComparison.Ordinal)}'";

    [GeneratedRegex(@"[\[\]:\\]")]
    private static partial Regex Special();
}
