using System.Diagnostics;
using Faultline.Cli.Tests.Images;

namespace Faultline.Cli.Tests.Compose;

/// <summary>Runs scripts beside a Docker Engine that exists only for them, and has no network.</summary>
internal static class DockerEngine
{
    /// <summary>Starts a project, waits for its service <c>probe</c>, and prints what that has printed.</summary>
    public const string ShowProbe = """
        docker compose up --detach --pull never >&2
        probe=$(docker compose ps --all --quiet probe)
        until [ $(docker inspect --format '{{.State.Status}}' $probe) = exited ]; do sleep 1; done
        docker logs $probe 2>&1
        """;

    private static readonly string[] Needed = ["docker-compose", "runc", "iptables", "tini-static"];

    /// <summary>Gets the directory with the scripts and services of these tests.</summary>
    public static string Sources => Path.Combine(Checkout.Root, "tests", "Faultline.Cli.Tests", "Compose");

    public static void SkipIfMissing()
    {
        var hasEngine = File.Exists("/opt/faultline-docker/usr/sbin/dockerd") || TestImage.Installed("dockerd") != null;
        Assert.SkipUnless(
            Environment.IsPrivilegedProcess && hasEngine && !Needed.Select(TestImage.Installed).Contains(null),
            $"this needs root, dockerd, {string.Join(", ", Needed)}");
    }

    /// <summary>Runs a script of bash in a project's directory. Each of its commands must succeed.</summary>
    /// <returns>The lines that it has printed.</returns>
    public static string[] Run(ComposeProject project, string script)
    {
        SkipIfMissing();
        var start = new ProcessStartInfo("timeout", ["-sKILL", "900", $"{Sources}/on-engine", "bash", "-ec", script])
        {
            WorkingDirectory = project.Faultline.Folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["XDG_CACHE_HOME"] = project.Runs.Cache, ["FAULTLINE_BIN"] = AppContext.BaseDirectory },
        };
        var outcome = ImageRuns.Finish(Process.Start(start)!);
        Assert.True(outcome.ExitCode == 0, outcome.Output + outcome.Errors);
        return outcome.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
    }
}
