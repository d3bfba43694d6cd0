namespace Faultline.Manual;

/// <summary>Writes the completion for fish.</summary>
internal static class FishCompletion
{
    public static IEnumerable<string> Of(Topic root) =>
    [
        $"""
        # Completion of faultline for fish, generated from its commands.
        function __faultline_is --argument-names wanted
            set --local path faultline
            for word in (commandline --tokenize --current-process --cut-at-cursor)[2..]
                if contains -- "$path $word" {string.Join(' ', root.All.Select(static topic => Quote(topic.Path)))}
                    set path "$path $word"
                end
            end
            test $path = $wanted
        end

        complete -c faultline -f
        """,
        .. root.All.SelectMany(static topic => Rules(topic).Select(
            rule => $"complete -c faultline -n \"__faultline_is {Quote(topic.Path)}\" {rule}")),
    ];

    private static IEnumerable<string> Rules(Topic topic)
    {
        foreach (var child in topic.Children) yield return $"-a {child.Name} -d {Quote(child.Summary)}";
        if (topic.Words.Any()) yield return $"-a {Quote(string.Join(' ', topic.Words))} -d System";
        if (topic.TakesArguments) yield return "-F";
        foreach (var flag in topic.Flags)
        {
            var names = flag.Names.Select(
                static name => name is ['-', '-', .. var word] ? $"-l {word}" : $"-s {name[1..]}");
            var value = flag.TakesDirectory ? " -x -a '(__fish_complete_directories)'"
                : flag.TakesFile ? " -r -F"
                : flag.Value is null ? "" : " -x";
            yield return $"{string.Join(' ', names)}{value} -d {Quote(flag.Summary)}";
        }
    }

    private static string Quote(string text) =>
        $"'{text.Replace(@"\", @"\\", StringComparison.Ordinal).Replace("'", @"\'", StringComparison.Ordinal)}'";
}
