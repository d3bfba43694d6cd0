namespace Faultline.Manual;

/// <summary>Writes the completion for bash. It does not need the package bash-completion.</summary>
internal static class BashCompletion
{
    private const string Completion = """
        _faultline() {
            local current=$2 previous=$3 path=faultline word commands options values files directories words arguments
            COMPREPLY=()
            _faultline_describe "$path"
            for word in "${COMP_WORDS[@]:1:COMP_CWORD-1}"; do
                if [[ $word == -- ]]; then
                    compopt -o default
                    [[ $previous != -- ]] || mapfile -t COMPREPLY < <(compgen -c -- "$current")
                    return 0
                elif [[ " $commands " == *" $word "* ]]; then
                    path+=" $word"
                    _faultline_describe "$path"
                fi
            done

            # bash splits --out=DIR into three words.
            [[ $previous != = ]] || previous=${COMP_WORDS[COMP_CWORD-2]}
            if [[ " $directories " == *" $previous "* ]]; then
                compopt -o dirnames
            elif [[ " $files " == *" $previous "* ]]; then
                compopt -o default
            elif [[ " $values " == *" $previous "* ]]; then
                return 0
            elif [[ $current == -* ]]; then
                mapfile -t COMPREPLY < <(compgen -W "$options" -- "$current")
            else
                mapfile -t COMPREPLY < <(compgen -W "$commands $words" -- "$current")
                if $arguments; then
                    compopt -o default
                    if [[ ${#COMPREPLY[@]} -gt 0 && -n $(compgen -f -- "$current") ]]; then
                        compopt -o filenames
                        mapfile -t -O ${#COMPREPLY[@]} COMPREPLY < <(compgen -f -- "$current")
                    fi
                fi
            fi
        }

        complete -F _faultline faultline
        """;

    public static IEnumerable<string> Of(Topic root) =>
    [
        "# Completion of faultline for bash, generated from its commands.",
        "_faultline_describe() {",
        "    case $1 in",
        .. root.All.SelectMany(Case),
        "    esac",
        "}",
        "",
        Completion,
    ];

    private static IEnumerable<string> Case(Topic topic)
    {
        IEnumerable<string> Names(Func<Flag, bool> which) => topic.Flags.Where(which).SelectMany(flag => flag.Names);
        static string Set(string name, IEnumerable<string> words) => $"            {name}='{string.Join(' ', words)}'";
        return
        [
            $"        '{topic.Path}')",
            Set("commands", topic.Children.Select(static child => child.Name)),
            Set("options", Names(static _ => true)),
            Set("values", Names(static flag => flag.Value is not null)),
            Set("files", Names(static flag => flag.TakesFile)),
            Set("directories", Names(static flag => flag.TakesDirectory)),
            Set("words", topic.Words),
            $"            arguments={(topic.TakesArguments ? "true" : "false")} ;;",
        ];
    }
}
