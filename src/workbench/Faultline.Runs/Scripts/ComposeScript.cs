using System.Text.RegularExpressions;
using Faultline.Workbench.Binding;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Scripts;

/// <summary>Writes the faults of a compose project as commands for Docker.</summary>
/// <remarks>The script starts a copy of the project under a new name, so the user's containers stay intact.</remarks>
internal static class ComposeScript
{
    private const string Usage = $"""
        # Usage, in the directory of the project: bash {MaintainerScript.FileName} [CHECK...]
        # It starts a copy of the project, injects the faults, and removes the copy. Use the system meanwhile.
        # CHECK is a command that succeeds if the system works (default: no container has failed or is unhealthy).
        # Faults of the network need sudo.
        """;

    public static string Of(CompletedRun run, BoundCluster cluster, string summary)
    {
        var commands = new EngineCommands(cluster, run.Setup.Settings);
        var steps = Steps(run, commands).ConvertAll(line => InCopy(line, run, cluster));
        var hasFaults = run.Report.Faults.Any(static fault => !fault.IsInert);
        string[] lines =
        [
            "#!/bin/bash", .. ShellText.Comment(summary), Usage, ScriptVerdict.Legend, ScriptVerdict.Undecided,
            .. Requirements(run, commands), Isolation(commands.Compose), "",
            "inject() {", .. steps, "sleep 60", "}", "", Trial(commands.Compose), "",
            .. ScriptVerdict.Lines("a failure of ${check[*]}", hasFaults), "",
        ];
        return string.Join('\n', lines);
    }

    private static IEnumerable<string> Requirements(CompletedRun run, EngineCommands commands)
    {
        var injected = run.Plan.Faults.Zip(run.Report.Faults, static (fault, report) => (Fault: fault, report.IsInert))
            .Where(static planned => !planned.IsInert).Select(static planned => planned.Fault);
        var impossible = injected.Where(fault => commands.Of(fault).Begin.Length == 0);
        foreach (var kind in impossible.Select(static fault => fault.Kind).Distinct())
            yield return $"echo 'No command can inject the {kind} of this run, so the script leaves it out.'";

        // A container that a fault leaves stopped is no symptom, and neither does a running one show correct data.
        var isOfData = VerdictWords.MainFailure(run.Report.Promises)?.Name != GuaranteeChecks.Invariants;
        if (isOfData || run.Plan.HasEndlessFault)
            yield return "[ $# -gt 0 ] || undecided 'container states cannot show this failure: give a CHECK'";
        yield return """check=("${@:-containers_are_healthy}")""";
        yield return """[ $# = 0 ] || type "$1" >/dev/null || undecided 'CHECK is not a command'""";
    }

    /// <summary>Names the copy, and refuses a project that would share something with the original.</summary>
    public static string Isolation(string compose) => $$"""
        export COMPOSE_PROJECT_NAME=reproduce-$$-$RANDOM
        config=$({{compose}} config) || undecided "Compose cannot read the project"
        shared='^    (name:|external: true|driver_opts:|privileged: true|devices:|volumes_from:|use_api_socket: true)'
        shared+='|^    (network_mode|pid|ipc): (host|container:)|^ +source: .*\.sock$'
        if grep -E "$shared" <<<"$config" | grep -v "name: $COMPOSE_PROJECT_NAME"; then
            undecided "a copy would share the above with this machine: remove it from the compose file"
        fi
        binds=$(grep -c -e '- type: bind' <<<"$config")
        read_only=$(grep -A 3 -e '- type: bind' <<<"$config" | grep -c '^        read_only: true')
        if [ "$binds" != "$read_only" ] && [ "$ALLOW_BIND_MOUNTS" != 1 ]; then
            undecided "the faults could damage files in bind mounts: make them read-only, or set ALLOW_BIND_MOUNTS=1"
        fi
        """;

    private static string Trial(string compose) => $$$"""
        containers_are_healthy() {
            states=$({{{compose}}} ps --all --format '{{.Service}}: {{.Status}}') || exit 2
            ! grep -E ': .*(Exited \([1-9]|Restarting|unhealthy|Dead)' <<<"$states"
        }

        run() (
            set -e
            mode=$1
            remove_copy() { {{{compose}}} down --volumes --timeout 0; }
            trap remove_copy EXIT
            {{{compose}}} up --detach --wait
            inject
            {{{compose}}} logs --tail 20
            "${check[@]}" || exit {{{ScriptVerdict.WithSymptom}}}
            exit {{{ScriptVerdict.WithoutSymptom}}}
        )
        """;

    private static List<string> Steps(CompletedRun run, EngineCommands commands)
    {
        List<(TimeSpan Time, string[] Lines)> steps = [];
        foreach (var (fault, report) in run.Plan.Faults.Zip(run.Report.Faults))
        {
            if (report.IsInert) continue;
            var (begin, end) = commands.Of(fault);
            var title = Printable.Line($"# {fault.Kind}: {report.Where}");
            steps.Add((report.Start, [title, .. begin.Select(ScriptVerdict.UnlessControl)]));
            if (!fault.Forever && end.Length > 0) steps.Add((report.End, [.. end.Select(ScriptVerdict.UnlessControl)]));
        }

        var lines = new List<string>();
        var now = run.Work?.ReadyAt ?? TimeSpan.Zero;
        foreach (var (time, step) in steps.OrderBy(static step => step.Time))
        {
            lines.AddRange([.. ShellText.Sleep(time - now), .. step]);
            now = time > now ? time : now;
        }

        return lines;
    }

    /// <summary>Replaces the container name of each replica, which begins with the name of the project.</summary>
    private static string InCopy(string line, CompletedRun run, BoundCluster cluster)
    {
        foreach (var node in run.Setup.Hosts.Nodes)
        {
            if (cluster.SpecOf(node).Service is not { Replica: { } replica, Name: var service }) continue;
            var number = replica.Split('-')[^1];
            line = Regex.Replace(
                line, $"(?<= ){Regex.Escape(replica)}(?=[;) ])", _ => $"$COMPOSE_PROJECT_NAME-{service}-{number}");
        }

        return line;
    }
}
